<script lang="ts">
  import type { Snippet } from 'svelte';
  import { hubsIn } from '#shared/analysis/hubs.ts';
  import type { Panels } from '#shared/boards/canvas/panels.ts';
  import type { Picture } from '#shared/boards/canvas/picture.ts';
  import type { Simulation } from '#shared/engine/api.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import { everyFrame } from '../../../ui/frames.ts';
  import { AnswerWatcher } from '../../canvas/answer-watcher.ts';
  import { arrangePictures } from '../../canvas/picture-layout.ts';
  import SidePictures from '../../canvas/SidePictures.svelte';
  import type { MapLayout } from '../../map/layout.ts';
  import type { NetworkView } from '../../status/network-view.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { Measurements } from '../../base/measurements.svelte.ts';
  import { arrangeCrowds } from './crowd-columns.ts';
  import { gestureLayoutOf } from './gesture-layout.ts';
  import { arrangeInGroups, divideGroups } from './group-layout.ts';
  import { arrangeNodes, sectionsOf, type NodeSection } from './node-columns.ts';
  import { NodeFlashes } from './node-flashes.ts';
  import NodeBoard from './NodeBoard.svelte';

  /** The pictures, totals and nodes inside a map's groups, or for two groups one picture that a partition tears. */
  type Props = {
    readonly simulation: Simulation;
    readonly picture: Picture;
    readonly pictures: Panels;
    readonly network: NetworkView;
    readonly leaders: readonly NodeId[];
    readonly map: MapLayout;
    readonly isHidden?: boolean;
    /** The cluster is running: strokes are drawn, and their nodes flash, as they land. */
    readonly isLive?: boolean;
    /** Students' names by node, where they may be shown. */
    readonly names?: Readonly<Record<NodeId, string>>;
    readonly beside?: 'nodes' | 'totals' | 'both';
    /** How many cases of harm the reveal has shown so far; null unless it is playing. */
    readonly counted?: number | null;
    /** Drawn on top, in em of the stage, such as controls. */
    readonly children?: Snippet<[Layout]> | undefined;
  };
  const {
    simulation,
    picture,
    pictures,
    network,
    leaders,
    map,
    isHidden = false,
    isLive = false,
    names = {},
    beside = 'both',
    counted = null,
    children,
  }: Props = $props();

  const COLUMN_GAP = 0.4;

  let field = $state<HTMLElement>();
  const measured = new Measurements(
    () => field,
    () => null,
  );
  const flashes = new NodeFlashes();

  // Equal text costs no new layout, which equal arrays would.
  const sections = $derived.by(() => {
    if (beside === 'totals') return '[]';
    return JSON.stringify(
      map.areas === null
        ? sectionsOf(network.groups, pictures)
        : pictures.panels.map(({ name, nodes }) => ({ group: name, title: name, nodes })),
    );
  });
  const hasNames = $derived(Object.keys(names).length > 0);
  const hubs = $derived(hubsIn(simulation));
  const parts = $derived(map.areas && divideGroups(map.areas, map.middle, beside));
  const columns = $derived.by(() => {
    const parsed = JSON.parse(sections) as NodeSection[];
    if (parts !== null) return arrangeInGroups(parsed, parts.nodes, hubs?.nodes ?? null, hasNames);
    return hubs === null
      ? arrangeNodes(parsed, measured.box, hasNames)
      : arrangeCrowds(parsed, measured.box, hubs.nodes);
  });
  const inset = $derived(beside === 'totals' || parts !== null ? 0 : columns.width + COLUMN_GAP);
  const layout = $derived(
    parts?.layout ??
      arrangePictures({
        width: measured.box.width - 2 * inset,
        height: measured.box.height,
        panels: pictures.panels.length,
        isWhole: pictures.state === 'whole',
        hasTotals: beside !== 'nodes',
        isOneWay: pictures.openWays.some((way) => way !== null),
      }),
  );
  /** The title above each panel's nodes also stands for the totals next to them. */
  const isOneGroupPerPanel = $derived(
    parts !== null ||
      (pictures.panels.length === 2 &&
        pictures.panels.every(({ name }, i) => name === columns.sections[i]?.title)),
  );
  const world = $derived(isLive ? simulation.world : null);

  $effect(() => {
    if (world === null) return;
    const watcher = new AnswerWatcher(world);
    const stop = everyFrame((realNow) => flashes.update(watcher.take(), realNow));
    return () => {
      stop();
      flashes.clear();
    };
  });
</script>

<div class="stage" class:ready={measured.isReady} data-stage>
  <div class="field" bind:this={field}>
    <div class="pictures" style:left="{inset}em">
      <SidePictures
        {pictures}
        {picture}
        {layout}
        {world}
        {counted}
        {isHidden}
        areTotalsNamed={!isOneGroupPerPanel}
      />
    </div>
    <NodeBoard
      {columns}
      nodes={network.nodes}
      {leaders}
      {hubs}
      {names}
      flashes={flashes.answers}
      isTitled={parts === null}
    />
    {@render children?.(gestureLayoutOf(measured.box, columns, pictures, layout, inset, map.areas))}
  </div>
</div>

<style>
  .stage {
    display: grid;
    width: 100%;
    height: 100%;
    color: var(--ink);
    line-height: 1.15;
    contain: strict;
  }
  .ready {
    --glide: var(--gentle);
  }
  .field {
    position: relative;
  }
  .pictures {
    position: absolute;
    top: 0;
  }
</style>
