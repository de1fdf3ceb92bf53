<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { progressOf } from '../../../features/slides/content.ts';
  import { fetchQuestions } from '../../../net/questions.ts';
  import { PRODUCT_NAME } from '../../../text/product.ts';
  import { followLessonLanguage } from '../../../ui/language.svelte.ts';
  import type { ClassViewProps } from '../class-view.ts';
  import { lessonResultOf } from '../homework/lesson-result.ts';
  import StorageNotice from '../homework/StorageNotice.svelte';
  import RoomHeader from '../RoomHeader.svelte';
  import { t as soloText } from '../messages.ts';
  import Actions from './Actions.svelte';
  import LessonLanguage from './LessonLanguage.svelte';
  import { nameOf, Playthrough } from './playthrough.svelte.ts';
  import Screen from './Screen.svelte';
  import StepView from './StepView.svelte';
  import { t } from './messages.ts';

  /** A lesson for one person, one screen at a time. */
  const props: ClassViewProps = $props();
  const { keys, homework } = untrack(() => ({ ...props }));

  const play = new Playthrough(keys);
  onDestroy(() => play.close());
  followLessonLanguage(() => play.slide?.lesson ?? null);

  const { slide } = $derived(play);
  const index = $derived(slide?.index);
  const title = $derived(slide?.lesson.title ?? '');
  const isSeated = $derived(play.seats.every(({ seat }) => seat.nodeView !== null));

  $effect(() => {
    if (index !== undefined) void untrack(reportResult);
  });

  async function reportResult(): Promise<void> {
    const shown = slide;
    if (homework === null || shown === null) return;
    homework.onresult(lessonResultOf(shown, await fetchQuestions(keys.code, keys.tokens[0])));
  }

  async function finish(): Promise<void> {
    await reportResult();
    homework?.onleave();
  }
</script>

<svelte:head><title>{title === '' ? PRODUCT_NAME : `${title} · ${PRODUCT_NAME}`}</title></svelte:head>

<div class="player">
  <RoomHeader {title} onresults={homework?.onleave ?? null} onstartover={props.onstartover}>
    {#if isSeated && index !== 0}<b class="seat tint-accent text-s text-accent" dir="auto"
        >{t('youAre', { name: nameOf(play.active) })}</b
      >{/if}
  </RoomHeader>
  <div class="notice">
    {#if slide !== null}
      {@const { step, steps } = progressOf(slide)}
      <div
        class="progress"
        role="img"
        aria-label={t('step', { step, steps })}
        style:width="{(100 * step) / steps}%"
      ></div>
    {/if}
    <StorageNotice
      storage={props.storage}
      warning={homework?.warning() ?? null}
      isHomework={homework !== null}
    />
  </div>
  {#if slide !== null && isSeated}
    <Screen {slide}>
      {#key `${slide.index} ${slide.repeats}`}<StepView {play} {slide}>
          <LessonLanguage
            lesson={slide.lesson}
            languages={slide.isReview ? [] : props.languages}
            isBuiltIn={props.isBuiltIn}
            onchoose={props.onlanguage}
          />
        </StepView>{/key}
      <Actions {play} {slide} onfinish={homework === null ? null : finish} />
    </Screen>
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
