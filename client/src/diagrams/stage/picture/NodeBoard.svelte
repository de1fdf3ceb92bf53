<script lang="ts">
  import type { Hubs } from '#shared/analysis/hubs.ts';
  import type { Answer } from '#shared/boards/canvas/strokes.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import { formatList } from '../../../text/lists.ts';
  import { groupStyle } from '../../../ui/groups.ts';
  import { areaStyle, type Area } from '../../canvas/picture-layout.ts';
  import type { NodeView } from '../../status/network-view.ts';
  import { t } from './messages.ts';
  import { numberOf, TITLE_HEIGHT, type NodeColumns, type NodeSection } from './node-columns.ts';
  import NodeCrowd from './NodeCrowd.svelte';
  import NodeTile from './NodeTile.svelte';

  /** The class's nodes by group, so that each student can find their own. */
  type Props = {
    readonly columns: NodeColumns;
    readonly nodes: readonly NodeView[];
    readonly leaders: readonly NodeId[];
    /** With hubs, only they get a tile, and the other nodes are a crowd. */
    readonly hubs: Hubs | null;
    readonly names: Readonly<Record<NodeId, string>>;
    readonly flashes: ReadonlyMap<NodeId, Answer>;
    /** Otherwise a map's groups name the sections. */
    readonly isTitled: boolean;
  };
  const { columns, nodes, leaders, hubs, names, flashes, isTitled }: Props = $props();

  const byId = $derived(new Map(nodes.map((node) => [node.id, node])));

  function styleWithin(outer: Area, inner: Area): string {
    return areaStyle({ ...inner, left: inner.left - outer.left, top: inner.top - outer.top });
  }

  function hasTile(id: NodeId): boolean {
    return hubs?.nodes.includes(id) ?? true;
  }

  function countTiles(ids: readonly NodeId[]): string {
    const count = ids.filter(hasTile).length;
    return hubs === null ? t('nodes', { count }) : t(`hubs.${hubs.kind}`, { count });
  }

  function describe({ title, nodes: ids }: NodeSection): string {
    const members = ids.flatMap((id) => byId.get(id) ?? []);
    const counts = {
      bots: members.filter(({ seat }) => seat === 'bot').length,
      stopped: members.filter(({ state }) => state !== 'up').length,
      away: members.filter(({ seat }) => seat === 'away').length,
    };
    return formatList(
      [
        title === '' ? t('nodes', { count: ids.length }) : t('section', { title, count: ids.length }),
        ...(hubs === null ? [] : [countTiles(ids)]),
        ...(counts.bots > 0 ? [t('bots', { count: counts.bots })] : []),
        ...(counts.stopped > 0 ? [t('stopped', { count: counts.stopped })] : []),
        ...(counts.away > 0 ? [t('away', { count: counts.away })] : []),
        ...leaders.filter((node) => ids.includes(node)).map((node) => t('leader', { node })),
      ],
      'commas',
    );
  }
</script>

{#each columns.sections as section, i (i)}
  {@const { area } = section}
  <div
    class="section"
    role="img"
    aria-label={describe(section)}
    data-group={groupStyle(section.group).hue}
    style={areaStyle(area)}
  >
    {#if isTitled}<p style:height="{TITLE_HEIGHT}em">
        <b class:long={section.title.length > 2}><bdi translate="no">{section.title}</bdi></b>
        {#if section.title.length <= 2}<span class="truncate">{countTiles(section.nodes)}</span>{/if}
      </p>{/if}
    {#each section.nodes.filter(hasTile) as id (id)}
      {@const node = byId.get(id)}
      {@const tile = columns.tiles.get(id)}
      {@const label = columns.rowLabels.get(id)}
      {#if label !== undefined}
        <div class="label" style={styleWithin(area, label)}>
          <span style:font-size="{columns.fontSize}em">{numberOf(id)}</span>
        </div>
      {/if}
      {#if node !== undefined && tile !== undefined}
        <div style={styleWithin(area, tile)}>
          <span style:font-size="{columns.fontSize}em">
            <NodeTile
              {node}
              isLeader={leaders.includes(id)}
              name={names[id]}
              hub={hubs?.kind}
              style={columns.style}
              flash={flashes.get(id)}
            />
          </span>
        </div>
      {/if}
    {/each}
    {#if hubs !== null}
      {@const crowd = section.nodes.flatMap((id) => (hasTile(id) ? [] : (byId.get(id) ?? [])))}
      <NodeCrowd {area} nodes={crowd} tiles={columns.tiles} {flashes} />
    {/if}
  </div>
{/each}

<style>
  div {
    position: absolute;
    top: 0;
    left: 0;
  }
  .section {
    border-radius: 0.5em;
    background: var(--group-tint);
  }
  .label {
    display: grid;
    place-content: center end;
    padding-inline-end: 0.1em;
    font-weight: 720;
    letter-spacing: -0.03em;
  }
  p {
    display: flex;
    gap: 0.3em;
    align-items: center;
    justify-content: center;
    overflow: hidden;
    color: var(--group-line);
  }
  b {
    flex: none;
    font-size: 1.4em;
    font-weight: 850;
  }
  .long {
    font-size: var(--type-s);
  }
  p span {
    font-size: 0.85em;
    font-weight: 700;
  }
</style>
