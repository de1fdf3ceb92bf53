<script lang="ts">
  import { inOrder, sideName, withStranded } from '../../../../shared/analysis/sides.ts';
  import type { CanvasRound } from '../../../../shared/canvas/round.ts';
  import type { Simulation } from '../../../../shared/engine/api.ts';
  import KeyServices from '../../diagrams/status/KeyServices.svelte';
  import { canvasWords } from '../../features/canvas/words.ts';
  import type { LiveCluster } from '../../live/live-cluster.svelte.ts';
  import { clockTime } from '../../text/format.ts';
  import { t as momentText } from '../../text/moments/messages.ts';
  import { isSolo } from '../../ui/site.ts';
  import Headline from './Headline.svelte';
  import JoinStrip from './JoinStrip.svelte';
  import LivePicture from './LivePicture.svelte';
  import { pauseOf } from './pause.ts';
  import { t } from './messages.ts';
  import { headlineOf } from './headline.ts';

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
    /** On the canvas: the round, and how the class's prediction went. */
    readonly round?: CanvasRound | null;
    readonly prediction?: string | null;
  };
  let {
    live,
    simulation,
    code,
    url,
    address,
    isNew,
    place,
    round = null,
    prediction = null,
  }: Props = $props();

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
  <Headline
    availability={headlineOf(live, round)}
    pause={pauseOf(live)}
    over={lesson.ended
      ? { word: simulation.plan.system.title, text: t('ended') }
      : moment !== null
        ? { word: momentText('wallAt', { time: clockTime(moment.at) }), text: situation?.text ?? '' }
        : lesson.held
          ? { word: t('paused'), text: t('pausedText') }
          : null}
  />
  <main>
    <LivePicture {live} {round} />
    <!-- The headline has room for one side's reason. Screen readers get them all. -->
    {#if sides.length > 1}
      <ul class="unseen">
        {#each sides as side (side.nodes[0])}
          <li>{sideName(side, groups ?? [], sides)}: {side.text}</li>
        {/each}
      </ul>
    {/if}
  </main>
  <footer style:--qr-size={round === null ? undefined : '11vh'}>
    {#if !lesson.ended && !isSolo}<JoinStrip {code} {url} {address} {isNew} />{/if}
    <div class="keys">
      {#each round === null ? partlyServed : [] as side (side.nodes[0])}
        <b>{sideName(side, groups ?? [], sides)}</b>
        <KeyServices keys={side.keys} most={2} />
      {/each}
    </div>
    {#if round !== null}
      <div class="round">
        <p>
          {canvasWords.system}
          <b>{canvasWords.policy(simulation.plan.system.id, simulation.plan.system.title)}</b>
        </p>
        {#if prediction !== null}<p>{prediction}</p>{/if}
      </div>
    {/if}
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
  .round {
    font-size: min(3.334vh, 1.875vw);
    line-height: 1.2;
    text-align: end;
  }
  .place {
    font-size: var(--wall-text);
    font-weight: 750;
  }
</style>
