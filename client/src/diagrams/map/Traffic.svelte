<script lang="ts">
  import { distance, heading, type Point } from '../base/geometry.ts';

  /** Dots that move along a cable in one direction. One strip slides, so no frame needs layout or paint. */
  type Props = {
    readonly from: Point;
    readonly to: Point;
    /** Of a dot, in em. */
    readonly diameter: number;
    readonly isSlow: boolean;
    readonly isMoving: boolean;
  };
  const { from, to, diameter, isSlow, isMoving }: Props = $props();

  const { ahead } = $derived(heading(from, to));
</script>

<div
  style:--diameter="{diameter}em"
  style:width="{distance(from, to)}em"
  style:translate="{from.x}em {from.y - diameter / 2}em"
  style:rotate="{Math.atan2(ahead.y, ahead.x)}rad"
>
  <span class={{ slow: isSlow, moving: isMoving }} data-traffic={isMoving ? 'moving' : 'still'}></span>
</div>

<style>
  div {
    --spacing: 7em;
    position: absolute;
    top: 0;
    left: 0;
    height: var(--diameter);
    overflow: hidden;
    transform-origin: 0 50%;
  }
  span {
    position: absolute;
    inset: 0 0 0 calc(-1 * var(--spacing));
    background: radial-gradient(circle closest-side at 1.2em 50%, var(--accent) 85%, transparent) 0 0 /
      var(--spacing) 100%;
    /* In steps, so that a computer without a graphics chip draws few frames. */
    animation: flow 2.8s steps(56) infinite paused;
  }
  .slow {
    animation-duration: 11s;
  }
  .moving {
    animation-play-state: running;
  }
  @keyframes flow {
    to {
      transform: translateX(var(--spacing));
    }
  }
</style>
