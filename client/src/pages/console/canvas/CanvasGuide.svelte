<script lang="ts">
  import { takesStrokes } from '../../../../../shared/canvas/round.ts';
  import { strokesIn } from '../../../../../shared/canvas/strokes.ts';
  import Button from '../../../ui/Button.svelte';
  import LobbyHint from '../connection-help/LobbyHint.svelte';
  import { controlsOf } from '../controls/controls.ts';
  import { t as guideText } from '../guidance/messages.ts';
  import type { GuideProps, Move } from '../modes/mode.ts';
  import QuestionBar from '../poll/QuestionBar.svelte';
  import SideSection from '../shell/SideSection.svelte';
  import { t } from './messages.ts';
  import PictureControls from './PictureControls.svelte';
  import PredictionGuide from './PredictionGuide.svelte';
  import { roundStepOf } from './round-step.ts';
  import { shapeNoteOf } from './shape-note.ts';

  /** Beside the canvas: what to say before the next press, the prediction, and control over the picture. */
  const { clusterConsole, joinUrl }: GuideProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const { poll, canvas, cues } = $derived(classroom);
  const step = $derived(roundStepOf(clusterConsole));
  const controls = controlsOf(() => clusterConsole);
  const students = $derived(
    classroom.summary?.clusters.find(({ id }) => id === clusterConsole.recording)?.students ?? 0,
  );
  const painters = $derived.by(() => {
    void live.situation;
    const strokes = canvas === null ? [] : strokesIn(live.simulation?.world.operations ?? [], canvas.picture);
    return new Set(strokes.flatMap(({ painter, operation }) => (painter === operation.node ? [] : painter)))
      .size;
  });
  const shapeNote = $derived(shapeNoteOf(clusterConsole));
  const vote = $derived(canvas?.votes.find(({ number }) => number === poll?.number));

  let lastOption = '';

  /** The second half of a double click must not land on an option that has just taken the first one's place. */
  function choose({ label, press }: Move, { detail }: MouseEvent): void {
    if (detail > 1 && label !== lastOption) return;
    lastOption = label;
    clusterConsole.rewinder.show(null);
    press?.();
  }
</script>

{#if canvas !== null}
  {@const { phase } = canvas}
  {#if phase === 'lobby'}<LobbyHint {classroom} {joinUrl} />{/if}
  <SideSection title={guideText('next')}>
    {#if vote?.answered}
      <p role="status"><b class="tabular">{t('answered', vote.answered)}</b></p>
    {:else if takesStrokes(phase) && phase !== 'drop-out' && students > 0}
      <p><b class="tabular">{t('painted', { painters, students: Math.max(painters, students) })}</b></p>
    {/if}
    <p class={{ steady: phase === 'drop-out' }}>
      {clusterConsole.class?.held === true ? guideText('paused') : step.hint}
    </p>
    {#if shapeNote !== null}<p class="note">{shapeNote}</p>{/if}
    {#if phase === 'lobby'}
      <Button wide onclick={controls.names}>{live.namesShown ? t('hideNames') : t('showNames')}</Button>
    {/if}
    {#each step.options ?? [] as option (option.label)}
      <Button size="s" disabled={option.press === undefined} onclick={(event) => choose(option, event)}
        >{option.label}</Button
      >
    {/each}
  </SideSection>
  {#if poll !== null && canvas.isPredictionShown}
    <PredictionGuide {poll} />
  {:else if poll !== null && vote === undefined}
    <QuestionBar {classroom} question={poll} />
  {/if}
  {#if phase !== 'lobby'}<PictureControls {canvas} {cues} />{/if}
{/if}

<style>
  .note {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  /* The buttons below are pressed repeatedly while the hint changes. */
  .steady {
    min-height: 6.5em;
  }
</style>
