<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Scene } from '#shared/scene/model.ts';
  import { withOwnNode } from '../../../../diagrams/stage/own-node.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import LessonText from '../../../../ui/LessonText.svelte';
  import PictureBox from './PictureBox.svelte';
  import SymbolKey from './SymbolKey.svelte';

  /** A step's picture, under the name of its run. It has the height that it needs, whatever text follows. */
  type Props = {
    readonly scene: Scene | null;
    /** The player's node, if they have one in this run. */
    readonly own?: string | undefined;
    readonly run?: string | null;
    /** Stands opposite the run's name. */
    readonly tool?: Snippet | undefined;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { scene: given, own, run = null, tool, onmotion }: Props = $props();

  const scene = $derived(given && withOwnNode(given, own));
</script>

{#if run !== null || tool !== undefined}
  <div class="bar h-stack">
    {#if run !== null}<b class="text-soft"><LessonText text={run} inline /></b>{/if}
    {@render tool?.()}
  </div>
{/if}
<PictureBox>
  <Picture {scene} onmotion={(isMoving) => onmotion?.(isMoving)} />
</PictureBox>
<SymbolKey scenes={scene === null ? [] : [scene]} />

<style>
  .bar {
    align-items: end;
    font-size: max(var(--text-xs), 0.85em);
  }
  b {
    font-weight: 620;
  }
</style>
