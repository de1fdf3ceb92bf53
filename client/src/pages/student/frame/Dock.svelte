<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '../messages.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import type { LocalNode } from '../state/seat.svelte.ts';
  import RequestOutcome from '../node/RequestOutcome.svelte';
  import OperationForm from '../requests/OperationForm.svelte';
  import Sending from '../requests/Sending.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { eye } from '#client/src/ui/icons.ts';

  /** The bottom of the screen, in the reach of a thumb: what came of the last thing, and the next one to do. */
  type Props = {
    readonly seat: LocalNode;
    readonly nodeView: OwnNodeView;
    readonly enabled: boolean;
    /** Takes the place of the request form. */
    readonly buttons?: Snippet | undefined;
  };
  let { seat, nodeView, enabled, buttons }: Props = $props();

  const asked = $derived(seat.pendingRequests.list.at(-1));
  const latest = $derived(nodeView.operations[0]);
</script>

<section class="v-stack contained" aria-label={t('operate')}>
  {#if seat.summary?.held}
    <p class="held h-stack gap-3"><Icon path={eye} size={24} />{t('paused')}</p>
  {:else if asked !== undefined}
    <div class="latest">
      <Sending pending={asked} ondismiss={() => seat.pendingRequests.dismiss(asked.ref)} />
    </div>
  {:else if latest !== undefined}
    <div class="latest"><RequestOutcome record={latest} now={seat.clock.now} form="brief" /></div>
  {/if}
  {#if buttons !== undefined}
    {@render buttons()}
  {:else}
    <!-- The form stays: what somebody was typing is there when time goes on. -->
    {#key nodeView.workload.id}
      <OperationForm
        workload={nodeView.workload}
        system={nodeView.system}
        node={nodeView.id}
        name={seat.summary?.name ?? ''}
        {enabled}
        onperform={(request) => seat.pendingRequests.press(request)}
      />
    {/key}
  {/if}
</section>

<style>
  .latest {
    display: block;
    min-height: 2.75rem;
    padding: var(--space-1) 0;
  }
  @media (max-height: 30rem) and (min-width: 34rem), (max-height: 24rem) {
    .latest {
      display: none;
    }
  }
  .held {
    justify-content: center;
    min-height: 2.75rem;
    font-size: var(--text-l);
    font-weight: 750;
  }
</style>
