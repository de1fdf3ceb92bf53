<script lang="ts">
  import { onDestroy } from 'svelte';
  import { clickerMoveOf, relayMove } from '../../features/slides/clicker.ts';
  import { enterFullScreenOnF5 } from '../../ui/full-screen.ts';
  import { t } from '../../features/wall/messages.ts';

  /** Forwards a clicker's keys to the console, because the wall has the focus once the teacher has clicked it. */
  let { code, hasLesson }: { readonly code: string; readonly hasLesson: boolean } = $props();

  const HINT_MS = 6000;
  let isHintShown = $state(false);
  let hintTimer: ReturnType<typeof setTimeout> | undefined;
  onDestroy(() => clearTimeout(hintTimer));

  async function onkeydown(event: KeyboardEvent): Promise<void> {
    enterFullScreenOnF5(event);
    const move = clickerMoveOf(event);
    if (move === undefined || !hasLesson || event.repeat) return;
    isHintShown = !(await relayMove(code, move));
    clearTimeout(hintTimer);
    hintTimer = setTimeout(() => (isHintShown = false), HINT_MS);
  }
</script>

<svelte:window onkeydown={(event) => void onkeydown(event)} />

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
