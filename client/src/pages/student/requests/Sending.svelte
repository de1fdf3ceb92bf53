<script lang="ts">
  import { outcomeName } from '#shared/describe/outcomes/outcome-text.ts';
  import { operationText } from '#client/src/text/operations.ts';
  import { failureText } from '#client/src/text/refusals/refusal-text.ts';
  import { t } from '../messages.ts';
  import type { PendingRequest } from '../state/pending-requests.svelte.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { x } from '#client/src/ui/icons.ts';

  /** An operation that the node has not taken yet, or that the classroom did not take. */
  let { pending, ondismiss }: { readonly pending: PendingRequest; readonly ondismiss: () => void } = $props();
  const status = $derived(pending.refused !== null ? 'refused' : pending.recorded ? 'open' : 'sending');
  const word = $derived(status === 'open' ? outcomeName('pending') : t(`asks.${status}`));
</script>

<div class={['sending v-stack gap-3', { refused: pending.refused !== null }]} data-outcome={status}>
  <OutcomeMark outcome={pending.refused === null ? 'open' : 'fail'} size={26} />
  <div>
    <p class="line">
      <span class="request text-strong break-anywhere">{operationText(pending.request)}</span>
      <b>{word}</b>
    </p>
    {#if pending.refused !== null}
      <p class="why text-s text-soft" role="alert">
        {failureText({ code: pending.refused })}
      </p>
    {/if}
  </div>
  {#if pending.refused !== null}
    <button class="centered" type="button" aria-label={t('dismiss')} onclick={ondismiss}>
      <Icon path={x} size={20} />
    </button>
  {/if}
</div>

<style>
  .sending {
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: start;
  }
  b {
    padding: 0 0.5em;
    border-radius: var(--radius-pill);
    background: var(--pending-tint);
    color: var(--pending);
    font-size: var(--text-s);
  }
  .refused b {
    background: var(--fail-tint);
    color: var(--fail);
  }
  button {
    width: var(--target);
    height: var(--target);
    margin-top: calc(-1 * var(--space-3));
    border: 0;
    background: none;
  }
</style>
