import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import type { Fate, Fates } from '#shared/analysis/fates/model.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { distinctData } from '#shared/engine/key-snapshot.ts';
import { expectedReplicas } from '#shared/engine/replicas.ts';
import { FULL_MEMBERS_MAX } from '#shared/round/class-size.ts';
import { CATCH_UP_MAX_MS } from '#shared/round/network.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { hubsOf } from '#shared/systems/common/hubs/layout.ts';
import { downNodesOf, runningNodesOf, type DownNodes } from '../down-nodes.ts';
import { cellKey, cellOf, cellsIn, type Cells, type Picture } from './picture.ts';
import { judgeByRunningNodes } from './running-fates.ts';
import { strokesIn, type Stroke } from './strokes.ts';

export type JudgedStroke = Stroke & { readonly fate: Fate };

/** A cell with several versions. */
export type CellConflict = {
  readonly cell: number;
  readonly versions: readonly string[];
};

/** What has become of a picture on the running nodes. Wall, phones, grades and the comparison all read this. */
export type PictureResult = {
  readonly cells: Cells;
  readonly strokes: readonly JudgedStroke[];
  readonly conflicts: readonly CellConflict[];
  /** Missing if every node is running. */
  readonly down?: DownNodes;
};

/** Where every node has every cell, this many stand for all. */
const SAMPLE_NODES = 3;

/** Whether every node stores every cell. */
export function hasFullCopies(simulation: Simulation, picture: Picture): boolean {
  return expectedReplicas(simulation)(cellKey(picture, 0)).length === simulation.world.nodes.length;
}

/** The running ones of these nodes whose copies stand for all of them. Hubs get each stroke first. */
export function sampleOf(simulation: Simulation, nodes: readonly NodeId[], picture: Picture): NodeId[] {
  const running = nodes.filter((node) => isRunning(simulation.world, node));
  const hubs = hubsOf(simulation.world.nodes, simulation.plan.knobs);
  if (hubs.length > 0) {
    const own = hubs.filter((hub) => running.includes(hub));
    // Nodes without a hub do not replicate with each other.
    return own.length > 0 ? own : running;
  }
  const stride = hasFullCopies(simulation, picture) ? Math.ceil(running.length / SAMPLE_NODES) : 1;
  return running.filter((_, i) => i % stride === 0);
}

/** `basis`: all that the result was computed from. */
const lastResults = new WeakMap<
  Simulation,
  { readonly basis: readonly unknown[]; readonly result: PictureResult }
>();

/**
 * While no request is open, this returns the same object until something changes. `fates` cost far more
 * than the rest, so a caller may pass slightly older ones.
 */
export function resultOf(
  simulation: Simulation,
  picture: Picture,
  fates: Fates = fatesOf(simulation),
): PictureResult {
  const { world } = simulation;
  const views = resultNodesOf(simulation, picture).map((node) => world.view(node));
  const isSettled = world.operations.every(({ returned }) => returned !== null);
  const basis = [
    picture.number,
    picture.size,
    world.operations.length,
    isSettled,
    fates,
    downNodesOf(world).join(),
    ...distinctData(views),
  ];
  const last = lastResults.get(simulation);
  if (isSettled && last?.basis.length === basis.length && last.basis.every((part, i) => part === basis[i]))
    return last.result;
  const result = judgePicture(simulation, picture, cellsIn(views, picture), fates);
  lastResults.set(simulation, { basis, result });
  return result;
}

/** The running nodes from whose copies a result is read. After a crash they can differ for good, so a few do not suffice. */
export function resultNodesOf(simulation: Simulation, picture: Picture): NodeId[] {
  const { world } = simulation;
  const running = runningNodesOf(world);
  const isLargeAndHealthy = running.length > FULL_MEMBERS_MAX && running.length === world.nodes.length;
  return isLargeAndHealthy ? sampleOf(simulation, running, picture) : running;
}

function judgePicture(simulation: Simulation, picture: Picture, cells: Cells, fates: Fates): PictureResult {
  const strokes = strokesIn(simulation.world.operations, picture).map((stroke): JudgedStroke => {
    const { operation, cell, group, painter, answer, waitedMs } = stroke;
    const versions = cells[cell] ?? [];
    const value = String(operation.value);
    // Two merges that disagree each keep a stroke, and neither has won yet.
    const isSibling = versions.includes(value) && versions.some((version) => version !== value);
    const fate = isSibling ? 'conflicting' : (fates.get(operation.id)?.fate ?? 'unknown');
    // A spread costs several times as much.
    return { operation, cell, group, painter, answer, waitedMs, fate };
  });
  const conflicts = cells.flatMap((versions, cell) =>
    versions.length > 1 ? [{ cell, versions: [...new Set(versions)] }] : [],
  );
  return { cells, conflicts, ...judgeByRunningNodes(simulation, strokes) };
}

export function lostStrokes({ strokes }: PictureResult): JudgedStroke[] {
  return strokes.filter(({ fate }) => fate === 'lost');
}

/** What is left to happen after a heal: cells whose copies differ, and strokes that a running node has yet to answer. */
export type CatchUp = {
  readonly differing: number;
  readonly waiting: number;
  readonly state: 'running' | 'done' | 'overdue';
  /** The copies agree, but a stroke that timed out may still take effect. */
  readonly awaitsTimedOut?: true;
};

export function catchUpOf(
  { world, now }: Simulation,
  { divergedKeys }: ClusterStatus,
  picture: Picture,
): CatchUp {
  const differing = divergedKeys.filter((key) => cellOf(key, picture) !== null).length;
  const waiting = strokesIn(world.operations, picture).filter(
    ({ answer, operation }) => answer === 'waiting' && isRunning(world, operation.node),
  ).length;
  if (differing + waiting === 0 && !isPartitioned(world)) return { differing, waiting, state: 'done' };
  return {
    differing,
    waiting,
    state: now - (world.wholeSince ?? now) < CATCH_UP_MAX_MS ? 'running' : 'overdue',
  };
}

/** A new leader commits what its log holds within this time. Virtual milliseconds. */
const FIRST_COMMIT_MS = 1000;

/**
 * The catch-up before a round's reveal. A result should not change while the class sees it, so this also waits while a
 * stroke that timed out can take effect: it is still queued in a connection, or in the log of a cluster that has yet
 * to elect a leader.
 */
export function roundCatchUpOf(
  simulation: Simulation,
  situation: ClusterStatus,
  { picture }: { readonly picture: Picture },
): CatchUp {
  const catchUp = catchUpOf(simulation, situation, picture);
  return catchUp.state === 'done' && mayTakeEffectLate(simulation, picture)
    ? { ...catchUp, state: 'running', awaitsTimedOut: true }
    : catchUp;
}

function mayTakeEffectLate(simulation: Simulation, picture: Picture): boolean {
  const { world, now, plan } = simulation;
  if (world.wholeSince === null || now - world.wholeSince >= CATCH_UP_MAX_MS) return false;
  const timedOut = strokesIn(world.operations, picture).filter(({ answer }) => answer === 'unknown');
  if (timedOut.length === 0) return false;
  const isElecting = world.leader === null || now - (world.leaders.at(-1)?.at ?? 0) < FIRST_COMMIT_MS;
  if (plan.system.hasLeader && isElecting) return true;
  const views = sampleOf(simulation, world.nodes, picture).map((node) => world.view(node));
  const cells = cellsIn(views, picture);
  // A stroke cannot take a cell that has been painted since. In a large class, it waits at its node's hub.
  const senders = new Set(
    timedOut
      .filter(({ cell }) => (cells[cell]?.length ?? 0) === 0)
      .flatMap(({ operation: { node } }) => [node, world.view(node).hub]),
  );
  return (world.waiting?.() ?? []).some(({ from }) => senders.has(from));
}
