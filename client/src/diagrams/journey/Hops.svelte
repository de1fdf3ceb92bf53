<script lang="ts" module>
  /** How long one wave of messages travels. Real milliseconds. */
  export const WAVE_MS = 700;
</script>

<script lang="ts">
  import { between, type Segment, type Size } from '../base/geometry.ts';
  import type { HopPath } from './hop-paths.ts';

  /** The messages of one step. Their trails stay, so that a still picture tells the same. */
  type Props = { readonly paths: readonly HopPath[]; readonly size: Size; readonly isMoving: boolean };
  const { paths, size, isMoving }: Props = $props();

  const trails = $derived(paths.filter(({ kind, isStopped }) => kind !== 'answer' || isStopped));
  /** One arrow beside the cable for each direction in which data crosses. */
  const arrows = $derived(
    new Set(trails.flatMap(({ crossing }) => (crossing === null ? [] : placeArrow(crossing)))),
  );

  function placeArrow([from, to]: Segment): string {
    const { x, y } = between(from, to, 0.5);
    return `translate(${x} ${y}) rotate(${(180 * Math.atan2(to.y - from.y, to.x - from.x)) / Math.PI})`;
  }
</script>

<svg
  viewBox="0 0 {size.width} {size.height}"
  class={{ isMoving }}
  style:--wave="{WAVE_MS}ms"
  aria-hidden="true"
>
  {#each trails as { path, wave, isStopped } (path)}
    <path class={['trail', { isStopped }]} d={path} pathLength="1" style:--order={wave} data-hop />
  {/each}
  {#each arrows as transform (transform)}
    <path class="arrow" d="M-0.6 -0.8H0.6m-0.4 -0.35l0.4 0.35l-0.4 0.35" {transform} />
  {/each}
  {#each paths as { path, end, kind, wave, isStopped } (path)}
    {#if isMoving}
      <circle class={['message', kind]} r={kind === 'data' ? 0.3 : 0.2} opacity="0">
        <animateMotion {path} begin="{wave * WAVE_MS}ms" dur="{WAVE_MS}ms" />
        <set attributeName="opacity" to="1" begin="{wave * WAVE_MS}ms" dur="{WAVE_MS}ms" />
      </circle>
    {/if}
    {#if isStopped}
      <g class="stop" transform="translate({end.x} {end.y})" style:--order={wave + 1} data-stopped>
        <circle r="0.42" />
        <path d="M-0.17 -0.17L0.17 0.17M0.17 -0.17L-0.17 0.17" />
      </g>
    {/if}
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    pointer-events: none;
  }
  .trail {
    fill: none;
    stroke: var(--ink-soft);
    stroke-dasharray: 1;
    stroke-linejoin: round;
    stroke-width: 0.09;
  }
  .isStopped {
    stroke: var(--fail);
    stroke-width: 0.14;
  }
  .arrow {
    fill: none;
    stroke: var(--ink);
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 0.14;
  }
  .message {
    fill: var(--ink);
  }
  .answer {
    fill: var(--ok);
  }
  .refusal,
  .stop circle {
    fill: var(--fail);
  }
  .stop path {
    stroke: var(--surface);
    stroke-linecap: round;
    stroke-width: 0.11;
  }
  .isMoving .trail {
    animation: travel var(--wave) linear calc(var(--order) * var(--wave)) backwards;
  }
  .isMoving .stop {
    animation: appear 1ms calc(var(--order) * var(--wave)) backwards;
  }
  @keyframes travel {
    from {
      stroke-dashoffset: 1;
    }
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
