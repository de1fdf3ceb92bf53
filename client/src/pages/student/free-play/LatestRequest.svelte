<script lang="ts">
  import type { FateNotice } from '../../../../../shared/wire/fates.ts';
  import RequestOutcome from '../node/RequestOutcome.svelte';
  import type { PendingRequests } from '../state/pending-requests.svelte.ts';
  import type { SeenOperation } from '../node/reasons.ts';
  import Sending from '../requests/Sending.svelte';
  import { t } from './messages.ts';

  /** The answer to the student's own last request, and what became of their last write before a heal. */
  type Props = {
    readonly requests: PendingRequests;
    /** The node's, newest first. Bots, the teacher and other students send requests there too. */
    readonly operations: readonly SeenOperation[];
    readonly now: number;
    readonly notice: FateNotice | undefined;
    readonly showsHint: boolean;
  };
  const { requests, operations, now, notice, showsHint }: Props = $props();

  const pending = $derived(requests.list.at(-1));
  const latest = $derived(operations.find((operation) => requests.sent.has(operation)));
  const isAboutLatest = $derived(pending === undefined && (latest ?? notice)?.id === notice?.id);
</script>

{#if notice !== undefined}
  <p class={['fate h-stack break-anywhere', notice.fate]} role="status">
    {isAboutLatest ? notice.text : t('earlier', { notice: notice.text })}
  </p>
{/if}
{#if notice === undefined || !isAboutLatest}
  <div class="outcome h-stack break-anywhere">
    {#if pending !== undefined}
      <Sending {pending} ondismiss={() => requests.dismiss(pending.ref)} />
    {:else if latest !== undefined}
      <RequestOutcome record={latest} {now} form="brief" />
    {:else if showsHint}
      <p>{t('hint')}</p>
    {/if}
  </div>
{/if}

<style>
  .outcome,
  .fate {
    min-height: 2.75rem;
    font-size: var(--text-s);
    line-height: 1.3;
  }
  .fate {
    padding: 0 var(--space-2);
    border-radius: var(--radius-m);
    background: var(--info-tint);
    font-weight: 700;
  }
  .kept {
    background: var(--ok-tint);
  }
  .lost {
    background: var(--fail-tint);
  }
</style>
