<script lang="ts">
  import type { OperationRecord } from '#shared/sim/operation.ts';
  import { boardKeyText } from '#client/src/diagrams/journey/board-text.ts';
  import type { RequestResult } from '#client/src/net/connection.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { operationText } from '#client/src/text/operations.ts';
  import { failureText } from '#client/src/text/refusals/refusal-text.ts';
  import Button from '#client/src/ui/Button.svelte';
  import JourneySteps from './JourneySteps.svelte';
  import { t } from './messages.ts';

  /** A student's requests in slow motion, beginning with the most telling one. */
  type Props = {
    readonly load: (request: string | undefined) => Promise<RequestResult<'journey'>>;
    readonly ondone: () => void;
  };
  const { load, ondone }: Props = $props();

  let requests: readonly OperationRecord[] = $state.raw([]);
  let chosen: string | undefined = $state();
  let answer = $state.raw(ask(undefined));

  async function ask(request: string | undefined): Promise<RequestResult<'journey'>> {
    const reply = await load(request);
    if (reply.ok) {
      requests = reply.requests;
      chosen ??= reply.journey.requests.own.id;
    }
    return reply;
  }
</script>

{#await answer}
  <p role="status">{common('loading')}</p>
{:then reply}
  {#if reply.ok}
    <JourneySteps journey={reply.journey} reader={reply.journey.requests.own.node} {ondone} />
  {:else}
    <p role="alert">{failureText(reply)}</p>
    <Button onclick={() => (answer = ask(chosen))}>{t('retry')}</Button>
  {/if}
{/await}
{#if requests.length > 1}
  <select aria-label={t('request')} bind:value={chosen} onchange={() => (answer = ask(chosen))}>
    {#each requests as request (request.id)}
      <option value={request.id}>
        {boardKeyText(request) ?? operationText(request)}
      </option>
    {/each}
  </select>
{/if}

<style>
  select {
    width: 100%;
  }
</style>
