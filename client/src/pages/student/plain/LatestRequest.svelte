<script lang="ts">
  import RequestOutcome from '../node/RequestOutcome.svelte';
  import type { PendingRequests } from '../state/pending-requests.svelte.ts';
  import type { SeenOperation } from '../node/reasons.ts';
  import Sending from '../requests/Sending.svelte';

  /** The answer to the student's own last request. */
  type Props = {
    readonly requests: PendingRequests;
    /** The node's, newest first. Bots, the teacher and other students send requests there too. */
    readonly operations: readonly SeenOperation[];
    readonly now: number;
  };
  const { requests, operations, now }: Props = $props();

  const pending = $derived(requests.list.at(-1));
  const latest = $derived(operations.find((operation) => requests.sent.has(operation)));
</script>

<div class="outcome h-stack break-anywhere">
  {#if pending !== undefined}
    <Sending {pending} ondismiss={() => requests.dismiss(pending.ref)} />
  {:else if latest !== undefined}
    <RequestOutcome record={latest} {now} form="brief" />
  {/if}
</div>

<style>
  .outcome {
    min-height: 2.75rem;
    font-size: var(--text-s);
    line-height: 1.3;
  }
</style>
