<script lang="ts">
  import type { Snippet } from 'svelte';
  import { hubsIn } from '../../../../../shared/analysis/hubs.ts';
  import { panelsOf } from '../../../../../shared/boards/canvas/panels.ts';
  import type { Picture } from '../../../../../shared/boards/canvas/picture.ts';
  import type { Simulation } from '../../../../../shared/engine/api.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import { everyFrame } from '../../../ui/frames.ts';
  import { AnswerWatcher } from '../../canvas/answer-watcher.ts';
  import { arrangePictures } from '../../canvas/picture-layout.ts';
  import SidePictures from '../../canvas/SidePictures.svelte';
  import { networkViewOf, type NetworkView } from '../../status/network-view.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { Measurements } from '../layout/measurements.svelte.ts';
  import { arrangeCrowds } from './crowd-columns.ts';
  import { gestureLayoutOf } from './gesture-layout.ts';
  import { arrangeNodes, sectionsOf, type NodeSection } from './node-columns.ts';
  import { NodeFlashes } from './node-flashes.ts';
  import NodeBoard from './NodeBoard.svelte';

  /** A cluster that paints: its picture, torn where the network is, between the nodes. It fills its box. */
  type Props = {
    readonly simulation: Simulation;
    /** A simulation advances in place, so something else has to change whenever the totals are worth another look. */
    readonly revision: unknown;
    readonly picture: Picture;
    /** Shows what became of the strokes. */
    readonly isRevealed: boolean;
    readonly isHidden?: boolean;
    /** The cluster is running: strokes are drawn, and their nodes flash, as they land. */
    readonly isLive?: boolean;
    /** Saves computing it, if the parent has one. */
    readonly networkView?: NetworkView | null;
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
    revision,
    picture,
    isRevealed,
    isHidden = false,
    isLive = false,
    networkView = null,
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

  const pictures = $derived.by(() => {
    void revision;
    return panelsOf(simulation, picture, isRevealed);
  });
  const network = $derived.by(() => {
    void revision;
    return networkView ?? networkViewOf(simulation);
  });
  // Equal text costs no new layout, which equal arrays would.
  const sections = $derived(JSON.stringify(beside === 'totals' ? [] : sectionsOf(network.groups, pictures)));
  const hasNames = $derived(Object.keys(names).length > 0);
  const hubs = $derived(hubsIn(simulation));
  const columns = $derived.by(() => {
    const parsed = JSON.parse(sections) as NodeSection[];
    return hubs === null
      ? arrangeNodes(parsed, measured.box, hasNames)
      : arrangeCrowds(parsed, measured.box, hubs.nodes);
  });
  const inset = $derived(beside === 'totals' ? 0 : columns.width + COLUMN_GAP);
  const layout = $derived(
    arrangePictures({
      width: measured.box.width - 2 * inset,
      height: measured.box.height,
      panels: pictures.panels.length,
      isWhole: pictures.state === 'whole',
      hasTotals: beside !== 'nodes',
      isOneWay: pictures.openWays.some((way) => way !== null),
    }),
  );
  /** Each column of nodes then has one title, which also stands for the totals next to it. */
  const isOneGroupPerSide = $derived(
    pictures.panels.length === 2 &&
      pictures.panels.every(({ name }, i) => name === columns.sections[i]?.title),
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
        areTotalsNamed={!isOneGroupPerSide}
      />
    </div>
    <NodeBoard {columns} nodes={network.nodes} {hubs} {names} flashes={flashes.answers} />
    {@render children?.(gestureLayoutOf(measured.box, columns, pictures, layout, inset))}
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
