<script lang="ts">
  import type { Scene } from '../../../../shared/scene/scene.ts';
  import ScenePicture from '../../diagrams/stage/scene/ScenePicture.svelte';
  import { slideWords as words } from './words.ts';

  /** A scene in a grid cell. It takes the cell's size and never adds to it. */
  type Props = {
    readonly scene: Scene | null;
    readonly isCompact?: boolean;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { scene, isCompact = false, onmotion }: Props = $props();

  $effect(() => onmotion?.(false));
</script>

<div class="cell">
  <div class="picture">
    {#if scene === null}<p>{words.loadingPicture}</p>{:else}<ScenePicture {scene} {isCompact} />{/if}
  </div>
</div>

<style>
  .cell {
    position: relative;
    min-height: 0;
  }
  .picture {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }
  p {
    display: grid;
    place-items: center;
    height: 100%;
    color: var(--ink-faint);
  }
</style>
