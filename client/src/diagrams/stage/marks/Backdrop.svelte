<script lang="ts">
  import { groupStyle } from '../../../ui/groups.ts';
  import type { Elements } from '../elements.ts';
  import type { Layout } from '../layout/arrange.ts';
  import type { Border } from '../layout/borders.ts';
  import {
    contains,
    grown,
    heading,
    meets,
    moved,
    outlineOf,
    reach,
    svgPoints,
    zigzag,
    type Point,
    type Segment,
  } from '../../base/geometry.ts';

  /** What lies under the nodes: regions, read and write sets, and partitions. `network` is an index into the elements'. */
  type Props = {
    readonly elements: Elements;
    readonly layout: Layout;
    readonly network: number;
    readonly showsSets: boolean;
  };
  const { elements, layout, network, showsSets }: Props = $props();

  /** They differ, so that both outlines are visible where they share a node. */
  const SET_MARGINS = { write: 0.4, read: 0.8 };
  /** A partition that has healed within the sequence still explains the messages that stopped there. */
  const healed = $derived.by(() => {
    const cutsIn = (index: number): Border[] =>
      (layout.borders[index] ?? []).filter(({ link }) => link.cut !== 'none');
    if (cutsIn(network).length > 0 || !elements.trails.some(({ isStopped }) => isStopped)) return [];
    const last = layout.borders.findLastIndex((_, index) => index < network && cutsIn(index).length > 0);
    return cutsIn(last).flatMap(({ segments }) => segments);
  });

  /** The part of a bridge between its two cards. Nothing if it passes under a third, whose link it would seem to be. */
  function betweenCards([from, to]: Segment): Point[] {
    if (layout.detail !== 'card') return [from, to];
    const cards = [...layout.nodes.keys()]
      .flatMap((node) => layout.boxes.get(node) ?? [])
      .filter((card) => meets(card, [from, to]));
    const edge = (end: Point, other: Point): Point => {
      const [card, { ahead }] = [cards.find((box) => contains(box, end)), heading(end, other)];
      return card === undefined ? end : moved(end, ahead, reach(card, end, ahead));
    };
    return cards.length > 2 ? [] : [edge(from, to), edge(to, from)];
  }
</script>

<svg
  viewBox="0 0 {layout.bounds.width} {layout.floor}"
  style:width="{layout.bounds.width}em"
  style:height="{layout.floor}em"
>
  {#each layout.grounds as { x, y, width, height }, i (i)}
    {@const name = elements.regions[i]?.name ?? null}
    <rect
      data-group={name === null ? undefined : groupStyle(name).hue}
      x={x - width / 2}
      y={y - height / 2}
      width={Math.max(0, width)}
      height={Math.max(0, height)}
      rx="0.8"
    />
  {/each}
  {#each showsSets ? elements.sets : [] as { key, kind, nodes } (key)}
    {@const boxes = nodes.flatMap((node) => layout.boxes.get(node) ?? [])}
    <polygon class={kind} points={svgPoints(outlineOf(boxes.map((box) => grown(box, SET_MARGINS[kind]))))} />
  {/each}
  {#each layout.borders[network] ?? [] as { link, segments, bridge }, i (i)}
    {#if bridge !== null}<polyline
        class={['bridge', { broken: link.cut !== 'none' }]}
        points={svgPoints(betweenCards(bridge))}
      />{/if}
    {#each segments as segment, j (j)}
      {#if link.cut !== 'none'}
        <polyline
          class="cut"
          class:planned={link.isPlanned}
          data-partition
          points={svgPoints(zigzag(segment))}
        />
      {:else if link.isSlow}
        <polyline class="slow" points={svgPoints(segment)} />
      {/if}
    {/each}
  {/each}
  {#each healed as segment, i (i)}<polyline class="cut healed" points={svgPoints(zigzag(segment))} />{/each}
</svg>

<style>
  svg {
    position: absolute;
    top: 0;
    left: 0;
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  rect {
    fill: var(--sunken);
  }
  rect[data-group] {
    fill: var(--group-tint);
  }
  polygon {
    color: var(--write-set);
    fill: currentColor;
    fill-opacity: 0.13;
    stroke: currentColor;
    stroke-width: 0.14;
  }
  .read {
    color: var(--read-set);
    stroke-dasharray: 0.5 0.35;
  }
  .cut {
    stroke: var(--fail);
    stroke-width: 0.2;
  }
  .healed {
    opacity: 0.25;
  }
  .planned {
    stroke-dasharray: 0.15 0.4;
  }
  .slow {
    stroke: var(--info);
    stroke-dasharray: 0 0.6;
    stroke-width: 0.25;
  }
  .bridge {
    stroke: var(--line-strong);
    stroke-width: 0.06;
  }
  .broken {
    stroke: var(--fail);
    stroke-dasharray: 0.1 0.3;
    stroke-width: 0.1;
  }
</style>
