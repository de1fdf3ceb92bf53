<script lang="ts">
  import type { Snippet } from 'svelte';
  import LinkTools from '#client/src/diagrams/map/LinkTools.svelte';
  import { t as frameText } from '../frame/messages.ts';
  import ClusterTools from '../panels/drawers/ClusterTools.svelte';
  import { t } from '../panels/drawers/messages.ts';
  import MotionSwitch from '../panels/drawers/MotionSwitch.svelte';
  import Tabs from '../panels/drawers/Tabs.svelte';
  import { CONTROL_GROUPS, type ControlGroup } from '../state/control-groups.ts';
  import type { ArrangementProps } from './props.ts';

  /** The row that “All controls” opens. `children`: what the arrangement adds to a group. */
  type Props = ArrangementProps & { readonly children?: Snippet<[ControlGroup]> };
  const { clusterConsole, activity, controls, shortcuts, children }: Props = $props();

  const { classroom } = $derived(clusterConsole);
  const { ownControls, network, hasClusterTools } = $derived(activity);
  const hasLinks = $derived(network !== null && (clusterConsole.networkView?.groups.length ?? 0) > 1);
  const tabs = $derived(CONTROL_GROUPS.map((value) => ({ value, label: t(`group.${value}`) })));
</script>

{#snippet controlsOf(group: ControlGroup)}
  {#if group === 'faults' && hasLinks}<LinkTools bind:tool={clusterConsole.links.tool} />{/if}
  {#if hasClusterTools}<ClusterTools {clusterConsole} {controls} {shortcuts} />{/if}
  {#if ownControls?.group === group}<ownControls.Controls {clusterConsole} />{/if}
  {@render children?.(group)}
  {#if group === 'time'}<MotionSwitch {classroom} />{/if}
{/snippet}

<div class="all h-stack h-wrap">
  {#if hasClusterTools}
    <Tabs
      label={frameText('allControls')}
      panel="controls"
      {tabs}
      value={classroom.controlGroup}
      onchange={(group) => (classroom.controlGroup = group)}
    />
    <div
      class="group h-stack h-wrap"
      id="controls"
      role="tabpanel"
      aria-labelledby="controls-{classroom.controlGroup}"
    >
      {@render controlsOf(classroom.controlGroup)}
    </div>
  {:else}
    <!-- Without a cluster to act on, the few controls that remain need no groups. -->
    {#each CONTROL_GROUPS as group (group)}{@render controlsOf(group)}{/each}
  {/if}
</div>

<style>
  .all {
    /* The console grows upwards, so the tabs stay under the pointer when a group needs a second line. */
    align-items: end;
    gap: var(--space-1) var(--space-4);
    max-height: 40vh;
    padding-block: var(--space-1);
    overflow-y: auto;
  }
  .group {
    flex: 1 1 24rem;
    gap: var(--space-1) var(--space-2);
    min-height: 2.75rem;
  }
  .all :global(:is(.button, :focus-visible)) {
    outline-offset: -3px;
  }
</style>
