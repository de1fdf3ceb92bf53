<script lang="ts">
  import { untrack } from 'svelte';
  import type { Cells } from '../../../../../shared/canvas/picture.ts';
  import type { OwnStroke } from '../../../../../shared/wire/painting.ts';
  import CanvasGrid from '../../../diagrams/canvas/CanvasGrid.svelte';
  import { byStatus, coloursOf, statusOf } from '../../../diagrams/canvas/marks.ts';
  import { announce } from '../../../ui/announce.svelte.ts';
  import StatusList from './StatusList.svelte';
  import { reasonFor, resultHeadline } from './words.ts';

  /** What became of this student's strokes. */
  type Props = {
    readonly results: readonly OwnStroke[];
    readonly cells: Cells;
    readonly size: number;
    readonly group: string;
  };
  const { results, cells, size, group }: Props = $props();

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

<h2 class={tone}>{text}</h2>
<div>
  <CanvasGrid
    {size}
    {colours}
    marks={results.map((stroke) => ({ cell: stroke.cell, kind: statusOf(stroke), group }))}
    hasSpotlight
  />
</div>
<StatusList
  rows={byStatus(results).map(({ status, strokes }) => ({
    status,
    count: strokes.length,
    reason: reasonFor(status, strokes),
  }))}
/>

<style>
  h2 {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--pending);
    color: var(--on-ink);
  }
  .ok {
    background: var(--ok);
  }
  .fail {
    background: var(--fail);
  }
  div {
    width: clamp(11rem, 100vh - 23rem, 100%);
    margin: var(--space-1) auto;
  }
</style>
