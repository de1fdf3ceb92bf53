<script lang="ts">
  import type { Snippet } from 'svelte';
  import { sacrificeOf, type SystemRun } from '../../../../shared/canvas/comparison.ts';
  import type { CanvasView } from '../../../../shared/wire/canvas.ts';
  import CanvasGrid from '../../diagrams/canvas/CanvasGrid.svelte';
  import MarkIcon from '../../diagrams/canvas/MarkIcon.svelte';
  import type { Mark } from '../../diagrams/canvas/marks.ts';
  import Canvas from '../slides/Canvas.svelte';
  import { canvasWords as words, controlText, costOf, showsTheorem } from './words.ts';

  /** The class's own strokes and faults on three systems, side by side. */
  type Props = {
    readonly comparison: CanvasView['comparison'];
    readonly isHidden?: boolean;
    readonly corner?: Snippet;
  };
  const { comparison, isHidden = false, corner }: Props = $props();

  function marksOf({ colours, lostCells, errorCells }: SystemRun): Mark[] {
    return [
      ...errorCells.flatMap(({ cell, group }): Mark[] =>
        colours[cell]?.length === 0 ? [{ cell, group, kind: 'error' }] : [],
      ),
      ...lostCells.map((stroke): Mark => ({ ...stroke, kind: 'lost' })),
      ...colours.flatMap(({ length }, cell): Mark[] => (length > 1 ? [{ cell, kind: 'conflicting' }] : [])),
    ];
  }
</script>

<Canvas>
  {#if comparison === null || comparison === 'failed'}
    <h2 class="waiting">{comparison === null ? words.replaying : words.failed}</h2>
  {:else}
    <div class="board">
      <div class="top">
        <div>
          <p class="title">{words.title(comparison.strokes)}</p>
          <h2>{showsTheorem(comparison) ? words.theorem : words.inconclusive}</h2>
        </div>
        {@render corner?.()}
      </div>
      <ul>
        {#each comparison.runs as run (run.system)}
          {@const { kind, text } = costOf(run.costs)}
          <li>
            <h3>{words.policy(run.system)}</h3>
            <div class="room">
              {#if !isHidden}
                <div class="picture">
                  <CanvasGrid size={comparison.picture.size} colours={run.colours} marks={marksOf(run)} />
                </div>
              {/if}
            </div>
            <p class={['cost', kind]}><MarkIcon {kind} /> {text}</p>
            <p class="sacrifice">{words.sacrifice[sacrificeOf(run) ?? 'none']}</p>
          </li>
        {/each}
      </ul>
      <p class="control">{controlText(comparison)}</p>
    </div>
  {/if}
</Canvas>

<style>
  .waiting {
    place-self: center;
  }
  .board {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.6em;
    padding-top: 0.3em;
  }
  .top {
    display: flex;
    gap: 1em;
    align-items: center;
    justify-content: space-between;
  }
  .title {
    font-size: 1.25em;
    font-weight: 650;
  }
  h2 {
    color: var(--accent);
    font-size: 1.55em;
    font-weight: 850;
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.7em;
    margin: 0;
    padding: 0;
  }
  li {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto auto;
    gap: 0.35em;
    padding: 0.5em;
    border-radius: 0.7em;
    background: var(--surface);
    text-align: center;
  }
  h3,
  .sacrifice {
    font-size: 1.3em;
    font-weight: 800;
  }
  .room {
    display: grid;
    place-items: center;
    container-type: size;
  }
  .picture {
    width: 97cqmin;
  }
  .cost {
    color: var(--fail);
    font-size: 1.08em;
    font-weight: 750;
  }
  .kept {
    color: var(--ok);
  }
  .control {
    color: var(--ink-soft);
    font-weight: 600;
    text-align: center;
  }
</style>
