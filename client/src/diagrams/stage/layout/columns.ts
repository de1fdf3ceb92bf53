import type { RowPlan, Scene, SceneLink, SceneRequest } from '#shared/scene/model.ts';
import type { Network } from '#shared/scene/message-sequence/model.ts';
import { orderOf, planRow, ROW_NODES_MAX } from '#shared/scene/row/plan.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Elements } from '../elements.ts';

/** One node, or in a crowd all nodes of one side. */
export type Column = RowPlan['columns'][number] & {
  readonly nodes: readonly NodeId[];
  /** Only other pictures of the run draw it. */
  readonly isAbsent: boolean;
  readonly requests: readonly SceneRequest[];
};

/** A plan, filled with one scene. */
export type Columns = Omit<RowPlan, 'columns'> & {
  readonly columns: readonly Column[];
  readonly isCrowd: boolean;
};

/** In live play, a copy has no room for more keys. */
const LIVE_KEYS_MAX = 3;
/** Live play and crowds have no rehearsed plan, so they reserve what a typical moment needs. */
const TYPICAL = {
  column: { copyLines: 3, requestLines: 3 },
  row: { lines: 10, summaryLines: 1, hasHeadings: true },
};
const CROWD_REQUESTS_MAX = 2;

export function isCrowded({ nodes }: Elements, isLive: boolean): boolean {
  return (
    nodes.length > ROW_NODES_MAX || (isLive && nodes.some(({ holdings }) => holdings.length > LIVE_KEYS_MAX))
  );
}

export function columnsOf(scene: Scene, elements: Elements, isLive: boolean): Columns {
  if (isCrowded(elements, isLive)) return crowdColumns(scene, elements);
  const plan = isLive ? livePlan(scene, elements) : planOf(scene, elements);
  const columns = plan.columns.map((column): Column => {
    const node = elements.nodes.find(({ ids }) => ids[0] === column.id);
    return {
      ...column,
      label: node?.label ?? column.label,
      nodes: [column.id],
      isAbsent: node === undefined,
      requests: node?.requests ?? [],
    };
  });
  return { ...plan, columns, isCrowd: false };
}

export function sideOf({ sides }: Network, node: NodeId): number {
  return sides.findIndex((nodes) => nodes.includes(node));
}

export function linkBetween({ links }: Network, one: number, other: number): SceneLink | undefined {
  return links.find(({ from, to }) => from === Math.min(one, other) && to === Math.max(one, other));
}

/** A class can have nodes that its rehearsal did not. */
function planOf(scene: Scene, { nodes }: Elements): RowPlan {
  const { row } = scene;
  const isComplete = nodes.every(({ ids }) => row?.columns.some(({ id }) => id === ids[0]));
  return row !== undefined && isComplete ? row : planRow([scene]);
}

/** It depends on the groups alone, so that requests and faults move nothing. */
function livePlan(scene: Scene, { regions }: Elements): RowPlan {
  const order = orderOf(scene);
  const starts = regions.map(({ nodes }) => order.findIndex((node) => nodes.some(({ id }) => id === node)));
  return {
    columns: order.map((id) => ({ id, label: id, ...TYPICAL.column })),
    gaps: starts.filter((start) => start > 0),
    ...TYPICAL.row,
    hasMessages: true,
    writers: scene.versions?.writers.length ?? 0,
  };
}

function crowdColumns({ versions }: Scene, { networks, nodes, regions }: Elements): Columns {
  const most = Math.max(...networks.map(({ sides }) => sides.length));
  const { sides = [] } = networks.findLast((network) => network.sides.length === most) ?? {};
  // A side lists nodes that look alike together, so its own order changes with their values.
  const seated = regions.flatMap((region) => region.nodes.map(({ id }) => id));
  const columns = sides.map((side): Column => {
    const own = new Set(side);
    const members = seated.filter((node) => own.has(node));
    const requests = nodes
      .flatMap((node) => (own.has(node.ids[0] ?? '') ? node.requests : []))
      .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
      .slice(-CROWD_REQUESTS_MAX)
      .map((request) => ({ ...request, order: null, notes: [] }));
    return { id: members[0] ?? '', label: '', nodes: members, isAbsent: false, requests, ...TYPICAL.column };
  });
  return {
    columns,
    gaps: [...columns.keys()].slice(1),
    ...TYPICAL.row,
    hasMessages: false,
    writers: versions?.writers.length ?? 0,
    isCrowd: true,
  };
}
