<script lang="ts">
  import type { Answer } from '#shared/boards/canvas/strokes.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import { areaStyle, type Area } from '../../canvas/picture-layout.ts';
  import type { NodeView } from '../../status/network-view.ts';
  import { CAPTION_HEIGHT } from './crowd-columns.ts';
  import { t } from './messages.ts';

  /** The phones of one section, as dots. One path draws all dots that look alike, however many there are. */
  type Props = {
    /** The section's area, which this fills. */
    readonly area: Area;
    readonly nodes: readonly NodeView[];
    readonly tiles: ReadonlyMap<NodeId, Area>;
    readonly flashes: ReadonlyMap<NodeId, Answer>;
  };
  const { area, nodes, tiles, flashes }: Props = $props();

  const first = $derived(tiles.get(nodes[0]?.id ?? ''));
  const viewBox = $derived(`${area.left} ${area.top} ${area.width} ${area.height}`);
  const phones = $derived(nodes.filter(({ seat }) => seat !== 'bot').length);
  const dots = $derived(pathsOf(nodes.map(({ id, state, seat }) => [id, state === 'up' ? seat : 'stopped'])));
  const ids = $derived(new Set(nodes.map(({ id }) => id)));
  const flashing = $derived(pathsOf([...flashes].filter(([id]) => ids.has(id))));

  function pathsOf(looks: readonly (readonly [NodeId, string])[]): [look: string, path: string][] {
    const paths: Record<string, string> = {};
    for (const [id, look] of looks) {
      const { left = 0, top = 0, width = 0 } = tiles.get(id) ?? {};
      paths[look] = `${paths[look] ?? ''}M${(left + width / 2).toFixed(2)} ${(top + width / 2).toFixed(2)}h0`;
    }
    return Object.entries(paths);
  }
</script>

{#if first !== undefined}
  {@const top = first.top - area.top - CAPTION_HEIGHT}
  <p style={areaStyle({ left: 0, top, width: area.width, height: CAPTION_HEIGHT })}>
    <span>{phones === 0 ? t('bots', { count: nodes.length }) : t('phones', { count: phones })}</span>
  </p>
  <svg {viewBox} style:--dot={first.width}>
    {#each dots as [look, d] (look)}<path class={look} {d} />{/each}
  </svg>
  <!-- A layer of its own, so that a flash does not repaint the crowd. -->
  <svg class="flashes" {viewBox} style:--dot={first.width}>
    {#each flashing as [answer, d] (answer)}<path data-flash={answer} {d} />{/each}
  </svg>
{/if}

<style>
  p,
  svg {
    position: absolute;
    top: 0;
    left: 0;
  }
  p {
    display: grid;
    place-content: center;
    overflow: hidden;
    white-space: nowrap;
  }
  span {
    color: var(--group-line);
    font-size: 0.85em;
    font-weight: 700;
  }
  svg {
    width: 100%;
    height: 100%;
    stroke-linecap: round;
    stroke-width: calc(0.62px * var(--dot));
  }
  .here {
    stroke: var(--group-line);
    opacity: 0.45;
  }
  .bot {
    stroke: var(--ink-faint);
    stroke-width: calc(0.22px * var(--dot));
  }
  /* In the colour of the real world: it is no part of the exercise. */
  .away {
    stroke: var(--system);
  }
  .stopped {
    stroke: var(--fail);
    stroke-linecap: square;
  }
  .flashes {
    stroke: var(--group);
    stroke-width: calc(0.9px * var(--dot));
    will-change: transform;
  }
  [data-flash='taken'] {
    stroke: var(--line-strong);
  }
  [data-flash='failed'],
  [data-flash='unknown'] {
    stroke: var(--fail);
  }
</style>
