<script lang="ts">
  import { fatesOf } from '#shared/analysis/fates/fates.ts';
  import { hasWaited, isServed } from '#shared/analysis/journey/choose.ts';
  import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
  import { boardKeyText } from '#client/src/diagrams/journey/board-text.ts';
  import { formatList } from '#shared/text/lists.ts';
  import { answerText, operationText } from '#client/src/text/operations.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import { t } from './messages.ts';

  /** The revealed round's requests, the harmed ones first. A press puts one on the wall. */
  const { clusterConsole, onchosen }: ConsoleProps & { readonly onchosen: () => void } = $props();

  const LISTED_MAX = 40;

  let node = $state('');

  const { classroom, live, recording } = $derived(clusterConsole);
  const requests = $derived.by(() => {
    const span = classroom.slowMotion?.spans[recording];
    const all = dataOperations(live.simulation?.world.operations ?? []);
    return all.filter(({ invoked }) => span !== undefined && invoked >= span.from && invoked <= span.until);
  });
  const fates = $derived(requests.length > 0 && live.simulation ? fatesOf(live.simulation) : null);
  const senders = $derived(new Set(requests.map((request) => request.node)));
  const matching = $derived(
    requests.filter((request) => node === '' || request.node === node).sort((a, b) => rankOf(b) - rankOf(a)),
  );
  const listed = $derived(node === '' ? matching.slice(0, LISTED_MAX) : matching);

  function rankOf(request: OperationRecord): number {
    const fate = fates?.get(request.id)?.fate;
    return fate === 'lost' || fate === 'conflicting' ? 2 : Number(!isServed(request) || hasWaited(request));
  }

  /** What its sender was told, and what became of it. */
  function outcomeOf(request: OperationRecord): string {
    const fate = fates?.get(request.id)?.fate;
    const isKnown = fate !== undefined && fate !== 'unknown' && fate !== 'not-applied';
    return formatList(
      [...(isKnown ? [t(`fate.${fate}`)] : []), answerText(request)].filter(Boolean),
      'commas',
    );
  }

  function choose({ id }: OperationRecord): void {
    void classroom.cues.slowMotion({ request: id, cluster: recording });
    onchosen();
  }
</script>

<label class="h-stack">
  {t('node')}
  <select bind:value={node}>
    <option value="">{t('node.all')}</option>
    {#each live.simulation?.world.nodes.filter((one) => senders.has(one)) ?? [] as one (one)}
      <option>
        {one}
      </option>
    {/each}
  </select>
</label>
<div class="v-stack gap-1 contained">
  {#each listed as request (request.id)}
    <Button size="s" onclick={() => choose(request)}>
      <span class="truncate">
        {request.node}: {boardKeyText(request) ?? operationText(request)}
        <span class="text-soft">{outcomeOf(request)}</span>
      </span>
    </Button>
  {/each}
</div>
{#if matching.length > listed.length}
  <p class="text-s text-soft">
    {t('more', { count: matching.length - listed.length })}
  </p>
{/if}
