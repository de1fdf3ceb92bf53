<script lang="ts">
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import { untrack, type Snippet } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import type { ClusterStatus } from '#shared/analysis/situation.ts';
  import { keysOf, lookUp } from '#shared/base/table.ts';
  import type { Simulation } from '#shared/engine/api.ts';
  import { sceneOf, type SceneOptions } from '#shared/scene/scene.ts';
  import type { Trace } from '#shared/scene/story/trace.ts';
  import { isCanvas } from '#shared/workloads/canvas.ts';
  import { canvasNamer, withNames } from '../../../text/canvas-names.ts';
  import { latch } from '../../../ui/latch.svelte.ts';
  import GroupMap from '../../map/GroupMap.svelte';
  import type { MapLayout } from '../../map/layout.ts';
  import { leastServiceOf, mapViewOf, trafficOf } from '../../map/map-view.ts';
  import { orderedAs } from '../../map/model.ts';
  import { t } from '../../status/messages.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { seamOf } from '../layout/positions.ts';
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
    /** Saves assessing the cluster, if the parent has. */
    readonly situation?: ClusterStatus | null;
    /** It shows the present of a live class. */
    readonly isNow?: boolean;
    readonly view?: ViewChoice | null;
    /** What a lesson says about this moment. */
    readonly staging?: Partial<SceneOptions> | null;
    /** Students' names by node, where they may be shown. */
    readonly names?: Readonly<Record<string, string>>;
    readonly children?: Snippet<[Layout]> | undefined;
  };
  const { children, ...props }: Props = $props();

  // Derived, so that a change of another prop does not read the position again.
  const { simulation: latestSimulation, revision } = $derived(props);
  /** How far the simulation had got at the last revision. */
  const position = $derived.by(() => {
    void revision;
    return `${latestSimulation.seq} ${latestSimulation.now}`;
  });
  const inputs = latch(() => {
    const { simulation, trace, situation = null, isNow = false, view = null, staging = null } = props;
    // Every update of the class brings a new copy of the names, and must not draw the scene again.
    const namesJson = JSON.stringify(props.names ?? {});
    return { simulation, trace, situation, isNow, view, staging, moment: position, namesJson };
  });
  const { simulation, trace, situation, isNow, view, staging, moment, namesJson } = $derived(inputs.current);

  /** How long a request stays in the picture. Virtual milliseconds. */
  const RECENT = 15_000;

  /** The most room that the stage's summary has needed, so that the groups do not jump. */
  let footer = $state(0);

  const labels = $derived(JSON.parse(namesJson) as Readonly<Record<string, string>>);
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
      labels,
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
  /** A lesson's moment keeps the picture that the lesson drew. */
  const map = $derived.by(() => {
    void moment;
    return isLive && painting === null
      ? mapViewOf(accountOf(simulation, situation ?? undefined), leastServiceOf(simulation))
      : null;
  });
  /** Null if the view arranges the nodes otherwise than by group. */
  const mapOfRegions = $derived(
    map &&
      orderedAs(
        map,
        (scene.regions ?? []).map(({ name }) => name ?? ''),
      ),
  );
  const traffic = $derived.by(() => {
    void moment;
    return trafficOf(simulation, isNow);
  });
</script>

{#snippet stage(mapLayout: MapLayout | null)}
  <Stage
    {scene}
    {isLive}
    map={mapLayout}
    onsummary={(height) =>
      (footer = Math.max(
        untrack(() => footer),
        height,
      ))}
  >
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
{/snippet}

{#if painting !== null}
  <PictureStage {simulation} revision={moment} {situation} {...painting} names={labels} {children} />
{:else if map === null}
  {@render stage(null)}
{:else}
  <GroupMap
    map={mapOfRegions ?? map}
    contents={mapOfRegions === null ? 'shared' : 'per-group'}
    seam={mapOfRegions === null ? 0.5 : seamOf(scene.regions ?? [])}
    {traffic}
    {footer}
  >
    {#snippet board(mapLayout)}{@render stage(
        mapOfRegions !== null && map.groups.length > 1 ? mapLayout : null,
      )}{/snippet}
  </GroupMap>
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
