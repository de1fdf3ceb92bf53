<script lang="ts">
  import { onDestroy } from 'svelte';
  import {
    pressClickerKey,
    watchFocusSource,
    type ClickerTarget,
  } from '#client/src/features/slides/clicker-keys.ts';
  import { relayMove, type ClickerMove } from '#client/src/features/slides/clicker.ts';
  import { enterFullScreenOnF5 } from '#client/src/ui/full-screen.ts';
  import { t } from '#client/src/features/wall/messages.ts';

  /** Forwards a clicker's keys to the console, because the wall has the focus once the teacher has clicked it. */
  let { code, hasLesson }: { readonly code: string; readonly hasLesson: boolean } = $props();

  const ROUND_MOVES = ['next', 'back', 'blank', 'overview'] as const;
  const LESSON_MOVES = [...ROUND_MOVES, 'playAgain', 'stepForward', 'stepBack'] as const;
  const HINT_MS = 6000;
  let isHintShown = $state(false);
  let hintTimer: ReturnType<typeof setTimeout> | undefined;
  onDestroy(() => clearTimeout(hintTimer));

  const target: ClickerTarget = $derived(
    Object.fromEntries(
      (hasLesson ? LESSON_MOVES : ROUND_MOVES).map((move) => [move, () => void relay(move)]),
    ),
  );

  watchFocusSource();

  function onkeydown(event: KeyboardEvent): void {
    enterFullScreenOnF5(event);
    pressClickerKey(event, target, false);
  }

  async function relay(move: ClickerMove): Promise<void> {
    isHintShown = !(await relayMove(code, move));
    clearTimeout(hintTimer);
    hintTimer = setTimeout(() => (isHintShown = false), HINT_MS);
  }
</script>

<svelte:window {onkeydown} />

{#if isHintShown}<p role="status">{t('noConsole')}</p>{/if}

<style>
  p {
    position: fixed;
    inset: auto 0 0;
    z-index: 1;
    padding: 1vh 2vw;
    background: var(--ink);
    color: var(--ground);
    font-size: clamp(20px, 2.6vh, 36px);
    text-align: center;
  }
</style>
