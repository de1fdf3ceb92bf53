<script lang="ts">
  import type { Scene } from '#shared/scene/scene.ts';
  import Stage from '../../diagrams/stage/Stage.svelte';
  import Timeline from '../../diagrams/timeline/Timeline.svelte';
  import { t } from '../../text/figures/messages.ts';

  /** A scene in a grid cell. It takes the cell's size and never adds to it. */
  type Props = {
    readonly scene: Scene | null;
    readonly prefersLanes?: boolean;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { scene, prefersLanes = false, onmotion }: Props = $props();

  $effect(() => {
    if (scene === null) onmotion?.(false);
  });
</script>

<div class="cell">
  <div class="picture">
    {#if scene === null}<p class="centered text-faint">
        {t('loadingPicture')}
      </p>{:else if scene.timeline !== undefined}<Timeline
        timeline={scene.timeline}
        {prefersLanes}
        onmotion={(isMoving) => onmotion?.(isMoving)}
      />{:else}<Stage {scene} isSlide onmotion={(isMoving) => onmotion?.(isMoving)} />{/if}
  </div>
</div>

<style>
  .cell {
    position: relative;
    height: 100%;
    min-height: 0;
  }
  .picture {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }
  p {
    height: 100%;
  }
</style>
