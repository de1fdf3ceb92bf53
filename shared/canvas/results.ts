import { fatesOf } from '../analysis/fates/fates.ts';
import type { Fate } from '../analysis/fates/model.ts';
import { isRunning, type Situation } from '../analysis/situation.ts';
import type { Simulation, World } from '../engine/api.ts';
import { expectedReplicas } from '../engine/replicas.ts';
import type { NodeId } from '../sim/operation.ts';
import { cellKey, cellOf, cellsIn, type Cells, type Picture } from './picture.ts';
import { strokesIn, type Stroke } from './strokes.ts';

export type JudgedStroke = Stroke & { readonly fate: Fate };

/** A cell with several versions. `merges`: how many merges of it have had time to spread. */
export type CellConflict = {
  readonly cell: number;
  readonly versions: readonly string[];
  readonly merges: number;
};

/** What has become of a picture. Wall, phones, grades and the comparison all read this. */
export type PictureResult = {
  readonly cells: Cells;
  readonly strokes: readonly JudgedStroke[];
  readonly conflicts: readonly CellConflict[];
};

/** Where every node has every cell, this many stand for all. */
const SAMPLE_NODES = 3;
/** Virtual milliseconds. */
const MERGE_SPREAD_MS = 300;
/** Some systems repair a copy only when it is read, so a class waits no longer than this. Virtual milliseconds. */
export const CATCH_UP_MAX_MS = 30_000;

/** A flapping link counts as cut throughout, and a slow one does not count. */
export function hasCut({ faults }: World): boolean {
  return faults.some(({ kind }) => kind !== 'link');
}

/** Whether every node stores every cell. */
export function hasFullCopies(simulation: Simulation, picture: Picture): boolean {
  return expectedReplicas(simulation)(cellKey(picture, 0)).length === simulation.world.nodes.length;
}

/** The running ones of these nodes whose copies stand for all of them. */
export function sampleOf(simulation: Simulation, nodes: readonly NodeId[], picture: Picture): NodeId[] {
  const running = nodes.filter((node) => isRunning(simulation.world, node));
  const stride = hasFullCopies(simulation, picture) ? Math.ceil(running.length / SAMPLE_NODES) : 1;
  return running.filter((_, i) => i % stride === 0);
}

/** The picture that the running ones of these nodes hold. */
export function cellsAt(simulation: Simulation, nodes: readonly NodeId[], picture: Picture): Cells {
  return cellsIn(
    sampleOf(simulation, nodes, picture).map((node) => simulation.world.view(node)),
    picture,
  );
}

export function resultOf(simulation: Simulation, picture: Picture): PictureResult {
  const { world, now } = simulation;
  const cells = cellsAt(simulation, world.nodes, picture);
  const fates = fatesOf(simulation);
  const strokes = strokesIn(world.operations, picture).map((stroke): JudgedStroke => {
    const { id, value } = stroke.operation;
    const versions = new Set(cells[stroke.cell]);
    // Two merges that disagree each keep a stroke, and neither has won yet.
    const isSibling = versions.size > 1 && versions.has(String(value));
    return { ...stroke, fate: isSibling ? 'conflicting' : (fates.get(id)?.fate ?? 'unknown') };
  });
  const merges = new Map<string, number>();
  for (const { kind, key, returned } of world.operations)
    if (kind === 'merge' && (returned ?? now) + MERGE_SPREAD_MS <= now)
      merges.set(key, (merges.get(key) ?? 0) + 1);
  const conflicts = cells.flatMap((versions, cell) =>
    versions.length > 1
      ? [{ cell, versions: [...new Set(versions)], merges: merges.get(cellKey(picture, cell)) ?? 0 }]
      : [],
  );
  return { cells, strokes, conflicts };
}

export function lostStrokes({ strokes }: PictureResult): JudgedStroke[] {
  return strokes.filter(({ fate }) => fate === 'lost');
}

export function isRepeatConflict({ merges, versions }: CellConflict): boolean {
  return merges > 1 && versions.length > 1;
}

/** What is left to happen after a heal: cells whose copies differ, and strokes without an answer. */
export type CatchUp = {
  readonly differing: number;
  readonly waiting: number;
  readonly state: 'running' | 'done' | 'overdue';
};

export function catchUpOf(
  { world, now }: Simulation,
  { divergedKeys }: Situation,
  picture: Picture,
): CatchUp {
  const differing = divergedKeys.filter((key) => cellOf(key, picture) !== null).length;
  const waiting = strokesIn(world.operations, picture).filter(({ answer }) => answer === 'waiting').length;
  if (differing + waiting === 0 && !hasCut(world)) return { differing, waiting, state: 'done' };
  return {
    differing,
    waiting,
    state: now - (world.wholeSince ?? now) < CATCH_UP_MAX_MS ? 'running' : 'overdue',
  };
}
