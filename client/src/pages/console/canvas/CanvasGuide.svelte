<script lang="ts">
  import { takesStrokes } from '../../../../../shared/canvas/round.ts';
  import { strokesIn } from '../../../../../shared/canvas/strokes.ts';
  import type { CanvasCue, CanvasView } from '../../../../../shared/wire/canvas.ts';
  import { predictionText } from '../../../features/canvas/words.ts';
  import { questionWords } from '../../../text/questions.ts';
  import Button from '../../../ui/Button.svelte';
  import { controlsOf } from '../controls/controls.ts';
  import { t } from '../guidance/messages.ts';
  import QuestionBar from '../poll/QuestionBar.svelte';
  import SideSection from '../shell/SideSection.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { roundStepOf } from './round-step.ts';
  import { roundWords as words } from './words.ts';

  /** Beside the canvas: what to say before the next press, the prediction, and control over the picture. */
  const { clusterConsole, canvas }: { readonly clusterConsole: ClusterConsole; readonly canvas: CanvasView } =
    $props();

  const { classroom, live } = $derived(clusterConsole);
  const { poll } = $derived(classroom);
  const { phase, picture, isHidden } = $derived(canvas);
  const step = $derived(roundStepOf(clusterConsole, canvas));
  const controls = controlsOf(() => clusterConsole);
  const students = $derived(
    classroom.summary?.clusters.find(({ id }) => id === clusterConsole.recording)?.students ?? 0,
  );
  const painters = $derived.by(() => {
    void live.situation;
    const strokes = strokesIn(live.simulation?.world.operations ?? [], picture);
    return new Set(strokes.flatMap(({ painter, operation }) => (painter === operation.node ? [] : painter)))
      .size;
  });

  function send(move: CanvasCue['move'], { detail }: MouseEvent): void {
    if (detail <= 1) void classroom.cues.canvas(move, picture.number);
  }
</script>

<SideSection title={t('next')}>
  {#if takesStrokes(phase) && students > 0}<p>
      <b class="tabular">{words.painted(painters, Math.max(painters, students))}</b>
    </p>{/if}
  <p>{clusterConsole.class?.held === true ? t('paused') : step.hint}</p>
  {#if phase === 'lobby'}
    <Button wide onclick={controls.names}>{words.names(live.namesShown)}</Button>
  {:else if phase === 'reveal' && step.hint === words.discuss}
    <Button size="s" onclick={(event) => send('compare', event)}>{words.compare.label}</Button>
  {/if}
</SideSection>
{#if poll !== null && !canvas.isPredictionShown}
  <QuestionBar {classroom} question={poll} stacked />
{:else if poll !== null && poll.is !== 'closed'}
  <SideSection title={t('ask')}>
    <p>{poll.is === 'open' ? poll.text : poll.why}</p>
    <p role="status">
      <b class="tabular"
        >{poll.is === 'open'
          ? questionWords.answered(poll.answered?.count ?? 0, poll.answered?.of ?? 0)
          : predictionText(poll)}</b
      >
    </p>
  </SideSection>
{/if}
{#if phase !== 'lobby'}
  <div role="group" aria-label={words.picture}>
    <Button size="s" onclick={(event) => send(isHidden ? 'show' : 'hide', event)}
      >{words.hide(isHidden)}</Button
    >
    <Button size="s" onclick={(event) => send('clear', event)}>{words.clear}</Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
