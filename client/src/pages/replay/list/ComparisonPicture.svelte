<script lang="ts">
  import type { ComparisonChapter } from '#shared/story/model.ts';
  import StampGrid from '../../../diagrams/canvas/StampGrid.svelte';
  import { largestCost, policyName } from '../../../features/boards/canvas/comparison/comparison-text.ts';
  import { runMarks } from '../../../features/boards/canvas/comparison/run-marks.ts';

  /** The same strokes on each system, with what they cost. */
  let { chapter }: { readonly chapter: ComparisonChapter } = $props();

  const { picture, runs } = $derived(chapter.comparison);
</script>

<div class="runs" style:--runs={runs.length}>
  {#each runs as run (run.system)}
    {@const { kind, text } = largestCost(run)}
    <div class="run">
      {#if !chapter.isHidden}
        <div class="grid">
          <StampGrid
            size={picture.size}
            label=""
            colours={run.colours}
            marks={runMarks(run)}
            own={[]}
            isFaded={false}
          />
        </div>
      {/if}
      <div>
        <p class="text-strong">{policyName(run.system) ?? run.system}</p>
        <p class={kind === 'kept' ? 'text-ok' : 'text-fail'}>{text}</p>
      </div>
    </div>
  {/each}
</div>

<style>
  .runs {
    display: grid;
    gap: 5cqw;
    font-size: 0.9em;
    line-height: 1.25;
  }
  .run {
    display: flex;
    gap: 4cqw;
    align-items: center;
  }
  .grid {
    flex: 0 0 calc(90cqw / var(--runs));
  }
</style>
