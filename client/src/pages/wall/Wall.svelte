<script lang="ts">
  import type { Simulation } from '../../../../shared/engine/api.ts';
  import Cluster from '../../diagrams/stage/cluster/Cluster.svelte';
  import { nodeValuesOf } from '../../diagrams/stage/cluster/node-values.ts';
  import Legend from '../../diagrams/stage/cluster/Legend.svelte';
  import { momentWords as moments } from '../../text/moments.ts';
  import LiveScene from '../../diagrams/stage/scene/LiveScene.svelte';
  import type { ViewChoice } from '../../diagrams/stage/scene/view-choice.ts';
  import ViewSelect from '../../diagrams/stage/scene/ViewSelect.svelte';
  import { clockTime } from '../../text/format.ts';
  import type { LiveCluster } from '../../live/live-cluster.svelte.ts';
  import { isSolo } from '../../ui/site.ts';
  import { requestLinesOf } from './request-lines.ts';
  import SideGroupCard from './SideGroupCard.svelte';
  import { sideGroupsOf } from './side-groups.ts';
  import Headline from './Headline.svelte';
  import JoinStrip from './JoinStrip.svelte';
  import { lostLately } from '../../../../shared/analysis/lost-writes.ts';
  import { pauseOf } from './pause.ts';
  import { withStranded } from './stranded.ts';
  import { writeAvailabilityOf } from './write-availability.ts';
  import { wallWords as words } from './words.ts';

  /** The running class on the wall: who can write, what each side holds, and what became of what was asked. */
  type Props = {
    readonly live: LiveCluster;
    readonly simulation: Simulation;
    readonly code: string;
    readonly url: string;
    readonly address: string;
    /** The address is another than a while ago. */
    readonly isNew: boolean;
    /** No text smaller than this, pixels. */
    readonly textMin: number;
    /** Which of several clusters this is; null where there is but one. */
    readonly place: string | null;
  };
  let { live, simulation, code, url, address, isNew, textMin, place }: Props = $props();

  /** How many requests fit under a side group's values, indexed by the number of side groups. */
  const REQUEST_LINES = [3, 4, 2, 1, 1];
  let view = $state<ViewChoice | null>(null);
  const moment = $derived(live.pastView);
  const networkView = $derived(moment?.networkView ?? live.networkView);
  const situation = $derived.by(() => {
    const found = moment?.situation ?? live.situation;
    return found === null ? null : withStranded(found, moment?.simulation ?? simulation);
  });
  const lesson = $derived.by(() => {
    void live.now;
    return simulation.class;
  });
  const system = $derived(simulation.plan.system);
  /** The simulation is mutated in place, so this is recomputed whenever the situation is. */
  const data = $derived.by(() => {
    void situation;
    const shown = moment?.simulation ?? simulation;
    return { nodeValues: nodeValuesOf(shown), lost: lostLately(shown), shown };
  });
  const availability = $derived(
    situation === null || networkView === null ? null : writeAvailabilityOf(situation, networkView.groups),
  );
  const parts = $derived(sideGroupsOf(networkView?.groups ?? [], situation?.sides ?? []));
  const people = $derived(
    new Set((networkView?.nodes ?? []).flatMap(({ id, seat }) => (seat === 'bot' ? [] : [id]))),
  );
  const requestContext = $derived.by(() => {
    void live.now;
    const { shown, lost, nodeValues } = data;
    return { operations: shown.world.operations, now: shown.now, lost, people, nodeValues };
  });
  const most = $derived(REQUEST_LINES[parts.sideGroups.length] ?? 1);
</script>

<div class="wall">
  <Headline
    {availability}
    pause={pauseOf(live)}
    over={lesson.ended
      ? { word: system.title, text: words.ended }
      : moment !== null
        ? { word: moments.wallAt(clockTime(moment.at)), text: situation?.text ?? '' }
        : lesson.held
          ? { word: words.paused, text: words.pausedText }
          : null}
  />
  <main class={{ explained: view !== null }}>
    <div class="seen">
      <div class="picture">
        {#if view !== null}
          <LiveScene simulation={data.shown} revision={data} {view} names={live.names} />
        {:else if networkView !== null}
          <Cluster
            {networkView}
            inFlight={moment === null ? live.inFlight : null}
            names={live.names}
            sides={situation?.sides ?? []}
            nodeValues={data.nodeValues}
            {textMin}
          />
        {/if}
      </div>
      <footer>
        {#if !lesson.ended && !isSolo}<JoinStrip {code} {url} {address} {isNew} />{/if}
        <div class="legend">
          {#if place !== null}<p class="place">{place}</p>{/if}
          {#if view === null}<Legend />{/if}
          <ViewSelect bind:value={view} />
        </div>
      </footer>
    </div>
    <div class={['blocs', `of-${parts.sideGroups.length}`]}>
      {#each parts.sideGroups as sideGroup (`${sideGroup.groups.join(' ')} ${sideGroup.nodes[0] ?? ''}`)}
        <SideGroupCard
          {sideGroup}
          nodeValues={data.nodeValues}
          requests={requestLinesOf(requestContext, sideGroup.nodes, most)}
          names={live.names}
          leaders={situation?.leaders ?? []}
        />
      {/each}
      {#if parts.more > 0}<p class="more">{words.moreSides(parts.more)}</p>{/if}
    </div>
  </main>
</div>

<style>
  .wall {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }
  main {
    display: grid;
    grid-template-columns: minmax(0, 48fr) minmax(0, 52fr);
    gap: 1.6vh;
    min-height: 0;
    padding: 1.6vh;
  }
  .explained {
    grid-template-columns: minmax(0, 1fr);
  }
  .explained .blocs {
    display: none;
  }
  .seen,
  .blocs {
    display: grid;
    gap: 1.2vh;
    min-width: 0;
    min-height: 0;
  }
  .seen {
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr) auto;
  }
  .picture {
    position: relative;
    min-height: 0;
  }
  .blocs {
    grid-auto-rows: minmax(0, 1fr);
    grid-template-columns: minmax(0, 1fr);
  }
  .of-3 {
    --scale: 0.72;
  }
  .of-4 {
    --scale: 0.5;
  }
  footer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 1.6vh;
  }
  .legend > :global(ul) {
    display: grid;
    grid-template-columns: repeat(2, auto);
    justify-content: start;
    gap: 0 0.7em;
  }
  .legend :global(:is(label, select)) {
    font-size: var(--wall-small);
  }
  /* At the width of its longest option it would reach under the groups' cards. */
  main:not(.explained) .legend :global(select) {
    width: 9em;
  }
  .place,
  .more {
    font-size: var(--wall-text);
    font-weight: 750;
    line-height: 1.15;
  }
</style>
