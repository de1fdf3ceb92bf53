<script lang="ts">
  import Stage from '../../diagrams/stage/Stage.svelte';
  import { clockTime } from '../../text/format.ts';
  import type { Comparison } from './comparison.ts';
  import { judgeWords as words } from './words.ts';

  /** The original run and the changed one, at the moment that shows their difference. */
  let { comparison }: { readonly comparison: Comparison } = $props();
</script>

<div class="both v-stack gap-3">
  {#each comparison.pictures as { title, scene }, i (i)}
    <figure>
      <figcaption>
        <b>{i === 0 ? words.originalRun(title) : words.changedRun(title)}</b>
        <span class="tabular">{clockTime(comparison.at)}</span>
      </figcaption>
      {#key scene}<div><Stage {scene} isLive /></div>{/key}
    </figure>
  {/each}
</div>

<style>
  .both {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    min-height: 0;
  }
  figure {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  figcaption {
    display: flex;
    justify-content: space-between;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
  }
</style>
