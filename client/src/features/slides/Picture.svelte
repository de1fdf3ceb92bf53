<script lang="ts">
  import type { Scene } from '#shared/scene/scene.ts';
  import NotationFigure from '#client/src/diagrams/timeline/notation/NotationFigure.svelte';
  import { provideShowing } from '#client/src/diagrams/stage/motion/playhead.svelte.ts';
  import { holdLastFrame } from '#client/src/diagrams/stage/motion/stepper.svelte.ts';
  import Stage from '#client/src/diagrams/stage/Stage.svelte';
  import Timeline from '#client/src/diagrams/timeline/Timeline.svelte';
  import { t } from '#client/src/text/figures/messages.ts';

  /** A scene in a grid cell. It takes the cell's size, and only a picture on a phone adds to it. */
  type Props = {
    readonly scene: Scene | null;
    /** Changes whenever the motion is to start from its beginning. */
    readonly showing?: string;
    /** A cluster is drawn as low as it can be. */
    readonly prefersCompact?: boolean;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { scene, showing = '', prefersCompact = false, onmotion }: Props = $props();

  provideShowing(() => showing);
  holdLastFrame(() => scene?.isHeld === true);

  $effect(() => {
    if (scene === null || scene.notation !== undefined) onmotion?.(false);
  });
</script>

<div class="cell">
  <div class="picture">
    {#if scene === null}
      <p class="centered text-faint">
        {t('loadingPicture')}
      </p>
    {:else if scene.notation !== undefined}
      <NotationFigure notation={scene.notation} />
    {:else if scene.timeline !== undefined}
      {#key showing}<Timeline timeline={scene.timeline} onmotion={(isMoving) => onmotion?.(isMoving)} />{/key}
    {:else}
      <Stage {scene} isSlide {prefersCompact} onmotion={(isMoving) => onmotion?.(isMoving)} />
    {/if}
  </div>
</div>

<style>
  .cell {
    height: 100%;
    min-height: 0;
  }
  .picture {
    height: 100%;
    overflow: hidden;
  }
  p {
    height: 100%;
  }
</style>
