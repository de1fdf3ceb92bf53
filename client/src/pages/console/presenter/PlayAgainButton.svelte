<script lang="ts">
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import Button from '../../../ui/Button.svelte';
  import type { LessonControls } from './lesson-controls.svelte.ts';
  import { presenterWords as t } from './words.ts';

  /** Plays the slide's motion again. On a narrow screen it is only an icon. */
  type Props = {
    readonly controls: LessonControls;
    readonly size?: 's' | 'm';
    readonly tone?: 'plain' | 'quiet';
  };
  let { controls, size = 'm', tone = 'plain' }: Props = $props();
</script>

{#if controls.canPlayAgain}
  <Button
    {size}
    {tone}
    title={t.playAgainHint}
    aria-label={t.playAgain}
    aria-keyshortcuts="R"
    onclick={() => controls.playAgain()}
  >
    <span class="face"
      ><RotateCcw size={18} aria-hidden="true" /><span class="label">{t.playAgain}</span></span
    >
  </Button>
{/if}

<style>
  .face {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    white-space: nowrap;
  }
  @media (max-width: 64rem) {
    .label {
      display: none;
    }
  }
</style>
