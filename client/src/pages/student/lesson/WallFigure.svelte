<script lang="ts">
  import type { PhoneFigure } from '#shared/teaching/slide.ts';
  import Canvas from '../../../features/frame/Canvas.svelte';
  import CompareTable from '../../../features/slides/CompareTable.svelte';
  import { columnsOf } from '../../../features/slides/comparison.ts';
  import ExerciseWall from '../../../features/slides/exercises/ExerciseWall.svelte';
  import Fitted from '../../../features/frame/Fitted.svelte';
  import Picture from '../../../features/slides/Picture.svelte';
  import { markNode } from './mark-node.ts';

  /** The slide's picture, drawn by the wall's own components. `onrest` is called once its motion has ended. */
  type Props = {
    readonly figure: PhoneFigure;
    readonly node: string;
    /** It fills its parent, at the size of the text there. */
    readonly isPremise: boolean;
    readonly onrest: () => void;
  };
  const { figure, node, isPremise, onrest }: Props = $props();

  $effect(() => {
    if (figure.kind !== 'scene') onrest();
  });
</script>

{#if isPremise && figure.kind === 'scene'}
  <Picture scene={figure.hasOwnNode ? markNode(figure.scene, node) : figure.scene} />
{:else if figure.kind === 'scene' && figure.scene.timeline !== undefined}
  <div class="growing"><Picture scene={figure.scene} onmotion={(isMoving) => isMoving || onrest()} /></div>
{:else}
  <div class="figure">
    <Canvas>
      {#if figure.kind === 'scene'}
        <Picture scene={figure.scene} onmotion={(isMoving) => isMoving || onrest()} />
      {:else if figure.kind === 'reveal'}
        <ExerciseWall display={figure.display} />
      {:else}
        <div class="table">
          <Fitted maxHeight="28rem"
            ><CompareTable columns={columnsOf(figure.checks)} runs={figure.runs} /></Fitted
          >
        </div>
      {/if}
    </Canvas>
  </div>
{/if}

<style>
  .table {
    align-self: start;
  }
  .growing {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 16rem;
    margin-inline: calc(-1 * var(--space-2));
    font-size: var(--text-s);
  }
  .figure {
    height: 29rem;
    margin-inline: calc(-1 * var(--space-2));
    overflow: hidden;
    border-radius: var(--radius-m);
    overflow-wrap: normal;
  }
</style>
