<script lang="ts">
  import { groupStyle, shapePath } from './groups.ts';

  /** A group's shape in its hue, with its letter inside. Drawing only: the name stands beside it. */
  type Props = { readonly group: string | null; readonly size?: number; readonly letter?: boolean };
  let { group, size = 28, letter = true }: Props = $props();
  const style = $derived(group === null ? null : groupStyle(group));
</script>

<svg viewBox="-14 -14 28 28" width={size} height={size} data-group={style?.hue} aria-hidden="true">
  {#if style === null}
    <circle r="9" class="none" />
  {:else}
    <path d={shapePath(style.shape, 10)} />
    {#if letter}<text y="3.6">{style.letter}</text>{/if}
  {/if}
</svg>

<style>
  svg {
    flex: none;
    overflow: visible;
  }
  path {
    fill: var(--group);
    stroke: var(--group-line);
    stroke-width: 1.8;
    stroke-linejoin: round;
  }
  .none {
    fill: none;
    stroke: var(--line-strong);
    stroke-width: 2;
    stroke-dasharray: 4 3;
  }
  text {
    fill: var(--group-on);
    font: 800 10px var(--font);
    text-anchor: middle;
  }
</style>
