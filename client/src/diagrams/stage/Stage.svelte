<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Scene, SceneRequest } from '#shared/scene/model.ts';
  import { boxStyle } from '../base/geometry.ts';
  import { describeScene } from './describe.ts';
  import { elementsOf, hasCopy } from './elements.ts';
  import { focusElements } from './focus.ts';
  import { columnsOf, isCrowded } from './layout/columns.ts';
  import { COMPACT_DISC } from './layout/compact.ts';
  import { FittedLayout } from './layout/fitted-layout.svelte.ts';
  import type { Layout } from './layout/layout.ts';
  import { DISC } from './layout/placement.ts';
  import Backdrop from './marks/Backdrop.svelte';
  import { swatchesOf, type Swatches } from './marks/crowd-values.ts';
  import Crowd from './marks/Crowd.svelte';
  import Messages from './marks/Messages.svelte';
  import NodeColumn from './marks/NodeColumn.svelte';
  import Placed from './marks/Placed.svelte';
  import Requests from './marks/Requests.svelte';
  import Sets from './marks/Sets.svelte';
  import SideLabel from './marks/SideLabel.svelte';
  import Stem from './marks/Stem.svelte';
  import { acknowledgementsAt, LiveBeats, requestAt, stateAt } from './motion/frame.ts';
  import { Playhead } from './motion/playhead.svelte.ts';
  import MeterView from './parts/MeterView.svelte';
  import NoteLine from './parts/NoteLine.svelte';
  import { ownerColoursOf, provideOwnerColours } from './parts/owner-colours.ts';
  import VersionTableView from './parts/VersionTableView.svelte';

  /**
   * The picture of a cluster: a row of nodes, or a list in an upright box. It fills its box, and its text is at least as
   * large as the surrounding text unless it would not fit. It plays the scene's sequence once, and continues it when
   * the scene grows. On a phone, a slide's picture asks for the height that it needs, and shrinks only in a fixed box.
   */
  type Props = {
    readonly scene: Scene;
    /** The scene follows a running cluster, so the motion must keep up with it. */
    readonly isLive?: boolean;
    /** The picture makes one claim, and the nodes that do not explain it fade. */
    readonly isSlide?: boolean;
    /** The picture is as low as it can be: a row with a line for each request, or the list if that row is too wide. */
    readonly prefersCompact?: boolean;
    readonly onmotion?: (isMoving: boolean) => void;
    /** Drawn on top, in em of the stage, such as controls. */
    readonly overlay?: Snippet<[Layout]>;
  };
  const {
    scene,
    isLive = false,
    isSlide = false,
    prefersCompact = false,
    onmotion,
    overlay,
  }: Props = $props();

  let field = $state<HTMLElement>();
  const playhead = new Playhead(
    () => scene.story,
    () => isLive,
  );
  /** Live play continues from what is on screen, so that nothing jumps. */
  let shownSwatches: Swatches = new Map();
  const liveBeats = new LiveBeats();

  const elements = $derived.by(() => {
    const all = elementsOf(scene);
    return isCrowded(all, isLive) ? all : focusElements(all);
  });
  const row = $derived(columnsOf(scene, elements, isLive));
  const beat = $derived(isLive ? liveBeats.next(scene.story, playhead.beat) : playhead.beat);
  const { cards, network } = $derived(stateAt(elements, scene.story, beat));
  const subject = $derived(isLive ? [row.columns.length, row.isCrowd, row.writers].join() : scene);
  const fitted = new FittedLayout(
    () => field,
    () => ({ elements, row, network, isSlide, prefersCompact }),
    () => subject,
  );
  const layout = $derived(fitted.current);

  /** Without a write in the picture, only the old value shows that something has changed. */
  const showsOldValues = $derived(
    isSlide && elements.nodes.every(({ requests }) => requests.every(({ isRead }) => isRead)),
  );
  /** Verdicts wait for the end of the sequence. */
  const showsVerdicts = $derived(isLive || !playhead.isMoving);
  const ownerColours = $derived(ownerColoursOf(scene));
  provideOwnerColours(() => ownerColours);
  const swatches = $derived.by(() => {
    shownSwatches = swatchesOf(row.isCrowd ? [...cards.values()] : [], shownSwatches);
    return shownSwatches;
  });
  /** Upright, the sets' bars have no room for their names. */
  const namedSets = $derived(layout.isUpright ? elements.sets : []);

  const requestsInOrder = $derived(
    row.columns.flatMap(({ requests }) => requests).sort((a, b) => (a.order ?? 0) - (b.order ?? 0)),
  );

  $effect(() => onmotion?.(playhead.isMoving));

  const stateOf = (request: SceneRequest) =>
    requestAt(request, scene.story, playhead.schedule, playhead.time);
  const acknowledgementsOf = (request: SceneRequest) =>
    acknowledgementsAt(request, scene.story, playhead.schedule, playhead.time);
</script>

<div
  class={['stage', { ready: fitted.isReady, compact: layout.isCompact }]}
  data-stage
  data-moving={playhead.isMoving}
  data-motion-ms={Math.round(Math.max(0, playhead.schedule.end - playhead.startedAt))}
  style:font-size="{fitted.scale}em"
  style:--disc="{layout.isCompact ? COMPACT_DISC : DISC}em"
>
  <div class="field" bind:this={field} style:--wanted-height="{fitted.wantedHeight / fitted.scale}em">
    <div class="picture" role="img" aria-label={describeScene(scene)}>
      <Backdrop {layout} {showsVerdicts} />
      <Messages trails={elements.trails} {layout} {playhead} />
      {#if row.isCrowd}<Crowd {cards} {layout} {swatches} />{/if}
      {#each row.columns as column (column.id)}
        {const { id, nodes, requests } = $derived(column)}
        {const copy = $derived(layout.places.get(`copy ${id}`))}
        {#if !row.isCrowd}
          <NodeColumn
            {scene}
            {column}
            {layout}
            {showsOldValues}
            {showsVerdicts}
            node={cards.get(id)}
            isMuted={isSlide && showsVerdicts && elements.bystanders.includes(id)}
          />
        {:else if copy !== undefined}
          <div class="paper" style={boxStyle(copy)}></div>
          <Placed key="copy {id}" {layout} align="stretch">
            <SideLabel {swatches} nodes={nodes.flatMap((node) => cards.get(node) ?? [])} />
          </Placed>
        {/if}
        {#if requests.length > 0 && !layout.isCompact}
          {const isDrawnWithCopy = $derived(row.isCrowd || hasCopy(scene, id))}
          {#if requests.some(stateOf)}
            <Stem {id} {layout} hasCopy={isDrawnWithCopy} count={requests.length} />
          {/if}
          <Placed key="requests {id}" {layout} align="stretch">
            <Requests {requests} {showsVerdicts} {stateOf} {acknowledgementsOf} isNamed={row.isCrowd} />
          </Placed>
        {/if}
      {/each}
      {#if layout.isCompact && requestsInOrder.length > 0}
        <Placed key="requests" {layout} align="stretch">
          <Requests
            requests={requestsInOrder}
            {showsVerdicts}
            {stateOf}
            {acknowledgementsOf}
            isNamed
            isLines
          />
        </Placed>
      {/if}
      {#if showsVerdicts}<Sets sets={elements.sets} {layout} />{/if}
      {#if scene.versions !== null && row.writers > 0}
        <Placed key="table" {layout} isShown={showsVerdicts}>
          <VersionTableView table={scene.versions} />
        </Placed>
      {/if}
      {#if elements.meter !== null || elements.summary.length + namedSets.length > 0}
        <Placed key="summary" {layout} isShown={showsVerdicts}>
          <div class="summary">
            {#each namedSets as { kind, label } (kind)}<b data-set={kind}>{label}</b>{/each}
            {#if elements.meter?.kind === 'count'}
              <NoteLine note={elements.meter} />
            {:else if elements.meter !== null}
              <MeterView meter={elements.meter} isInline />
            {/if}
            {#each elements.summary as note, i (i)}<NoteLine {note} />{/each}
          </div>
        </Placed>
      {/if}
    </div>
    {@render overlay?.(layout)}
  </div>
</div>

<style>
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    width: 100%;
    height: 100%;
    color: var(--ink);
    line-height: 1.15;
    text-align: center;
    contain: inline-size layout paint style;
  }
  .ready {
    --glide: var(--gentle);
  }
  .compact {
    --pill-padding: 0.4em;
    --chip-padding: 0.25em;
    --copy-padding: 0.2em 0;
    --copy-align: start;
    --dot: 0.62em;
    --leader-letter-spacing: -0.04em;
    /* A word that is too wide for its column must overflow, so that the stage notices and draws the list. */
    --long-words: normal;
  }
  .field {
    position: relative;
  }
  /* It makes a box without a fixed height grow. */
  .field::before {
    display: block;
    height: var(--wanted-height);
    content: '';
  }
  .picture {
    position: absolute;
    inset: 0;
  }
  .picture :global([data-set='write']) {
    --set: var(--accent);
  }
  .picture :global([data-set='read']) {
    --set: var(--ink);
  }
  .paper {
    position: absolute;
    top: 0;
    left: 0;
    border-radius: 0.6em;
    background: var(--surface);
  }
  .summary {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 1.2em;
    align-items: center;
    justify-content: center;
  }
  .summary b {
    padding: 0.05em 0.4em;
    border-radius: 0.4em;
    background: var(--set);
    color: var(--on-ink);
  }
</style>
