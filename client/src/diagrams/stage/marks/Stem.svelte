<script lang="ts">
  import { clamp, heading, moved, svgPoints, type Box, type Point } from '../../base/geometry.ts';
  import type { Layout } from '../layout/layout.ts';

  /** The arrow from a column's requests to its copy, or to the node if that has none. */
  type Props = { readonly id: string; readonly layout: Layout; readonly hasCopy: boolean };
  const { id, layout, hasCopy }: Props = $props();

  const HEAD = { length: 0.45, width: 0.28 };
  /** How near to a box's corner an arrow may begin or end. */
  const CORNER = 0.6;

  const ends = $derived.by((): [Point, Point] | null => {
    const target = layout.places.get(`${hasCopy ? 'copy' : 'node'} ${id}`);
    const source = layout.places.get(`requests ${id}`);
    if (target === undefined || source === undefined) return null;
    if (!layout.isUpright) {
      const { x } = target;
      return [
        { x, y: source.y - source.height / 2 },
        { x, y: target.y + target.height / 2 + 0.12 },
      ];
    }
    const y = levelOn(source, target.y);
    return [
      { x: source.x - source.width / 2, y },
      { x: target.x + target.width / 2 + 0.1, y: levelOn(target, y) },
    ];
  });

  function levelOn({ y, height }: Box, wanted: number): number {
    return clamp(wanted, y - height / 2 + CORNER, y + height / 2 - CORNER);
  }

  function headOf([from, tip]: [Point, Point]): Point[] {
    const { ahead, right } = heading(from, tip);
    const base = moved(tip, ahead, -HEAD.length);
    return [moved(base, right, HEAD.width), tip, moved(base, right, -HEAD.width)];
  }
</script>

{#if ends !== null}
  <svg viewBox="0 0 1 1">
    <polyline points={svgPoints(ends)} /><polygon points={svgPoints(headOf(ends))} />
  </svg>
{/if}

<style>
  svg {
    position: absolute;
    top: 0;
    left: 0;
    width: 1em;
    height: 1em;
    overflow: visible;
    fill: var(--ink-soft);
    stroke: var(--ink-soft);
    stroke-linejoin: round;
    stroke-width: 0.12;
  }
</style>
