<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import SystemBanner from '../../live/SystemBanner.svelte';
  import { retryLoad } from '../../net/retry-load.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { announce } from '../../ui/announce.svelte.ts';
  import { groupStyle } from '../../ui/groups.ts';
  import { ScreenWakeLock } from '../../ui/wake-lock.svelte.ts';
  import { common } from '../../text/common.ts';
  import NextAct from './NextAct.svelte';
  import NodeScreen from './NodeScreen.svelte';
  import TopBar from './TopBar.svelte';
  import { announceNode } from './announce-node.svelte.ts';
  import { showTopOfPage, vibrate } from './attention.ts';
  import { decisionScreen, laterCards } from './cards.ts';
  import { glossary } from './glossary.svelte.ts';
  import LessonScreen from './lesson/LessonScreen.svelte';
  import { focusOf, headlineOf } from './lesson/focus.ts';
  import LostVoteNotice from './question/LostVoteNotice.svelte';
  import { voteWords } from './question/words.ts';
  import type { StudentState } from './student-state.svelte.ts';
  import { student as t } from './words.ts';
  import PlayScreen from './free-play/PlayScreen.svelte';
  import { playWords } from './free-play/words.ts';

  /** A seated student's page: the lesson's current step or free play, with the node's internals one tap away. */
  let { student }: { readonly student: StudentState } = $props();

  const { seat, voting, lesson, foreground } = $derived(student);
  /** A moment of the past, where the instructor has everybody look at one. */
  const moment = $derived(student.pastView.shown);
  const nodeView = $derived(moment?.nodeView ?? seat.nodeView);
  const focus = $derived(student.ended ? null : focusOf(lesson.activity, voting.question, foreground));
  const hasLessonScreen = $derived(lesson.activity !== null && foreground !== 'cluster');
  const isByHand = $derived(student.turns.turn !== null && !student.ended);
  /** A decision, or the list of one's moves, takes the page's place. */
  let isCovered = $state(false);
  let isNodeOpen = $state(false);
  let arePredictionsOpen = $state(false);

  function showNode(isOpen: boolean): void {
    isNodeOpen = isOpen;
    showTopOfPage();
  }

  // Views are sent many times over: only a new card, round or result interrupts the student.
  const interruption = $derived(focus?.id ?? null);
  $effect(() => {
    if (interruption === null) return;
    untrack(() => {
      if (focus === null) return;
      showNode(false);
      if (focus.kind === 'turn' || voting.openQuestion !== null) vibrate();
      announce(headlineOf(focus), focus.kind === 'turn' ? 'assertive' : 'polite');
    });
  });

  const mergeNumber = $derived(foreground === 'merge' ? student.merging.open?.number : undefined);
  $effect(() => {
    if (mergeNumber === undefined) return;
    untrack(() => {
      showNode(false);
      vibrate();
      announce(playWords.mergeStarted);
    });
  });

  const canvasScreen = () => retryLoad(() => import('./canvas/CanvasScreen.svelte'));
  const painting = $derived(student.painting.view);
  const paintingPhase = $derived(painting?.phase);
  $effect(() => {
    if (paintingPhase !== undefined) isNodeOpen = false;
  });

  // svelte-ignore state_referenced_locally
  announceNode(student);
  const wakeLock = new ScreenWakeLock();
  onDestroy(() => wakeLock.stop());
</script>

<svelte:head><title>{t.title(nodeView?.id ?? '', common.product)}</title></svelte:head>

{#if glossary.Dialog !== null && nodeView !== null}
  <glossary.Dialog
    tapped={glossary.tapped}
    system={nodeView.system}
    onclose={() => (glossary.tapped = null)}
  />
{/if}

{#if arePredictionsOpen}
  <Dialog bind:open={arePredictionsOpen} title={voteWords.predictions}>
    {#await laterCards()}
      <p>{voteWords.loading}</p>
    {:then { Predictions }}
      <Predictions code={student.code} />
    {:catch}
      <p role="alert">{voteWords.loadFailed}</p>
    {/await}
  </Dialog>
{/if}

<div class="screen" data-group={student.group === null ? undefined : groupStyle(student.group).hue}>
  <SystemBanner connection={student.connection} />
  <TopBar
    {student}
    awake={wakeLock.isHeld}
    onback={(hasLessonScreen || lesson.activity === null) && isNodeOpen ? () => showNode(false) : null}
    onpredictions={() => (arePredictionsOpen = true)}
  />
  {#if voting.lost !== null}<LostVoteNotice lost={voting.lost} ondismiss={() => voting.dismissLost()} />{/if}
  {#if isByHand && nodeView !== null}
    {#await decisionScreen() then { default: DecisionScreen }}
      <DecisionScreen {student} node={nodeView.id} oncover={(covers) => (isCovered = covers)} />
    {:catch}
      <p role="alert">{t.decisionsFailed}</p>
    {/await}
  {/if}
  {#if nodeView !== null}
    <div class="page" hidden={isCovered}>
      {#if hasLessonScreen && !isNodeOpen && lesson.activity !== null && focus !== null}
        <LessonScreen
          {student}
          {nodeView}
          {focus}
          activity={lesson.activity}
          onnode={() => showNode(true)}
          onpredictions={() => (arePredictionsOpen = true)}
        />
      {:else}
        {#if seat.changedAct && lesson.activity === null}<NextAct
            {nodeView}
            onseen={() => seat.seeAct()}
          />{/if}
        {#if painting !== null && !isNodeOpen}
          {#await canvasScreen() then { default: CanvasScreen }}
            <CanvasScreen {student} {nodeView} view={painting} onnode={() => showNode(true)} />
          {:catch}
            <p role="alert">{common.loadFailed}</p>
          {/await}
        {:else if lesson.activity === null && !isNodeOpen}
          <PlayScreen {student} {nodeView} onnode={() => showNode(true)} />
        {:else}
          <NodeScreen {student} {nodeView} onback={() => showNode(false)} />
        {/if}
      {/if}
    </div>
  {/if}
</div>

<style>
  .screen {
    display: flex;
    flex-direction: column;
    min-height: 100vh;
    min-height: 100dvh;
  }
  .page:not([hidden]) {
    display: contents;
  }
</style>
