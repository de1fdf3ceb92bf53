<script lang="ts">
  import { untrack } from 'svelte';
  import { cellsIn } from '../../../../../shared/canvas/picture.ts';
  import type { PaintingView } from '../../../../../shared/wire/painting.ts';
  import Button from '../../../ui/Button.svelte';
  import { vibrate } from '../attention.ts';
  import { lessonWords } from '../lesson/words.ts';
  import Notices from '../Notices.svelte';
  import type { OwnNodeView } from '../own-node-view.ts';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import type { StudentState } from '../student-state.svelte.ts';
  import MergeCell from './MergeCell.svelte';
  import OwnResults from './OwnResults.svelte';
  import PaintPad from './PaintPad.svelte';

  /** The shared canvas on a phone. It draws its own node's copy, and learns the rest only at the reveal. */
  type Props = {
    readonly student: StudentState;
    readonly nodeView: OwnNodeView;
    readonly view: PaintingView;
    readonly onnode: () => void;
  };
  const { student, nodeView, view, onnode }: Props = $props();

  const { phase, picture, results, merge, isHidden } = $derived(view);
  const lookingAt = $derived(student.pastView.shown?.at ?? null);
  const cells = $derived(cellsIn([nodeView.view], picture));
  const isVoting = $derived(student.foreground === 'poll');

  $effect(() => {
    if (['warm-up', 'paint', 'reveal', 'merge'].includes(phase)) untrack(vibrate);
  });
</script>

{#snippet inside()}<Button tone="quiet" onclick={onnode}>{lessonWords.inside}</Button>{/snippet}

<main class:concealed={isHidden}>
  <Notices seat={student.seat} {nodeView} code={student.code} ended={student.ended} {lookingAt} showsPace />
  {#if isVoting}
    <FreePlayQuestion {student} />
  {:else if merge !== null && !student.ended}
    {#key `${merge.cell} ${merge.isRepeat}`}<MergeCell
        painting={student.painting}
        {view}
        task={merge}
        {cells}
      />{/key}
  {:else if results !== null && lookingAt === null}
    <OwnResults {results} {cells} size={picture.size} group={student.group ?? ''} />
    <FreePlayQuestion {student} />
    {@render inside()}
  {:else if !student.ended}
    {#key picture.number}<PaintPad {student} {nodeView} {view} {cells} {inside} />{/key}
  {/if}
</main>

<style>
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-2);
    width: 100%;
    max-width: 32rem;
    margin: 0 auto;
    padding: var(--space-2) var(--space-3) env(safe-area-inset-bottom);
  }
  main > :global(h2) {
    font-size: clamp(1.25rem, 6.4vw, 1.75rem);
    font-weight: 800;
    line-height: 1.15;
  }
  .concealed :global([data-cell]) {
    display: none;
  }
</style>
