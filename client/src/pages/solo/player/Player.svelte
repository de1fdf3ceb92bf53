<script lang="ts" module>
  export { preloadLesson } from './preload-lesson.ts';
</script>

<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import { pathAround } from '#client/src/features/browser-data/learning-path.ts';
  import { progressOf } from '#client/src/features/slides/content.ts';
  import { fetchQuestions } from '#client/src/net/questions.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { announcements } from '#client/src/ui/announce.svelte.ts';
  import { followLessonLanguage } from '#client/src/ui/language.svelte.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { isScormPackage } from '#client/src/ui/site.ts';
  import { backControlOf, type ClassViewProps } from '../class-view.ts';
  import { lessonResultOf } from '../homework/lesson-result.ts';
  import StorageNotice from '../homework/StorageNotice.svelte';
  import { recordedQuestionsOf, recordPlay, recordTask, withUnmarkedKeys } from '../learning/record-play.ts';
  import { partLabel } from '../part-label.ts';
  import RoomHeader from '../RoomHeader.svelte';
  import { t as soloText } from '../messages.ts';
  import Actions from './Actions.svelte';
  import { coursePlaceOf } from './course-place.ts';
  import { exerciseAttemptOf } from './exercise-attempt.ts';
  import LessonLanguage from './LessonLanguage.svelte';
  import { nameOf, Playthrough } from './playthrough.svelte.ts';
  import { Reading } from './reading.svelte.ts';
  import StepView from './StepView.svelte';
  import { t } from './messages.ts';

  /** A lesson for one person, one screen at a time. */
  const props: ClassViewProps = $props();
  const { keys, homework, learning } = untrack(() => ({ ...props }));

  const play = new Playthrough(keys);
  onDestroy(() => {
    play.close();
    // A screen reader would otherwise find the last step on the page that follows.
    announcements.say('', 'narration');
    announcements.say('', 'polite');
  });
  followLessonLanguage(() => play.slide?.lesson ?? null);

  const { slide } = $derived(play);
  const index = $derived(slide?.index);
  const title = $derived(slide?.lesson.title ?? '');
  const isSeated = $derived(play.seats.every(({ seat }) => seat.nodeView !== null));

  const progress = $derived(slide && progressOf(slide));
  const builtInId = $derived(props.isBuiltIn ? slide?.lesson.id : undefined);
  const place = $derived(
    builtInId === undefined ? null : coursePlaceOf(builtInId, homework && { ...homework, onopen: openPart }),
  );
  const isNarrow = new MediaQuery('(max-width: 40rem)');
  /** On a phone, the step's number stands under the title, which needs the whole line. */
  const detail = $derived.by(() => {
    const part = partLabel(builtInId ?? null, homework?.parts ?? pathAround(builtInId ?? null));
    if (!isNarrow.current || progress === null) return part;
    return part === undefined ? t('step', progress) : `${part} · ${t('step', progress)}`;
  });
  const reading = $derived.by(() => {
    void index;
    return new Reading();
  });
  let main = $state<HTMLElement>();

  /** The student's seat may learn of a reveal after the slide has changed. */
  const revealedQuestion = $derived(play.revealedExercise?.question);
  /** A question can be graded in the middle of a slide, and the student may close the tab there. */
  const questionState = $derived(play.voter.voting.question?.is);
  $effect(() => {
    void [revealedQuestion, questionState];
    if (index !== undefined) void untrack(reportResult);
  });
  $effect(() => {
    if (slide?.index === 0 && !slide.isReview) props.oncover(slide.lesson.language ?? SOURCE_LANGUAGE);
  });
  $effect(() => {
    const interlude = play.voter.seat.part?.interlude;
    if (interlude?.kind === 'stopped') props.onstop(interlude.part);
  });
  // A course site's frame may reach below the window, and take the main button with it.
  $effect(() => {
    if (isScormPackage) main?.querySelector('[data-area="actions"]')?.scrollIntoView({ block: 'nearest' });
  });

  async function reportResult(): Promise<void> {
    const shown = slide;
    if (shown === null) return;
    const [id, exercise] = [builtInId, play.revealedExercise];
    const questions = await fetchQuestions(keys.code, keys.tokens[0]);
    const result = lessonResultOf(shown, questions, exercise);
    homework?.onresult(result);
    if (id === undefined) return;
    recordPlay(
      id,
      result.isFinished,
      recordedQuestionsOf(withUnmarkedKeys(questions, play.unmarkedQuestions)),
      homework,
    );
    recordTask(exerciseAttemptOf(exercise?.display ?? null));
  }

  function openPart(id: string): void {
    void reportResult().then(() => homework?.onopen(id));
  }

  async function finish(): Promise<void> {
    await reportResult();
    homework?.onleave();
    learning?.onfinish({ code: keys.code, token: keys.tokens[0] ?? '' });
  }
</script>

<svelte:head>
  <title>{title === '' ? PRODUCT_NAME : `${title} · ${PRODUCT_NAME}`}</title>
</svelte:head>

<div class={['player', { cover: index === 0 }]}>
  <RoomHeader
    {title}
    {detail}
    back={backControlOf(props, () => void finish())}
    isCompact={index !== 0}
    onresults={homework && finish}
    onstartover={props.onstartover}
  >
    {#if isSeated && progress !== null && index !== 0 && !isNarrow.current}
      <b class="seat tint-accent text-s text-accent">
        <LessonText text={t('youAre', { name: nameOf(play.active) })} inline />
      </b>
      <span class="count tabular text-s text-soft" aria-hidden="true">{t('shortStep', progress)}</span>
    {/if}
  </RoomHeader>
  <div class="notice">
    {#if progress !== null}
      <div
        class="progress"
        role="img"
        aria-label={t('step', progress)}
        style:width="{(100 * progress.step) / progress.steps}%"
      ></div>
    {/if}
    <StorageNotice
      storage={props.storage}
      warning={homework?.warning() ?? null}
      isHomework={homework !== null}
    />
  </div>
  {#if slide !== null && isSeated}
    <main bind:this={main} data-slide={slide.index} data-kind={slide.content.kind}>
      {#key `${slide.index} ${slide.repeats}`}<StepView {play} {slide} {reading} {place} />{/key}
      <Actions {play} {slide} {reading} nextPart={place?.next ?? null} onfinish={finish}>
        {#if !slide.isReview && props.languages.length > 1}
          <LessonLanguage lesson={slide.lesson} languages={props.languages} onchoose={props.onlanguage} />
        {/if}
      </Actions>
    </main>
  {:else}
    <p class="starting" role="status">{soloText('starting')}</p>
  {/if}
</div>

<style>
  .player {
    display: grid;
    grid-template: 'header' auto 'notice' auto 'main' minmax(0, 1fr) / minmax(0, 1fr);
    height: 100vh;
    height: 100dvh;
    overflow: hidden;
    background: var(--ground);
  }
  main {
    --gutter: var(--space-3);
    --gap: var(--space-3);
    --headline: 1.2em;
    --unit: 1em;
    /* From the window's edge to a step with one column, and to one with two. */
    --side: max(var(--gutter), (100vw - 44rem) / 2);
    --wide-side: max(var(--gutter), (100vw - 100rem) / 2);
    --text-column: clamp(17rem, 34vw, 32rem);
    /* What a picture takes of a low, wide window. */
    --low-picture-column: clamp(19rem, 50vw, 26rem);
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    font-size: 1rem;
    line-height: 1.3;
    overflow-wrap: break-word;
  }
  @media (max-width: 22rem) {
    main {
      --gutter: var(--space-2);
      font-size: var(--text-s);
    }
  }
  @media (min-width: 36rem) and (min-height: 36rem) {
    main {
      --gutter: clamp(var(--space-5), 3vw, 2.5rem);
      --gap: var(--space-4);
      --headline: 1.6em;
      font-size: clamp(1rem, 0.6rem + 0.65vw, var(--text-l));
    }
  }
  /* The cover has the title in large type, so the header shows where its arrow leads instead. */
  .cover > :global(header .name) {
    opacity: 0;
  }
  .cover > :global(header > .back) {
    padding-inline: var(--space-3);
  }
  .cover > :global(header > .back > span) {
    position: static;
    width: auto;
    height: auto;
    clip-path: none;
  }
  .count {
    padding-inline: var(--space-1);
    font-weight: 600;
    white-space: nowrap;
  }
  .seat {
    flex: none;
    max-width: 35vw;
    padding: 0.1em 0.6em;
    overflow: hidden;
    border-radius: var(--radius-pill);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .progress {
    height: 3px;
    background: var(--accent);
    transition: width var(--gentle);
  }
  .starting {
    padding: var(--space-8) var(--space-4);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
