<script lang="ts">
  import type { Snippet } from 'svelte';
  import { nodesOf } from '#shared/scene/contents.ts';
  import type { Scene, VersionTable } from '#shared/scene/model.ts';
  import { groupStyle } from '../../ui/groups.ts';
  import { describeScene } from './describe.ts';
  import { elementsOf, looksOf } from './elements.ts';
  import { focusElements } from './focus.ts';
  import { arrangeEnlarged, type Layout } from './layout/arrange.ts';
  import { arrangeCrowd, type CrowdLayout } from './layout/crowd.ts';
  import { Measurements } from '../base/measurements.svelte.ts';
  import { detailOf } from './layout/positions.ts';
  import { arrangeSteadily } from './layout/steady.ts';
  import Backdrop from './marks/Backdrop.svelte';
  import Client from './marks/Client.svelte';
  import { swatchesOf, type Swatches } from './marks/crowd-values.ts';
  import Crowd from './marks/Crowd.svelte';
  import Messages from './marks/Messages.svelte';
  import Placed from './marks/Placed.svelte';
  import SideLabel from './marks/SideLabel.svelte';
  import { acknowledgementsAt, LiveBeats, requestAt, stateAt } from './motion/frame.ts';
  import { Playhead } from './motion/playhead.svelte.ts';
  import MeterView from './parts/MeterView.svelte';
  import NodeCard from './parts/NodeCard.svelte';
  import NoteLine from './parts/NoteLine.svelte';
  import { ownerColoursOf, provideOwnerColours } from './parts/owner-colours.ts';
  import VersionTableView from './parts/VersionTableView.svelte';

  /**
   * The picture of a cluster. It fills its box, and its text is as large as the surrounding text unless things would
   * overlap. It plays the scene's sequence once, and continues it when the scene grows.
   */
  type Props = {
    readonly scene: Scene;
    /** The scene follows a running cluster, so the motion must keep up with it. */
    readonly isLive?: boolean;
    /** The picture makes one claim: it grows to fill the stage, and what does not explain the claim fades. */
    readonly isSlide?: boolean;
    readonly onmotion?: (isMoving: boolean) => void;
    /** Drawn on top, in em of the stage, such as controls. */
    readonly overlay?: Snippet<[Layout]>;
  };
  const { scene, isLive = false, isSlide = false, onmotion, overlay }: Props = $props();

  let field = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  const playhead = new Playhead(
    () => scene.story,
    () => isLive,
  );
  const measured = new Measurements(
    () => field,
    // A crowd's labels change with the beat, and wrap at the width of their region.
    (): unknown => (hasCards ? scene : [scene, beat, measured.box]),
  );

  /** A card has no room for more keys. */
  const CARD_KEYS_MAX = 3;
  /** A slide that is this much wider than high has a narrow table of versions beside the nodes, and this much larger. */
  const WIDE_RATIO = 2;
  const TABLE_SCALE = 1.15;
  const TABLE_WRITERS_MAX = 3;
  /** Live play continues from what is on screen, so that nothing jumps. */
  let shownLayout: CrowdLayout | null = null;
  let shownSwatches: Swatches = new Map();
  const liveBeats = new LiveBeats();

  const hasCards = $derived.by(() => {
    const nodes = nodesOf(scene);
    const hasManyKeys = isLive && nodes.some(({ holdings }) => holdings.length > CARD_KEYS_MAX);
    return detailOf(nodes.length) === 'card' && !hasManyKeys;
  });
  const elements = $derived.by(() => {
    const all = elementsOf(scene, hasCards);
    return isSlide && hasCards ? focusElements(all) : all;
  });
  /** Without a write in the picture, only the old value shows that something has changed. */
  const showsOldValues = $derived(
    isSlide && elements.clients.every(({ requests }) => requests.every(({ isRead }) => isRead)),
  );
  const ownerColours = $derived(ownerColoursOf(scene));
  provideOwnerColours(() => ownerColours);
  const isTableBeside = $derived(
    isSlide && width > WIDE_RATIO * height && scene.versions !== null && isNarrow(scene.versions),
  );
  const layout = $derived.by(() => {
    const { sizes, box, isReady } = measured;
    const previous = isLive && isReady ? shownLayout : null;
    if (!hasCards) return (shownLayout = arrangeCrowd(elements, sizes, box, previous));
    if (isSlide && (scene.versions === null || isTableBeside)) return arrangeEnlarged(elements, sizes, box);
    return (shownLayout = arrangeSteadily(elements, sizes, box, previous));
  });
  const beat = $derived(isLive ? liveBeats.next(scene.story, playhead.beat) : playhead.beat);
  const { cards, network } = $derived(stateAt(elements, scene.story, beat));
  const swatches = $derived.by(() => {
    shownSwatches = swatchesOf(hasCards ? [] : [...cards.values()], shownSwatches);
    return shownSwatches;
  });
  /** Verdicts wait for the end of the sequence. */
  const showsVerdicts = $derived(isLive || !playhead.isMoving);

  $effect(() => onmotion?.(playhead.isMoving));

  function isNarrow({ writers, rows }: VersionTable): boolean {
    return writers.length <= TABLE_WRITERS_MAX && rows.every(({ value }) => value.items === null);
  }
</script>

<div
  class="stage"
  class:ready={measured.isReady}
  class:beside={isTableBeside}
  bind:clientWidth={width}
  bind:clientHeight={height}
  data-stage
  data-moving={playhead.isMoving}
  data-motion-ms={Math.round(Math.max(0, playhead.schedule.end - playhead.startedAt))}
  style:font-size="{layout.scale}em"
>
  <div class="field" bind:this={field}>
    <!-- A scene is worded in shared/scene, for lessons too, so it stays English. -->
    <div class="picture" lang="en" role="img" aria-label={describeScene(scene)}>
      <Backdrop {elements} {layout} {network} showsSets={showsVerdicts} />
      {#each elements.regions as { name, label }, i (i)}
        {#if name !== null}
          <Placed key="#title {i}" {layout}
            ><b class="title" data-group={groupStyle(name).hue}><bdi>{label}</bdi></b></Placed
          >
        {/if}
      {/each}
      {#if hasCards}
        {#each elements.nodes as { ids: [id = ''] } (id)}
          <Placed key={id} node={id} {layout}>
            <!-- Every look takes room, so that the card keeps its size while it changes. -->
            {#each looksOf(scene, id) as look, i (i)}
              <div class="look" style:visibility={look === cards.get(id) ? null : 'hidden'}>
                <NodeCard
                  node={look}
                  {showsOldValues}
                  isMuted={showsVerdicts && elements.focus?.bystanders.includes(id) === true}
                />
              </div>
            {/each}
          </Placed>
        {/each}
      {:else}
        <Crowd {cards} {layout} {swatches} />
      {/if}
      <Messages {elements} {layout} {playhead} />
      {#each elements.clients as { key, requests, hasPerson } (key)}
        <Placed {key} {layout}>
          <Client
            {requests}
            {hasPerson}
            {showsVerdicts}
            isNamed={!hasCards}
            acknowledgementsOf={(request) =>
              acknowledgementsAt(request, scene.story, playhead.schedule, playhead.time)}
            stateOf={(request) => requestAt(request, scene.story, playhead.schedule, playhead.time)}
          />
        </Placed>
      {/each}
      {#each elements.sides as { key, nodes, meter, isPart, part } (key)}
        <Placed {key} {layout} isShown={showsVerdicts || !hasCards}>
          <SideLabel
            {meter}
            {isPart}
            {part}
            {swatches}
            nodes={hasCards ? [] : nodes.flatMap((id) => cards.get(id) ?? [])}
          />
        </Placed>
      {/each}
      {#each elements.linkLabels as { key, link } (key)}
        <Placed {key} {layout} isShown={network === elements.networks.length - 1}>
          <b class="link" class:cut={link.cut !== 'none'} class:slow={link.isSlow}>{link.label}</b>
        </Placed>
      {/each}
      {#each elements.sets as { key, kind, label } (key)}
        <Placed {key} {layout} isShown={showsVerdicts}><b class={['set', kind]}>{label}</b></Placed>
      {/each}
      {#if elements.meter !== null || elements.summary.length > 0}
        <div
          class="summary"
          data-measure="#summary"
          style:font-size="{1 / Math.max(1, layout.scale)}em"
          style:visibility={showsVerdicts ? null : 'hidden'}
        >
          {#if elements.meter?.kind === 'count'}<NoteLine
              note={elements.meter}
            />{:else if elements.meter !== null}<MeterView meter={elements.meter} isInline />{/if}
          {#each elements.summary as note, i (i)}<NoteLine {note} />{/each}
        </div>
      {/if}
    </div>
    {@render overlay?.(layout)}
  </div>
  {#if scene.versions !== null}
    <div
      class="versions"
      lang="en"
      aria-hidden="true"
      style:font-size={isTableBeside ? `${TABLE_SCALE / layout.scale}em` : null}
      style:visibility={showsVerdicts ? null : 'hidden'}
    >
      <VersionTableView table={scene.versions} />
    </div>
  {/if}
</div>

<style>
  .stage {
    --write-set: var(--group-e-line);
    --read-set: var(--accent);
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    width: 100%;
    height: 100%;
    color: var(--ink);
    line-height: 1.15;
    text-align: center;
    contain: strict;
  }
  .beside {
    grid-template-columns: minmax(0, 1fr) min-content;
  }
  .versions {
    align-self: center;
    padding-inline: 0.2em;
  }
  .ready {
    --glide: var(--gentle);
  }
  .field {
    position: relative;
  }
  .picture {
    position: absolute;
    inset: 0;
  }
  .look {
    display: grid;
    grid-area: 1 / 1;
  }
  .title {
    max-width: 10em;
    padding-inline: 0.2em;
    color: var(--group-line);
  }
  .link,
  .set {
    max-width: 7.5em;
    padding: 0.05em 0.3em;
    border-radius: 0.4em;
    background: var(--ground);
    color: var(--ok);
  }
  .cut {
    color: var(--fail);
  }
  .slow {
    color: var(--info);
  }
  .set {
    color: var(--on-ink);
  }
  .write {
    background: var(--write-set);
  }
  .read {
    background: var(--read-set);
  }
  .summary {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.2em;
    align-items: center;
    justify-content: center;
    padding-top: 0.2em;
  }
</style>
