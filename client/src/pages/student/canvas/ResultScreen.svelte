<script lang="ts">
  import { untrack } from 'svelte';
  import CanvasGrid from '../../../diagrams/canvas/CanvasGrid.svelte';
  import { byStatus, coloursOf, statusOf } from '../../../diagrams/canvas/marks.ts';
  import { announce } from '../../../ui/announce.svelte.ts';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import CanvasFrame from './CanvasFrame.svelte';
  import type { PhaseScreenProps } from './screen.ts';
  import StatusList from './StatusList.svelte';
  import { reasonFor, resultHeadline } from './words.ts';

  /** What became of this student's strokes. */
  const { student, view, cells, inside }: PhaseScreenProps = $props();

  const results = $derived(view.results ?? []);
  const group = $derived(student.group ?? '');
  const { text, tone } = $derived(resultHeadline(results));
  // In some systems, the student's node has no copy of their cells.
  const colours = $derived(
    coloursOf(cells.map((held, i) => results.find(({ cell }) => cell === i)?.versions ?? held)),
  );

  $effect(() => {
    const headline = text;
    untrack(() => announce(headline));
  });
</script>

<CanvasFrame heading={text} tone={tone === 'info' ? 'plain' : tone} buttons={inside}>
  {#snippet picture()}
    <CanvasGrid
      size={view.picture.size}
      {colours}
      marks={results.map((stroke) => ({ cell: stroke.cell, kind: statusOf(stroke), group }))}
      hasSpotlight
    />
  {/snippet}
  <StatusList
    rows={byStatus(results).map(({ status, strokes }) => ({
      status,
      count: strokes.length,
      reason: reasonFor(status, strokes),
    }))}
  />
  <FreePlayQuestion {student} />
</CanvasFrame>
