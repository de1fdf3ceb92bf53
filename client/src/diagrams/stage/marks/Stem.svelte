<script lang="ts">
  import { clamp, heading, moved, svgPoints, type Box, type Point } from '../../base/geometry.ts';
  import type { Layout } from '../layout/layout.ts';

  /**
   * The arrow from a column's requests to its copy, or to the node if that has none. Requests that stand side by side
   * each have a branch to it, because some of them may be under another node.
   */
  type Props = {
    readonly id: string;
    readonly layout: Layout;
    readonly hasCopy: boolean;
    readonly count: number;
  };
  const { id, layout, hasCopy, count }: Props = $props();

  const HEAD = { length: 0.45, width: 0.28 };
  /** How near to a box's corner an arrow may begin or end. */
  const CORNER = 0.6;

  /** The least width of a request with its gap, as in Requests.svelte. */
  const REQUEST_WIDTH = 8.75;
  /** How far above the requests their branches join. */
  const BRANCH = 0.3;

  const branches = $derived.by((): Point[][] => {
    const source = layout.places.get(`requests ${id}`);
    if (source === undefined || ends === null || layout.isUpright) return [];
    const abreast = Math.min(count, Math.floor(source.width / REQUEST_WIDTH));
    if (abreast < 2) return [];
    const [{ x: stem, y }] = ends;
    return Array.from({ length: abreast }, (_, i) => {
      const x = source.x + source.width * ((i + 0.5) / abreast - 0.5);
      return [
        { x, y },
        { x, y: y - BRANCH },
        { x: stem, y: y - BRANCH },
      ];
    });
  });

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
    {#each branches as branch, i (i)}<polyline points={svgPoints(branch)} fill="none" />{/each}
    <polyline points={svgPoints([branches[0]?.at(-1) ?? ends[0], ends[1]])} />
    <polygon points={svgPoints(headOf(ends))} />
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
