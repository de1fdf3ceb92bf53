<script lang="ts">
  import { takesRequests } from '#shared/round/phases.ts';
  import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
  import type { HeadlineText } from '../../round/headline.ts';
  import LivePicture from '../clusters/LivePicture.svelte';
  import { clusterHeadline, revealedHeadline } from '../headline/headline.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import BoardScreen from '../round/BoardScreen.svelte';
  import RoundFrame from '../round/RoundFrame.svelte';
  import CutReveal from './CutReveal.svelte';
  import { revealedCutOf } from './revealed-cut.ts';
  import Sides from './Sides.svelte';
  import Verdicts from './Verdicts.svelte';
  import { showsMessages } from './shows-messages.ts';

  /** Clusters as they run, with the narrator's headlines, and after the reveal what each system gave up. */
  const { wall, join }: WallModeProps = $props();

  const { classroom, live, view } = $derived(wall);
  const round = $derived(classroom.roundOn('plain'));
  const verdicts = $derived(round?.content.verdicts ?? null);
  /** While the round is checked, the last picture stays. */
  const hasVerdicts = $derived(verdicts !== null && verdicts !== 'failed');
  const result = $derived(revealedHeadline(classroom, live));
  const awaitsResults = $derived(round === null || takesRequests(round.phase));
  const cut = $derived(revealedCutOf(classroom, live));
  const isSeveral = $derived(view === 'comparison' || view === 'two' || view === 'many');
  /** A class's verdicts cover all its clusters, so one of several keeps its own headline. */
  const showsResult = $derived(result !== null && (isSeveral || !classroom.isMany));

  const headlineOf = (cluster: LiveCluster): HeadlineText =>
    (showsResult && result) || clusterHeadline(cluster);
</script>

{#if result !== null && isSeveral}
  <RoundFrame {wall} {join} headline={result}><Verdicts {verdicts} /></RoundFrame>
{:else}
  <BoardScreen {wall} {join} {headlineOf}>
    {#snippet picture(cluster)}<LivePicture live={cluster} />{/snippet}
    {#if cut !== null}
      <CutReveal {...cut} />
    {:else}
      <div>
        <LivePicture {live} showsMessages={showsMessages(classroom, live)} {awaitsResults} />
        <Sides {live} />
      </div>
      {#if showsResult && hasVerdicts}
        <div class="aside"><Verdicts {verdicts} /></div>
      {/if}
    {/if}
  </BoardScreen>
{/if}

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  /* These lines are where the picture's key would otherwise reach into the margin. */
  div:has(> :global([data-partly-served])) {
    --overhang: 0em;
  }
  .aside {
    width: 14em;
  }
</style>
