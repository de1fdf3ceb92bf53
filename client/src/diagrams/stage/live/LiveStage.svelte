<script lang="ts">
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { Snippet } from 'svelte';
  import { keysOf, lookUp } from '../../../../../shared/base/table.ts';
  import { panelsOf } from '../../../../../shared/canvas/panels.ts';
  import { latestPicture } from '../../../../../shared/canvas/picture.ts';
  import { isRevealed, LOBBY, type CanvasRound } from '../../../../../shared/canvas/round.ts';
  import type { Simulation } from '../../../../../shared/engine/api.ts';
  import { sceneOf, type SceneOptions } from '../../../../../shared/scene/scene.ts';
  import type { Trace } from '../../../../../shared/scene/story/trace.ts';
  import { isCanvas } from '../../../../../shared/workloads/canvas.ts';
  import SidePictures from '../../canvas/SidePictures.svelte';
  import { t } from '../../status/messages.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { BAND_HEIGHT } from '../layout/band.ts';
  import Stage from '../Stage.svelte';
  import type { ViewChoice } from './views.ts';

  /** The stage for a simulation that runs in this browser. */
  type Props = {
    readonly simulation: Simulation;
    /** Null draws no messages. */
    readonly trace: Trace | null;
    /** A simulation advances in place, so something else has to change whenever it is worth another look. */
    readonly revision: unknown;
    readonly view?: ViewChoice | null;
    /** What a lesson says about this moment. */
    readonly staging?: Partial<SceneOptions> | null;
    /** Students' names by node, where they may be shown. */
    readonly names?: Readonly<Record<string, string>>;
    /** The class's round, on the canvas. Default: the picture that was painted last. */
    readonly round?: CanvasRound | null;
    readonly children?: Snippet<[Layout]>;
  };
  const {
    simulation,
    trace,
    revision,
    view = null,
    staging = null,
    names = {},
    round = null,
    children,
  }: Props = $props();

  /** How long a request stays in the picture. Virtual milliseconds. */
  const RECENT = 15_000;
  /** Under the canvas, the stage draws only the nodes and a sample of their messages, and that this often. */
  const NETWORK_VIEW: SceneOptions['view'] = {
    kind: 'copies',
    keys: [],
    requests: 0,
    messages: { hide: ['all'] },
  };
  const NETWORK_EVERY_MS = 250;

  /** It stands still while the run does. */
  const moment = $derived.by(() => {
    void revision;
    return `${simulation.seq} ${simulation.now}`;
  });
  const isLive = $derived(staging?.since === undefined);
  const isBand = $derived(isCanvas(simulation.header) && view === null && isLive);
  const canvas = $derived.by(() => {
    void moment;
    if (!isBand) return null;
    const { operations, wholeSince } = simulation.world;
    const picture = round?.picture ?? latestPicture(operations) ?? LOBBY.picture;
    return {
      ...panelsOf(simulation, picture, round === null ? wholeSince !== null : isRevealed(round.phase)),
      size: picture.size,
    };
  });
  const sceneMoment = $derived.by(() => {
    void moment;
    return isBand && !simulation.class.held && trace !== null
      ? Math.floor(simulation.now / NETWORK_EVERY_MS)
      : moment;
  });
  const { scene, away } = $derived.by(() => {
    void sceneMoment;
    const options: SceneOptions = {
      ...{
        focus: [],
        since: Math.max(0, simulation.now - RECENT),
        labels: names,
        requests: [],
        planned: [],
        isLive,
      },
      ...staging,
      view: view === null ? (staging?.view ?? null) : { kind: view },
      ...(isBand && { view: NETWORK_VIEW, since: simulation.now }),
    };
    const { seats } = simulation.class;
    const isAway = (node: string): boolean =>
      lookUp(seats, node)?.by === 'student' && lookUp(seats, node)?.is === 'away';
    return { scene: sceneOf(simulation, options, trace), away: keysOf(seats).filter(isAway) };
  });
</script>

<Stage {scene} {isLive} {isBand}>
  {#snippet overlay(layout)}
    {#if canvas !== null}
      <SidePictures
        {...canvas}
        isCutDrawn={layout.tiles.length === 2 && scene.groups.length === 2}
        width={layout.bounds.width}
        height={layout.floor - BAND_HEIGHT}
        isHidden={round?.isHidden ?? false}
      />
    {/if}
    {#each away as node (node)}
      {@const box = layout.boxes.get(node)}
      {#if box !== undefined}
        <!-- In the colours of the real world: it is no part of the exercise. -->
        <span
          role="img"
          aria-label="{node}: {t('away')}"
          style:translate="{box.x + box.width / 2}em {box.y - box.height / 2}em"
        >
          <WifiOff size="0.8em" />
        </span>
      {/if}
    {/each}
    {@render children?.(layout)}
  {/snippet}
</Stage>

<style>
  span {
    position: absolute;
    top: -0.4em;
    left: -0.75em;
    z-index: 1;
    display: grid;
    padding: 0.15em;
    border-radius: 0.3em;
    background: var(--system);
    color: var(--on-system);
  }
</style>
