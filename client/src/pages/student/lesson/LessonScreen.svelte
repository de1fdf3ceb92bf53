<script lang="ts">
  import { onDestroy } from 'svelte';
  import { isInStep } from '#shared/describe/outcome.ts';
  import type { StudentLessonView } from '#shared/teaching/slide.ts';
  import { widthOf } from '#shared/text/width.ts';
  import { captionHeadline } from '#client/src/features/slides/caption-headline.ts';
  import { teamName } from '#client/src/text/teams/team-names.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { Narration } from '#client/src/ui/narration.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';
  import { t as phoneText } from '../messages.ts';
  import Dock from '../frame/Dock.svelte';
  import { exerciseCard } from '../node/cards.ts';
  import Notices from '../frame/Notices.svelte';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import QuestionCard from '../question/QuestionCard.svelte';
  import { markNoteOf } from '../question/mark-note.ts';
  import ResultCard from '../question/ResultCard.svelte';
  import { t as voteText } from '../question/messages.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import CardButton from './CardButton.svelte';
  import ExplainButton from '../explain/ExplainButton.svelte';
  import GoalRequests from './GoalRequests.svelte';
  import LessonNode from './LessonNode.svelte';
  import type { Focus } from './focus.ts';
  import { partnersText, teammatesText } from './companions.ts';
  import { t } from './messages.ts';
  import { spokenSlide } from './spoken.ts';
  import StepFigure from './StepFigure.svelte';

  /** A lesson on a phone, one thing at a time. */
  type Props = {
    readonly student: StudentState;
    readonly nodeView: OwnNodeView;
    readonly activity: StudentLessonView;
    readonly focus: Focus;
    readonly onnode: () => void;
    readonly onclass: () => void;
  };
  let { student, nodeView, activity, focus, onnode, onclass }: Props = $props();

  const { seat, lesson, voting } = $derived(student);
  /** A teacher's poll has nothing to do with the slide under it. */
  const step = $derived(student.foreground === 'poll' ? undefined : activity.step);
  const slide = $derived(step?.slide);
  const isSummary = $derived(activity.section === 'summary' && step?.isReview !== true);
  /** The slide whose figure has come to rest. Until then, its outcome would run ahead of the wall. */
  let restedSlide = $state<number>();
  const hasRested = $derived(step?.figure === null || restedSlide === slide);
  const delayedResult = $derived(focus.kind === 'slide' && hasRested ? (step?.result ?? null) : null);
  const result = $derived(focus.kind === 'result' ? focus.result : delayedResult);
  const markNote = $derived(
    voting.question?.is === 'graded' && voting.question.text === result?.question
      ? markNoteOf(voting.question)
      : '',
  );
  const team = $derived(seat.part !== null && seat.part.clusters > 1 ? teamName(seat.part.cluster) : null);
  /** An exercise with details, or its outcome, has a picture of its own. */
  const showsFigure = $derived(focus.kind !== 'exercise' || focus.exercise.sizes.length === 1);
  const isAsking = $derived(
    focus.kind === 'question' || (focus.kind === 'exercise' && !focus.exercise.isRevealed),
  );
  const showsNode = $derived(focus.kind === 'watch' || focus.kind === 'turn' || focus.kind === 'goal');
  const playsFigure = $derived(Boolean(step?.figure) && showsFigure && !isAsking && focus.kind !== 'turn');
  const hasTurn = $derived(focus.kind === 'turn' || Boolean(student.turns.turn?.open));
  /** It would run ahead of a figure that is still playing, and hide a turn. */
  const explanation = $derived(hasTurn || (playsFigure && !hasRested) ? undefined : step?.explanation);
  const offersFreePlay = $derived(
    activity.allowsFreePlay && voting.openQuestion === null && focus.kind !== 'turn' && focus.kind !== 'goal',
  );

  const narration = new Narration();
  const topic = $derived(
    student.foreground === 'poll' ? `poll ${voting.question?.number}` : `${activity.lesson.id} ${slide}`,
  );
  $effect(() => narration.update(spokenSlide({ activity, step, focus, hasRested }), topic));
  onDestroy(() => narration.stop());
</script>

{#snippet heading(label: string, text: string)}
  <hgroup>
    <p class="label text-s"><LessonText text={label} /></p>
    <h2 class={{ long: widthOf(text) > 60 }}><LessonText {text} /></h2>
  </hgroup>
{/snippet}

{#snippet given()}
  {#if step?.given}
    <p class="given text-accent">
      <b>{t('given')}</b>
      <span><LessonText text={step.given} inline /></span>
    </p>
  {/if}
{/snippet}

{#snippet explain()}
  {#if explanation !== undefined}
    {#key slide}
      <div class="explain"><ExplainButton {explanation} /></div>
    {/key}
  {/if}
{/snippet}

{#snippet goalRequests()}
  {#if step?.goal?.buttons}
    <GoalRequests
      buttons={step.goal.buttons}
      {nodeView}
      enabled={student.canOperate}
      onpress={(request) => seat.pendingRequests.press(request)}
    />
  {/if}
{/snippet}

<main
  class={[focus.kind, { node: showsNode, reached: focus.kind === 'goal' && focus.isReached }]}
  {@attach guardTapsOnChange(() => focus.id ?? '')}
>
  <div class="content v-stack contained gap-3 break-anywhere">
    {#if step?.teammates}
      <p class="callout"><LessonText text={teammatesText(step.teammates, team)} /></p>
    {/if}
    {#if focus.kind === 'question'}
      <QuestionCard question={focus.question} {voting} premise={given} hasPicture={Boolean(step?.figure)} />
    {:else if focus.kind === 'exercise'}
      {#await exerciseCard()}
        <p class="caption">{voteText('loading')}</p>
      {:then loaded}
        <loaded.default exercise={focus.exercise} {voting} premise={given} />
      {:catch}
        <!-- The choice alone is a valid answer. -->
        {#if voting.openQuestion !== null}
          <QuestionCard question={voting.openQuestion} {voting} premise={given} />
        {/if}
      {/await}
    {:else if result !== null}
      <ResultCard {result} takesVotes={focus.kind !== 'result' || focus.takesVotes} {markNote} />
    {:else if focus.kind === 'turn'}
      {@render heading(phoneText('yourTurn'), focus.card.prompt ?? t('defaultPrompt'))}
    {:else if focus.kind === 'goal'}
      {@render heading(voteText(focus.isReached ? 'goalVerdict.right' : 'goal'), focus.text)}
      {#if !focus.isReached}
        {@render given()}
        {#if step?.goal}
          <p class="text-s text-soft"><LessonText text={partnersText(step.goal)} /></p>
        {/if}
      {/if}
    {:else if focus.kind === 'watch'}
      {const caption = $derived(captionHeadline(activity.caption ?? t('watch')))}
      <div class="v-stack contained gap-1">
        {@render heading(activity.lesson.title, caption.text)}
        {#if caption.detail}
          <p class="text-s"><LessonText text={caption.detail} /></p>
        {/if}
      </div>
    {:else if activity.section === 'lobby'}
      {@render heading(activity.lesson.title, t('joined'))}
      <p class="caption">{t('lobby')}</p>
      <section class="card" aria-labelledby="seat-title">
        <h3 id="seat-title" class="eyebrow">{t('youAre')}</h3>
        <p class="seat"><LessonText text={activity.role ?? t('node', { node: nodeView.id })} /></p>
        <p class="caption">{t('nodeText', { node: nodeView.id, nodes: nodeView.peers.length + 1 })}</p>
      </section>
    {:else}
      {const { title } = $derived(activity.lesson)}
      {const label = $derived(step?.isReview === true ? t('review') : isSummary ? t('takeaway') : title)}
      {const caption = $derived(captionHeadline(step?.heading ?? activity.caption ?? title))}
      <div class="slide-text v-stack contained gap-1">
        {@render heading(label, caption.text)}
        {#if caption.detail}
          <p><LessonText text={caption.detail} /></p>
        {/if}
        {#if step?.body !== undefined}
          <p><LessonText text={step.body} /></p>
        {/if}
        {@render given()}
        {#if step?.outcome}
          <!-- Its room is kept, so that the figure does not move when it appears. -->
          <p class="text-accent text-strong" style:visibility={hasRested ? null : 'hidden'}>
            <LessonText text={step.outcome} />
          </p>
        {/if}
      </div>
      {#if step?.term}
        <dl class="card v-stack gap-1">
          <dt class="text-l text-accent text-strong"><LessonText text={step.term.name} /></dt>
          <dd><LessonText text={step.term.definition} /></dd>
        </dl>
      {/if}
      {#if isSummary}
        <Button wide href={pathOf({ name: 'revision' })} target="_blank">{t('revision')}</Button>
      {/if}
    {/if}
    {#if showsNode}
      <Notices {seat} {nodeView} code={student.code} isClassOnly />
      <LessonNode {lesson} {activity} {nodeView} isAboveForm={focus.kind === 'goal'} />
    {/if}
    {#if step?.figure && showsFigure && isAsking}
      <!-- The wall shows it too, and above the choices it would push them off the screen. -->
      {#key slide}<StepFigure figure={step.figure} node={nodeView.id} isPremise />{/key}
    {:else if step?.figure && playsFigure}
      {#key slide}
        <StepFigure figure={step.figure} node={nodeView.id} onrest={() => (restedSlide = slide)} />
      {/key}
    {/if}
    <!-- Among a goal's pinned buttons, it would cover the node's copy. -->
    {#if focus.kind === 'goal'}{@render explain()}{/if}
  </div>
  <div class={['actions', { pinned: focus.kind === 'turn' || focus.kind === 'goal' }]}>
    {#if focus.kind === 'watch' && activity.hasTurnAhead}
      <p class="ahead tint-accent text-accent text-s">{t('turnAhead')}</p>
    {/if}
    {#if focus.kind === 'turn'}
      <CardButton card={focus.card} {lesson} />
    {:else if focus.kind === 'goal'}
      <!-- A request from before the goal does not count towards it. -->
      {const operations = $derived(nodeView.operations.filter((one) => isInStep(one, step?.nodeSince ?? 0)))}
      <div>
        <Dock
          {seat}
          nodeView={{ ...nodeView, operations }}
          enabled={student.canOperate}
          buttons={step?.goal?.buttons && goalRequests}
        />
      </div>
    {:else if offersFreePlay}
      <Button size="l" wide onclick={onnode}>{t('freePlay')}</Button>
    {/if}
    {#if focus.kind !== 'goal'}{@render explain()}{/if}
    <div class="links">
      {#if !student.isBeforeFirstRound}
        <button class="text-soft text-strong" type="button" onclick={onnode}>{t('inside')}</button>
      {/if}
      <button class="text-soft text-strong" type="button" onclick={onclass}>
        {activity.score.of > 0 ? t('score', activity.score) : t('predictions')}
      </button>
    </div>
  </div>
</main>

<style>
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
  }
  .reached .label {
    color: var(--ok);
  }
  .content,
  .actions {
    width: 100%;
    max-width: 36rem;
  }
  .content {
    flex: 1;
    align-content: start;
    padding: var(--space-5) var(--space-4) var(--space-3);
  }
  .label {
    color: var(--accent);
    font-weight: 750;
  }
  h2,
  .seat {
    font-size: var(--text-2xl);
    font-weight: 800;
    line-height: 1.15;
  }
  .long {
    font-size: var(--text-xl);
    text-wrap: pretty;
  }
  .node h2,
  .slide-text h2 {
    font-size: var(--text-l);
  }
  .seat {
    margin: var(--space-1) 0;
  }
  .caption {
    color: var(--ink-soft);
    font-size: var(--text-m);
  }
  .ahead {
    padding: var(--space-1) var(--space-3);
    border-radius: var(--radius-pill);
    font-weight: 700;
    text-align: center;
  }
  .actions {
    padding: var(--space-2) var(--space-4) env(safe-area-inset-bottom);
    background: var(--ground);
  }
  .content .explain {
    margin-bottom: var(--space-2);
  }
  .actions .explain:not(:first-child) {
    margin-top: var(--space-2);
  }
  .pinned {
    position: sticky;
    bottom: 0;
    z-index: 20;
  }
  .goal .actions {
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
  }
  .links button {
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    font-size: var(--text-s);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
  @media (max-height: 37rem) {
    .content hgroup h2 {
      font-size: var(--text-m);
    }
  }
  @media (max-height: 42rem) {
    .content {
      gap: var(--space-2);
      padding-top: var(--space-3);
    }
    .node .content {
      padding-block: var(--space-2) 0;
    }
    .content :global(.card) {
      padding: var(--space-2) var(--space-3);
    }
    h2 {
      font-size: var(--text-xl);
    }
    .long {
      font-size: var(--text-l);
    }
    .node .long,
    .goal h2 {
      font-size: var(--text-fit-m);
    }
    .caption,
    .given {
      font-size: var(--text-s);
    }
  }
</style>
