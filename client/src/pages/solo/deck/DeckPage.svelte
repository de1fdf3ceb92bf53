<script lang="ts">
  import { onMount } from 'svelte';
  import { BotPlayer } from '../../../features/lesson-picker/bot-player.svelte.ts';
  import { CATALOGUE } from '../../../features/lesson-picker/catalogue.ts';
  import { deckLink, type LessonSource } from '../../../features/lesson-picker/links.ts';
  import Button from '../../../ui/Button.svelte';
  import Problem from '../Problem.svelte';
  import SingleSlide from './SingleSlide.svelte';
  import SlideList from './SlideList.svelte';
  import { deckWords as t } from './words.ts';

  /** Has bots play a lesson, and shows one of its slides, or with null all of them. It stores nothing. */
  const { lesson, slideId }: { readonly lesson: LessonSource; readonly slideId: string | null } = $props();

  const bots = new BotPlayer();
  const file = $derived(
    typeof lesson === 'string' ? CATALOGUE.find(({ id }) => id === lesson)?.file : lesson,
  );
  const problem = $derived(bots.result?.problem ?? null);
  const deck = $derived(bots.result?.played?.deck ?? null);
  const slide = $derived(deck?.slides.find(({ id }) => id === slideId));

  onMount(() => {
    if (file !== undefined) bots.play(JSON.stringify(file));
    return () => bots.stop();
  });
  // A page may embed many slides, and each has a worker.
  $effect(() => {
    if (bots.result !== null) bots.stop();
  });
</script>

{#if typeof lesson === 'string' && file === undefined}
  <Problem title={t.failed} text={t.noLesson(lesson)} />
{:else if problem !== null}
  <Problem
    title={t.failed}
    text={problem.place === '' ? problem.text : `${problem.place}: ${problem.text}`}
  />
{:else if deck === null}
  <p role="status">{t.loading}</p>
{:else if slideId === null}
  <SlideList {deck} {lesson} />
{:else if slide === undefined}
  <Problem title={t.noSlide} text={t.noSlideText(deck.title)}>
    <Button href={deckLink(lesson)} target="_blank" tone="primary" wide>{t.allSlides}</Button>
  </Problem>
{:else}
  <SingleSlide {slide} title={deck.title} />
{/if}

<style>
  p {
    padding: var(--space-6);
    color: var(--ink-soft);
    text-align: center;
  }
</style>
