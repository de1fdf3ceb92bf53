<script lang="ts">
  import { untrack } from 'svelte';
  import { cellsIn } from '../../../../../shared/canvas/picture.ts';
  import Button from '../../../ui/Button.svelte';
  import { vibrate } from '../attention.ts';
  import { lessonWords } from '../lesson/words.ts';
  import Notices from '../Notices.svelte';
  import type { ScreenProps } from '../modes/mode.ts';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import { PHASE_SCREENS } from './phase-screens.ts';

  /** The shared canvas on a phone. It draws its own node's copy, and learns the rest only at the reveal. */
  const { student, nodeView, onnode }: ScreenProps = $props();

  const { view } = $derived(student.painting);
  const phase = $derived(view?.phase ?? 'lobby');
  const lookingAt = $derived(student.pastView.shown?.at ?? null);
  const Screen = $derived(PHASE_SCREENS[lookingAt === null ? phase : 'paint']);

  $effect(() => {
    if (['warm-up', 'paint', 'reveal', 'merge'].includes(phase)) untrack(vibrate);
  });
</script>

{#snippet inside()}<Button tone="quiet" onclick={onnode}>{lessonWords.inside}</Button>{/snippet}

<main class:concealed={view?.isHidden}>
  <Notices seat={student.seat} {nodeView} code={student.code} ended={student.ended} {lookingAt} showsPace />
  {#if student.foreground === 'poll'}
    <FreePlayQuestion {student} />
  {:else if view !== null && (!student.ended || view.results !== null)}
    {#key view.picture.number}
      <Screen {student} {nodeView} {view} cells={cellsIn([nodeView.view], view.picture)} {inside} />
    {/key}
  {/if}
</main>

<style>
  main {
    --gap: min(0.5rem, 8px);
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-2);
    width: 100%;
    max-width: 32rem;
    margin: 0 auto;
    padding: var(--gap) 12px max(var(--gap), env(safe-area-inset-bottom));
  }
  @media (min-aspect-ratio: 5/4) {
    main {
      max-width: 64rem;
    }
  }
  .concealed :global([data-cell]) {
    display: none;
  }
</style>
