<script lang="ts">
  import { inOrder, sideName, withStranded } from '../../../../../shared/analysis/sides.ts';
  import type { Simulation } from '../../../../../shared/engine/api.ts';
  import KeyServices from '../../../diagrams/status/KeyServices.svelte';
  import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';
  import { isSolo } from '../../../ui/site.ts';
  import Headline from '../headline/Headline.svelte';
  import { interruptionOf } from '../headline/interruption.ts';
  import JoinStrip from '../joining/JoinStrip.svelte';
  import LivePicture from '../clusters/LivePicture.svelte';
  import { pauseOf } from '../headline/pause.ts';
  import { headlineOf } from '../headline/headline.ts';
  import { sideStateText } from '../../../diagrams/status/situation-text.ts';
  import { t as statusText } from '../../../diagrams/status/messages.ts';

  /** The running class on the wall: who can write, what each side holds, and what became of what was asked. */
  type Props = {
    readonly live: LiveCluster;
    readonly simulation: Simulation;
    readonly code: string;
    readonly url: string;
    readonly address: string;
    /** The address is another than a while ago. */
    readonly isNew: boolean;
    /** Which of several clusters this is; null where there is but one. */
    readonly place: string | null;
  };
  let { live, simulation, code, url, address, isNew, place }: Props = $props();

  /** More lines would take the picture's room. */
  const PARTLY_SERVED_MAX = 2;
  const moment = $derived(live.pastView);
  const groups = $derived((moment?.networkView ?? live.networkView)?.groups ?? null);
  const situation = $derived.by(() => {
    const found = moment?.situation ?? live.situation;
    return found === null ? null : withStranded(found, moment?.simulation ?? simulation);
  });
  const lesson = $derived.by(() => {
    void live.now;
    return simulation.class;
  });
  const sides = $derived(inOrder(situation?.sides ?? [], groups ?? []));
  const partlyServed = $derived(
    sides
      .filter(({ keys }) => Object.values(keys).some((service) => service !== 'read-write'))
      .slice(0, PARTLY_SERVED_MAX),
  );
</script>

<div class="wall">
  <Headline availability={headlineOf(live)} pause={pauseOf(live)} over={interruptionOf(live)} />
  <main>
    <LivePicture {live} />
    <!-- The headline has room for one side's reason. Screen readers get them all. -->
    {#if sides.length > 1}
      <ul class="unseen">
        {#each sides as side (side.nodes[0])}
          <li>
            {statusText('namedSide', {
              side: sideName(side, groups ?? [], sides),
              state: sideStateText(side),
            })}
          </li>
        {/each}
      </ul>
    {/if}
  </main>
  <footer>
    {#if !lesson.ended && !isSolo}<JoinStrip {code} {url} {address} {isNew} />{/if}
    <div class="keys">
      {#each partlyServed as side (side.nodes[0])}
        <b>{sideName(side, groups ?? [], sides)}</b>
        <KeyServices keys={side.keys} most={2} />
      {/each}
    </div>
    {#if place !== null}<p class="place">{place}</p>{/if}
  </footer>
</div>

<style>
  .wall {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }
  main {
    padding: 1.6vh 1.6vh 0;
    font-size: min(3.334vh, 2.15vw);
  }
  footer {
    display: flex;
    gap: 1.6vh;
    align-items: center;
    padding: 1vh 1.6vh;
  }
  footer,
  footer :global(:is(label, select)) {
    font-size: var(--wall-small);
  }
  .keys {
    display: grid;
    flex: 1;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 0.5em;
  }
  .place {
    font-size: var(--wall-text);
    font-weight: 750;
  }
</style>
