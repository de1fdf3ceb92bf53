<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { LessonCard } from './focus.ts';
  import type { LessonActivity } from './lesson-activity.svelte.ts';
  import { t } from '../messages.ts';

  /** The one button of a student whose turn it is. */
  type Props = {
    readonly card: LessonCard;
    readonly lesson: LessonActivity;
    readonly showsPrompt?: boolean;
    /** Called after the tap. */
    readonly onplay?: () => void;
  };
  let { card, lesson, showsPrompt = false, onplay }: Props = $props();

  function play(): void {
    lesson.playCard();
    onplay?.();
  }
</script>

<section class="break-anywhere" aria-label={t('yourTurn')}>
  {#if showsPrompt}
    <p class="prompt">
      <b>{t('yourTurn')}.</b>
      <span><LessonText text={card.prompt ?? ''} inline /></span>
    </p>
  {/if}
  <p class="progress text-s text-strong" role="status">
    {#if lesson.progress !== null}{t(lesson.progress === 'retrying' ? 'tapRetrying' : 'tapSending')}{/if}
  </p>
  <button type="button" disabled={lesson.progress !== null} onclick={play}>
    <LessonText text={card.button} inline />
  </button>
</section>

<style>
  .prompt {
    margin-bottom: var(--space-2);
    font-size: var(--text-s);
    line-height: 1.3;
  }
  .progress {
    line-height: 1.6;
    text-align: center;
  }
  button {
    width: 100%;
    min-height: 4.5rem;
    padding: var(--space-2) var(--space-4);
    border: 2px solid transparent;
    border-radius: var(--radius-l);
    background: var(--accent);
    color: var(--on-ink);
    font-size: var(--text-xl);
    font-weight: 750;
    line-height: 1.15;
  }
  button:active:enabled {
    transform: translateY(1px);
  }
  button:disabled {
    border-color: var(--line-strong);
    background: var(--surface);
    color: var(--ink-soft);
    cursor: default;
  }
  @media (max-height: 42rem) {
    button {
      min-height: 3.5rem;
      font-size: var(--text-l);
    }
  }
</style>
