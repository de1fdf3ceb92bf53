<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import type { Regrouping } from '#shared/analysis/regroupings.ts';
  import ClusterView from '#client/src/diagrams/cluster/ClusterView.svelte';
  import AfterBacklog from '#client/src/diagrams/cluster/motion/AfterBacklog.svelte';
  import { sidesOf, type ShownAuction } from './live-reads.ts';
  import { t } from './messages.ts';
  import SideReads from './SideReads.svelte';

  /** Each group's copy of the price, and what its two kinds of read were told. It fills its box. */
  type Props = Pick<ComponentProps<typeof ClusterView>, 'names' | 'children'> & {
    readonly live: ShownAuction;
    /** The virtual time from which reads are counted. */
    readonly since: number;
    readonly regroupings?: readonly Regrouping[] | undefined;
  };
  const { live, since, regroupings, names, children }: Props = $props();

  const { simulation, situation, networkView } = $derived(live.pastView ?? live);
  const sides = $derived(sidesOf(live, since, regroupings));
</script>

{#if simulation !== null && situation !== null && networkView !== null}
  <ClusterView
    {simulation}
    account={accountOf(simulation, situation)}
    network={networkView}
    feed={live.pastView === null ? live.feed : null}
    {names}
    statusText={(service, { obstacle }) =>
      t(service === 'partly' && obstacle === 'no-majority' ? 'status.noMajority' : `status.${service}`)
    }
    leastService="partly"
    copyShape="full"
    {children}
  >
    {#snippet copy(group, arrivals)}
      <AfterBacklog value={sides[group]} {arrivals}>
        {#snippet children(side)}
          {#if side !== undefined}<SideReads {side} />{/if}
        {/snippet}
      </AfterBacklog>
    {/snippet}
  </ClusterView>
{/if}
