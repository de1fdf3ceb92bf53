<script lang="ts">
  import type { Snippet } from 'svelte';
  import { hasText, type StoryStep } from '#client/src/features/story/step.ts';
  import StepFigure from '#client/src/features/story/StepFigure.svelte';
  import StepText from '#client/src/features/story/StepText.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { PlayerChapter } from '../playback/chapters.ts';

  /** A step in a window that is too small for the wall. It scrolls instead of shrinking. */
  type Props = {
    readonly chapter: PlayerChapter;
    readonly step: StoryStep;
    /** Its motion has just been seen in the recording. */
    readonly isStill: boolean;
    /** Buttons and links under the text. */
    readonly children?: Snippet | undefined;
  };
  const { chapter, step, isStill, children }: Props = $props();

  const { label, heading, tone, term, textScope, figure } = $derived(step);

  // In a low window, the whole page scrolls.
  $effect(() => scrollTo(0, 0));
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class={['page', figure?.kind]} tabindex="0" data-reflows>
  <hgroup>
    <p class="text-accent text-s text-strong">
      <LessonText text={chapter.title} scope={chapter.textScope} inline />
      {#if label !== undefined}
        · <span><LessonText text={label} inline /></span>
      {/if}
    </p>
    <h2><LessonText text={heading} scope={textScope} /></h2>
    {#if term}
      <p class={['text-strong', tone === 'fail' ? 'text-fail' : 'text-accent']}>
        <LessonText text={term} scope={textScope} />
      </p>
    {/if}
  </hgroup>
  {#if figure !== undefined}
    <div><StepFigure {figure} {isStill} isWide={false} /></div>
  {/if}
  {#if hasText(step) || children !== undefined}
    <div class="text"><StepText {step} />{@render children?.()}</div>
  {/if}
</div>

<style>
  .page,
  .text {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    align-content: start;
  }
  .page {
    --picture-size: clamp(13rem, 40dvh, 22rem);
    --scene-min-height: clamp(18rem, 48dvh, 105cqw);
    --scene-text: 1em;
    padding: 0.6em max(0.6em, 2.5%) 1em;
    overflow-y: auto;
    outline-offset: -3px;
    font-size: 1rem;
    line-height: 1.25;
    /* Text that goes on below fades out instead of being sliced. */
    mask-image: linear-gradient(to top, transparent, black 1em);
  }
  h2 {
    font-size: var(--text-l);
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
  @media (min-width: 35rem) and (orientation: landscape) {
    .page:is(.result, .merge, .votes):has(.text) {
      grid-template-columns: repeat(2, minmax(0, 1fr));
      column-gap: 1em;
    }
    hgroup {
      grid-column: 1 / -1;
    }
  }
</style>
