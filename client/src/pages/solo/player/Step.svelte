<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t as slideText } from '../../../features/slides/messages.ts';
  import Paragraphs from '../../../features/explanation/Paragraphs.svelte';
  import LessonText from '../../../ui/LessonText.svelte';
  import { narrate } from '../../../ui/narration.ts';
  import Folds from './Folds.svelte';
  import { getStep } from './step-context.ts';
  import GoalForm from './steps/GoalForm.svelte';
  import OtherOptions from './steps/OtherOptions.svelte';
  import { trackUnreadText } from './unread-text.ts';

  /**
   * The frame of a step: its heading, its picture and its text, with the slide's explanation. They are stacked on an upright
   * phone, where the step scrolls. On a wide screen, the text has a column of its own beside the picture.
   */
  type Props = {
    readonly lead: Snippet;
    readonly picture?: Snippet | undefined;
    /** What the picture shows, before the explanation. */
    readonly outcome?: Snippet | undefined;
    /** What follows the explanation. */
    readonly closing?: Snippet | undefined;
    /** The fact that a question needs. */
    readonly given?: string | null;
    /** How the player answers. It follows the explanation, which sets the scene. */
    readonly form?: Snippet | undefined;
    /** The text would give the end away while the slide or its picture is still running. */
    readonly isRunning?: boolean;
    readonly isMoving?: boolean;
  };
  const {
    lead,
    picture,
    outcome,
    closing,
    given = null,
    form,
    isRunning = false,
    isMoving = false,
  }: Props = $props();

  const { play, slide, reading } = $derived.by(getStep());
  const { content, fork } = $derived(slide);
  const { explanation, earlierTerms } = $derived(play);
  const goal = $derived(
    !slide.isReview && (content.kind === 'scene' || content.kind === 'question') ? content.goal : null,
  );
  const isHeldBack = $derived(isMoving && !slide.isReview && !reading.isReleased);
  const showsText = $derived(goal !== null || !(isRunning || isHeldBack));
  const hasText = $derived(explanation !== null || (outcome ?? closing ?? form ?? given ?? goal) !== null);

  $effect(() => {
    reading.isHeldBack = hasText && !showsText;
  });
  // Text that has been on screen stays, even if the picture plays again because the phone was rotated.
  $effect(() => {
    if (isRunning || isMoving) return;
    const shown = reading;
    const frame = requestAnimationFrame(() => (shown.isReleased = true));
    return () => cancelAnimationFrame(frame);
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class={['step', { pictured: picture, explained: explanation, asking: form }]} tabindex="0" data-scrolls>
  <div data-area="lead" {@attach narrate}>{@render lead()}</div>
  {#if picture !== undefined}<div data-area="picture">{@render picture()}</div>{/if}
  <div data-area="text">
    <div class="required" {@attach trackUnreadText(reading)}>
      {#if showsText}
        {#if outcome !== undefined}<div class="part" {@attach narrate}>{@render outcome()}</div>{/if}
        {#if explanation !== null && explanation.paragraphs.length > 0}
          <Paragraphs paragraphs={explanation.paragraphs} knownTerms={earlierTerms} isNarrated />
        {/if}
        {#if closing !== undefined}<div class="part" {@attach narrate}>{@render closing()}</div>{/if}
        {#if given !== null}
          <div {@attach narrate}>
            <p class="callout tint-accent">
              <b>{slideText('given')}</b> <span><LessonText text={given} inline /></span>
            </p>
          </div>
        {/if}
        {@render form?.()}
        {#if goal !== null}<GoalForm {play} {goal} />{/if}
        {#if fork?.at === 'end'}<OtherOptions {play} {fork} />{/if}
      {/if}
    </div>
    {#if showsText && (goal !== null || !play.isRunning)}<Folds {explanation} {earlierTerms} />{/if}
  </div>
</div>

<style>
  .step {
    display: flex;
    flex-direction: column;
    gap: var(--gap);
    padding: 0 var(--side) var(--gap);
    overflow: hidden auto;
    outline-offset: -3px;
  }
  [data-area] {
    flex: none;
    min-width: 0;
  }
  [data-area='lead'],
  .required,
  .part {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap);
  }
  [data-area='lead'] {
    gap: var(--space-2);
    padding-top: var(--gap);
  }
  [data-area='picture'],
  [data-area='text'] {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  .step:not(.explained) [data-area='picture']:has(:global(.scene)) {
    flex-grow: 1;
  }
  @media (prefers-reduced-motion: no-preference) {
    .step,
    [data-area='text'] {
      scroll-behavior: smooth;
    }
  }
  /* The question stays in view while the player scrolls to its choices. */
  @media (orientation: portrait) and (min-height: 38rem) {
    .asking.explained [data-area='lead'] {
      position: sticky;
      top: 0;
      z-index: 10;
      margin: 0 calc(-1 * var(--gutter)) calc(-1 * var(--space-2));
      padding: var(--gap) var(--gutter) var(--space-2);
      background: var(--ground);
    }
  }
  @media (orientation: landscape) and (min-width: 34rem) and (min-height: 26rem) {
    .pictured {
      display: grid;
      grid-template:
        'lead lead' auto
        'picture text' minmax(12rem, 1fr) / minmax(0, 1fr) var(--text-column);
      column-gap: var(--gutter);
      padding: 0 var(--wide-side);
    }
    .pictured [data-area='lead'] {
      --picture-column: calc(100% - var(--text-column) - var(--gutter));
      grid-area: lead;
    }
    .pictured [data-area='picture'],
    .pictured [data-area='text'] {
      /* Leaves room for focus rings, which a scrolling box would cut off. */
      margin: calc(-1 * var(--space-2));
      padding: var(--space-2);
      overflow: hidden auto;
    }
    .pictured [data-area='picture'] {
      --picture-text: clamp(0.875rem, min(1.5vw, 2.7vh), 1.75rem);
      --picture-least: 11rem;
      grid-area: picture;
    }
    .pictured [data-area='text'] {
      grid-area: text;
    }
    /* A turn covers the foot of this column. */
    .pictured:has(+ :global(.turn)) [data-area='text'] {
      padding-bottom: 12rem;
    }
  }
</style>
