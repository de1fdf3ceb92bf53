<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { announce } from '#client/src/ui/announce.svelte.ts';
  import { groupStyle } from '#client/src/ui/groups.ts';
  import { ScreenWakeLock } from '#client/src/ui/wake-lock.svelte.ts';
  import LookUp from '../frame/LookUp.svelte';
  import TopBar from '../frame/TopBar.svelte';
  import { announceNode } from '../state/announce-node.svelte.ts';
  import { showTopOfPage, vibrate } from '../state/attention.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { decisionScreen, myClass, slideViewer, stoppedScreen } from './cards.ts';
  import { glossary } from '../glossary/glossary.svelte.ts';
  import { focusOf, headlineOf } from '../lesson/focus.ts';
  import { t } from '../messages.ts';
  import type { NodeMode } from '../modes/mode.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';

  /** The top bar and the activity's screen, with the node's internals one tap away. `mode` is null while it loads, and during an interlude. */
  let { student, mode }: { readonly student: StudentState; readonly mode: NodeMode | null } = $props();

  const { seat, voting, lesson, foreground } = $derived(student);
  /** A moment of the past, where the instructor has everybody look at one. */
  const moment = $derived(student.pastView.shown);
  const nodeView = $derived(moment?.nodeView ?? seat.nodeView);
  const ownNode = $derived(student.isBeforeFirstRound ? null : nodeView);
  const question = $derived(
    voting.question &&
      (mode?.wordQuestion === undefined ? voting.question : mode.wordQuestion(voting.question, student)),
  );
  const focus = $derived(
    student.ended || mode === null ? null : focusOf(lesson.activity, question, foreground),
  );
  const hasScreen = $derived(mode?.hasScreen?.(student) ?? true);
  const isByHand = $derived(student.turns.turn !== null && !student.ended);
  /** A decision, or the list of one's moves, takes the page's place. */
  let isCovered = $state(false);
  let isNodeOpen = $state(false);
  let isClassOpen = $state(false);
  /** The student wants the teacher's slides on this phone. That lasts for the later ones too. */
  let isSlideOpen = $state(false);
  /** The student has opened the slide that a question keeps on the wall. The next question or result closes it. */
  let isQuestionSlideOpen = $state(false);
  const shownPage = $derived(seat.part?.shownPage);
  const interlude = $derived(seat.part?.interlude);
  const showsSlide = $derived(
    shownPage !== undefined && (interlude === undefined ? isQuestionSlideOpen : isSlideOpen),
  );

  function closeSlide(): void {
    if (interlude === undefined) isQuestionSlideOpen = false;
    else isSlideOpen = false;
  }

  function showNode(isOpen: boolean): void {
    isNodeOpen = isOpen;
    showTopOfPage();
  }

  closeOnBack(
    () => hasScreen && isNodeOpen,
    () => showNode(false),
  );
  closeOnBack(() => showsSlide, closeSlide);
  closeOnBack(
    () => isClassOpen,
    () => (isClassOpen = false),
  );
  closeOnBack(
    () => glossary.tapped !== null,
    () => (glossary.tapped = null),
  );

  // Views are sent many times over: only a new card, round or result interrupts the student.
  const interruption = $derived(focus?.id ?? null);
  $effect(() => {
    if (interruption === null) return;
    untrack(() => {
      if (focus === null) return;
      showNode(false);
      isQuestionSlideOpen = false;
      if (focus.kind === 'turn' || voting.openQuestion !== null) vibrate();
      // A lesson's screen announces everything else itself.
      if (focus.kind === 'turn') announce(headlineOf(focus), 'assertive');
      else if (lesson.activity === null) announce(headlineOf(focus));
    });
  });

  // A dialog would hide a turn, and keep the student from tapping it.
  const turn = $derived(lesson.card?.ref ?? student.turns.turn?.open?.id);
  $effect(() => {
    if (turn === undefined) return;
    glossary.tapped = null;
    isClassOpen = false;
  });

  const mergeNumber = $derived(foreground === 'merge' ? student.merging.open?.number : undefined);
  $effect(() => {
    if (mergeNumber === undefined) return;
    untrack(() => {
      showNode(false);
      vibrate();
      announce(t('mergeStarted'));
    });
  });

  const step = $derived(mode?.stepOf?.(student) ?? null);
  $effect(() => {
    if (step !== null) isNodeOpen = false;
  });

  // svelte-ignore state_referenced_locally
  announceNode(student);
  const wakeLock = new ScreenWakeLock();
  onDestroy(() => wakeLock.stop());
</script>

<svelte:head>
  <title>{ownNode === null ? PRODUCT_NAME : `${ownNode.id} · ${PRODUCT_NAME}`}</title>
</svelte:head>

{#if glossary.Dialog !== null && nodeView !== null}
  <glossary.Dialog
    tapped={glossary.tapped}
    system={nodeView.system}
    onclose={() => (glossary.tapped = null)}
  />
{/if}

{#if isClassOpen}
  <Dialog bind:open={isClassOpen} title={t('myClass')}>
    {#await myClass()}
      <p>{common('loading')}</p>
    {:then { default: MyClass }}
      <MyClass code={student.code} isOver={student.ended} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  </Dialog>
{/if}

<div class="screen" data-group={student.group === null ? undefined : groupStyle(student.group).hue}>
  <TopBar
    {student}
    awake={wakeLock.isHeld}
    badge={(ownNode && mode?.badgeOf?.(ownNode)) ?? null}
    team={mode?.teamOf?.(student) ?? null}
    onback={hasScreen && isNodeOpen ? () => showNode(false) : null}
    onclass={() => (isClassOpen = true)}
  />
  {#if showsSlide && shownPage !== undefined}
    {#await slideViewer() then { default: SlideViewer }}
      <SlideViewer code={student.code} page={shownPage} onclose={closeSlide} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  {:else if interlude?.kind === 'stopped'}
    {#await stoppedScreen() then { default: Stopped }}
      <Stopped part={interlude.part} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  {:else if interlude !== undefined}
    <LookUp
      text={interlude.kind === 'lobby' ? t('lookUp.lobby') : interlude.title || t('lookUp.slides')}
      onslide={shownPage?.isReady === true ? () => (isSlideOpen = true) : null}
    />
  {:else if isByHand && nodeView !== null}
    {#await decisionScreen() then { default: DecisionScreen }}
      <DecisionScreen {student} node={nodeView.id} oncover={(covers) => (isCovered = covers)} />
    {:catch}
      <p role="alert">{t('decisionsFailed')}</p>
    {/await}
  {/if}
  {#if nodeView !== null && mode !== null}
    <div class="page" hidden={isCovered || showsSlide}>
      {#if hasScreen && !isNodeOpen}
        <mode.Screen
          {student}
          {nodeView}
          onnode={() => showNode(true)}
          onclass={() => (isClassOpen = true)}
        />
      {:else}
        {#await mode.inside() then Inside}
          <Inside {student} {nodeView} onback={() => showNode(false)} />
        {:catch}
          <p role="alert">{common('loadFailed')}</p>
        {/await}
      {/if}
      {#if shownPage?.isReady === true}
        <footer><Button onclick={() => (isQuestionSlideOpen = true)}>{t('lookUp.show')}</Button></footer>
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
  footer {
    padding: 0 var(--space-4) var(--space-4);
    text-align: center;
  }
</style>
