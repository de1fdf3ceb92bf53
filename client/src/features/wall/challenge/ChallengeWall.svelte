<script lang="ts">
  import type { Plot, Point } from '#shared/challenges/class/round.ts';
  import ChallengeFrame from '../../class-challenge/ChallengeFrame.svelte';
  import ChosenRun from '../../class-challenge/ChosenRun.svelte';
  import ProgramPlot from '../../class-challenge/ProgramPlot.svelte';
  import { t as plotText } from '../../class-challenge/messages.ts';
  import type { JoinDetails } from '../../frame/join-details.ts';

  /** The class's plot, or one run. A choice that is made on the wall itself lasts until the teacher's next. */
  const { plot, join }: { readonly plot: Plot; readonly join: JoinDetails } = $props();

  const { round, playback } = $derived(plot);
  const teacherChoice = $derived(`${round.seed} ${playback?.ref}`);
  let localChoice = $derived.by((): Point | null => {
    void teacherChoice;
    return null;
  });
  const point = $derived(playback?.point ?? localChoice);
</script>

<ChallengeFrame {round} {point} {join} isPage>
  {#if point === null}
    <ProgramPlot {plot} onchoose={(chosen) => (localChoice = chosen)} />
  {:else}
    {#key point.run}
      <ChosenRun code={join.code} {round} {point} seek={playback}>
        {#if playback === null}
          <button type="button" onclick={() => (localChoice = null)}>{plotText('back')}</button>
        {/if}
      </ChosenRun>
    {/key}
  {/if}
</ChallengeFrame>

<style>
  button {
    justify-self: end;
    padding: 0.15em 0.8em;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-pill);
    background: var(--surface);
    font-weight: 650;
    white-space: nowrap;
  }
</style>
