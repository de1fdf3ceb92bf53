<script lang="ts">
  import type { Situation } from '../../../../../shared/analysis/situation.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import { clusterWords as words } from './words.ts';
  import BundleButton from './BundleButton.svelte';
  import BundleMark from './BundleMark.svelte';
  import type { BundleView } from './bundles.ts';
  import { describeNode } from './describe.ts';
  import { Drag } from './drag.svelte.ts';
  import { NO_GROUP, sideOf } from './groups.ts';
  import { hasRoomUnder, layOutPicture, regionAt } from './layout.ts';
  import type { NodeValues } from './node-values.ts';
  import MessageOverlay from './MessageOverlay.svelte';
  import { directionOfKey, neighbour, nextGroup } from './neighbour.ts';
  import NodeMark from './NodeMark.svelte';
  import type { NodeView, NetworkView } from './network-view.ts';
  import RegionLabel from './RegionLabel.svelte';
  import RegionMark from './RegionMark.svelte';
  import type { Tube } from './route.ts';
  import { Routes } from './routes.ts';
  import SelectedLinks from './SelectedLinks.svelte';
  import TextTwin from './TextTwin.svelte';
  import type { InFlight } from './in-flight.ts';

  interface Props {
    /** The cluster at one moment: `live.networkView`, or `networkViewOf(simulation)`. */
    networkView: NetworkView;
    /** Messages in flight: `watch.inFlight`. Null draws none. */
    inFlight?: InFlight | null;
    /** People's names by node, where they may be shown. */
    names?: Readonly<Record<NodeId, string>>;
    /** `watch.situation.sides`: what each group's side can do, as a word on its region. */
    sides?: Situation['sides'];
    selected?: NodeId | null;
    /** Nodes and bundles can be focused, chosen and moved. */
    interactive?: boolean;
    /** Colours of the values that nodes hold: a node without any keeps no copy. */
    nodeValues?: NodeValues | null;
    /** No text smaller than this, in pixels; what would be is left out. 20 on a wall. */
    textMin?: number;
    /** Says which links are cut, to draw the selected node's links one by one: `simulation.world.isCut`. */
    isCut?: ((from: NodeId, to: NodeId) => boolean) | null;
    onselect?: (node: NodeId | null) => void;
    /** A node was dragged, or moved with Shift and an arrow key, to a group. */
    onmove?: (node: NodeId, group: string) => void;
    /** A bundle was clicked (Shift: one way), with the state it has now. One way is from `from` to `to`. */
    onlink?: (from: string, to: string, oneWay: boolean, state: BundleView['state']) => void;
  }

  let {
    networkView,
    inFlight = null,
    names = {},
    sides = [],
    selected = null,
    interactive = false,
    nodeValues = null,
    textMin = 13,
    isCut = null,
    onselect,
    onmove,
    onlink,
  }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  let frame: HTMLElement | undefined = $state();
  /** The node that Tab comes to. */
  let roving: NodeId | null = $state(null);
  /** True when the click that comes now only ends a drag. */
  let wasDragged = false;
  const groups = $derived(networkView.groups);
  const layout = $derived(
    layOutPicture(groups, { width: Math.max(width, 40), height: Math.max(height, 40) }),
  );
  const routes = $derived(new Routes(layout, groups));
  /** Ids stand in all nodes or in none: some with and some without would look like a difference. */
  const labelled = $derived.by(() => {
    const longest = Math.max(...networkView.nodes.map(({ id }) => id.length));
    return longest * textMin * 0.58 <= layout.radius * 2.1;
  });
  const worded = $derived(hasRoomUnder(layout, textMin));
  /** Leaders on top: a crown reaches over the node above it. */
  const stacked = $derived([
    ...networkView.nodes.filter(({ role }) => role !== 'leader'),
    ...networkView.nodes.filter(({ role }) => role === 'leader'),
  ]);
  const sideOfGroup = $derived(groups.map((group) => sideOf(group, sides)));
  const tabStop = $derived(
    networkView.nodes.some(({ id }) => id === roving) ? roving : (networkView.nodes[0]?.id ?? null),
  );
  const drag = new Drag({
    spotOf(event) {
      const box = frame?.getBoundingClientRect();
      return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
    },
    groupAt: (spot) => regionAt(layout, spot),
    drop: (node, group) => moveTo(node, group),
  });

  function moveTo(node: NodeId, index: number): void {
    const group = groups[index];
    const current = networkView.nodes.find(({ id }) => id === node)?.group;
    if (group !== undefined && group.name !== NO_GROUP && index !== current) onmove?.(node, group.name);
  }

  function choose(node: NodeView): void {
    roving = node.id;
    onselect?.(selected === node.id ? null : node.id);
  }

  function onNodeKey(event: KeyboardEvent, node: NodeView): void {
    const direction = directionOfKey(event.key);
    if (event.key === 'Enter' || event.key === ' ') choose(node);
    else if (event.key === 'Escape' && (drag.now !== null || selected !== null)) {
      drag.cancel();
      onselect?.(null);
    } else if (direction !== null && event.shiftKey)
      moveTo(node.id, nextGroup(groups.length, node.group, direction));
    else if (direction !== null) goTo(neighbour(layout, node.id, direction));
    else return;
    // The page has shortcuts on some of these keys.
    event.preventDefault();
    event.stopPropagation();
  }

  function goTo(node: NodeId | null): void {
    if (node === null) return;
    roving = node;
    frame?.querySelector<SVGElement>(`[data-node="${CSS.escape(node)}"]`)?.focus();
  }
</script>

<div class="frame" bind:this={frame} bind:clientWidth={width} bind:clientHeight={height}>
  {#snippet bundleMark(bundle: BundleView, tube: Tube)}
    <BundleMark
      {bundle}
      {tube}
      {textMin}
      faint={selected !== null && bundle.state === 'up' && isCut !== null}
      slim={networkView.bundles.length > 6}
    />
  {/snippet}
  {#snippet nodeMark(node: NodeView)}
    {@const group = groups[node.group]}
    {#if group}
      <NodeMark
        {node}
        appearance={group.style}
        grouped={group.name !== NO_GROUP}
        radius={layout.radius}
        name={names[node.id]}
        {textMin}
        selected={selected === node.id}
        {labelled}
        {worded}
        held={nodeValues?.at.get(node.id)}
      />
    {/if}
  {/snippet}

  <!-- Messages pass between the two drawings: over regions and links, and under every name. -->
  <div
    role={interactive ? 'group' : 'img'}
    aria-label={interactive ? `${words.title}. ${words.moveHint}` : words.title}
  >
    <svg {width} {height}>
      {#each groups as group, index (group.name)}
        {@const region = layout.regions[index]}
        {#if region}
          <RegionMark {group} {region} side={sideOfGroup[index] ?? null} target={drag.now?.over === index} />
        {/if}
      {/each}
      {#each networkView.bundles as bundle (`${bundle.a} ${bundle.b}`)}
        {@const tube = routes.tube(bundle.a, bundle.b)}
        {#if interactive && onlink}
          <BundleButton {bundle} {networkView} {tube} {onlink}
            >{@render bundleMark(bundle, tube)}</BundleButton
          >
        {:else}
          {@render bundleMark(bundle, tube)}
        {/if}
      {/each}
      {#if selected !== null && isCut !== null}
        <SelectedLinks
          node={selected}
          others={networkView.nodes.filter(({ id }) => id !== selected).map(({ id }) => id)}
          {routes}
          {isCut}
        />
      {/if}
    </svg>
    {#if inFlight !== null && width > 0}<MessageOverlay {inFlight} {layout} {routes} />{/if}
    <svg class="above" {width} {height}>
      {#each groups as group, index (group.name)}
        {@const region = layout.regions[index]}
        {#if region}
          <RegionLabel {group} {region} side={sideOfGroup[index] ?? null} {textMin} {width} />
        {/if}
      {/each}
      {#each stacked as node (node.id)}
        {@const spot = drag.now?.node === node.id ? drag.now.spot : layout.spots.get(node.id)}
        {#if spot && interactive}
          <g
            class={['node', 'press', { dragged: drag.now?.node === node.id }]}
            data-node={node.id}
            role="button"
            tabindex={tabStop === node.id ? 0 : -1}
            aria-label={describeNode(node, networkView, names[node.id])}
            aria-pressed={selected === node.id}
            transform={`translate(${spot.x} ${spot.y})`}
            onfocus={() => (roving = node.id)}
            onkeydown={(event) => onNodeKey(event, node)}
            onpointerdown={(event) => onmove && drag.start(event, node.id)}
            onpointermove={(event) => drag.move(event)}
            onpointercancel={() => drag.cancel()}
            onpointerup={() => (wasDragged = drag.end())}
            onclick={() => !wasDragged && choose(node)}
          >
            {@render nodeMark(node)}
          </g>
        {:else if spot}
          <g class="node" data-node={node.id} transform={`translate(${spot.x} ${spot.y})`}>
            {@render nodeMark(node)}
          </g>
        {/if}
      {/each}
    </svg>
  </div>
  <TextTwin {networkView} {sides} {names} />
</div>

<style>
  .frame {
    position: relative;
    width: 100%;
    height: 100%;
    min-height: 0;
    overflow: hidden;
    contain: strict;
  }
  svg {
    display: block;
    /* A layer of its own: the messages above it must not make it be drawn again. */
    will-change: transform;
    font-family: var(--font);
    user-select: none;
  }
  .above {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .press {
    cursor: pointer;
    pointer-events: auto;
    outline-offset: 4px;
    touch-action: none;
  }
  .dragged {
    cursor: grabbing;
    opacity: 0.85;
    pointer-events: none;
  }
</style>
