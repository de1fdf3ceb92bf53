<script lang="ts">
  import type { Scene } from '#shared/scene/model.ts';
  import { withOwnNode } from '#client/src/diagrams/stage/own-node.ts';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { getPicturePlace } from '../picture-place.svelte.ts';
  import PictureBox from './PictureBox.svelte';

  /** A step's picture, under the name of its run. It has the height that it needs, whatever text follows. */
  type Props = {
    readonly scene: Scene | null;
    /** The player's node, if they have one in this run. */
    readonly own?: string | undefined;
    readonly run?: string | null;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { scene: given, own, run = null, onmotion }: Props = $props();

  const scene = $derived(given && withOwnNode(given, own));
  const place = getPicturePlace();
  place.include(() => (scene === null ? [] : [scene]));
  $effect(() => {
    place.isSceneLoading = scene === null;
  });
</script>

{#if run !== null}
  <b class="text-soft"><LessonText text={run} inline /></b>
{/if}
<PictureBox>
  <Picture {scene} prefersCompact={place.prefersCompact} onmotion={(isMoving) => onmotion?.(isMoving)} />
</PictureBox>

<style>
  b {
    font-size: max(var(--text-xs), 0.85em);
    font-weight: 620;
  }
</style>
