<script lang="ts">
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { Snippet } from 'svelte';
  import { keysOf, lookUp } from '../../../../../shared/base/table.ts';
  import type { Simulation } from '../../../../../shared/engine/api.ts';
  import { sceneOf, type SceneOptions } from '../../../../../shared/scene/scene.ts';
  import type { Trace } from '../../../../../shared/scene/story/trace.ts';
  import { isCanvas } from '../../../../../shared/workloads/canvas.ts';
  import { canvasNamer, withNames } from '../../../text/canvas-names.ts';
  import { t } from '../../status/messages.ts';
  import type { Layout } from '../layout/arrange.ts';
  import PictureStage from '../picture/PictureStage.svelte';
  import { recordedPicture } from '../picture/recorded-picture.ts';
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
    readonly children?: Snippet<[Layout]> | undefined;
  };
  const { simulation, trace, revision, view = null, staging = null, names = {}, children }: Props = $props();

  /** How long a request stays in the picture. Virtual milliseconds. */
  const RECENT = 15_000;

  /** It stands still while the run does. */
  const moment = $derived.by(() => {
    void revision;
    return `${simulation.seq} ${simulation.now}`;
  });
  const isLive = $derived(staging?.since === undefined);
  /** A cluster that paints is drawn as its picture, unless somebody has asked for another view. */
  const painting = $derived.by(() => {
    void moment;
    return isCanvas(simulation.header) && view === null && isLive ? recordedPicture(simulation, []) : null;
  });
  const { scene, away } = $derived.by(() => {
    void moment;
    const options: SceneOptions = {
      focus: [],
      since: Math.max(0, simulation.now - RECENT),
      labels: names,
      requests: [],
      planned: [],
      isLive,
      ...staging,
      view: view === null ? (staging?.view ?? null) : { kind: view },
    };
    const { seats } = simulation.class;
    const isAway = (node: string): boolean =>
      lookUp(seats, node)?.by === 'student' && lookUp(seats, node)?.is === 'away';
    const drawn = sceneOf(simulation, options, trace);
    const named = isCanvas(simulation.header)
      ? withNames(drawn, canvasNamer(simulation.world.operations, null))
      : drawn;
    return { scene: named, away: keysOf(seats).filter(isAway) };
  });
</script>

{#if painting !== null}
  <PictureStage {simulation} revision={moment} {...painting} {names} {children} />
{:else}
  <Stage {scene} {isLive}>
    {#snippet overlay(layout)}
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
{/if}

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
