import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { hubsIn } from '#shared/analysis/hubs.ts';
import { disjointGroups, type NamedGroup } from '#shared/analysis/sides.ts';
import { findSides } from '#shared/analysis/network/sides.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { RevealedResult } from './final-result.ts';
import { harmOf, type CanvasHarm } from './harm.ts';
import { cellsIn, type Cells, type Picture } from './picture.ts';
import {
  hasFullCopies,
  resultNodesOf,
  resultOf,
  sampleOf,
  type JudgedStroke,
  type PictureResult,
} from './results.ts';
import { strokesIn, type Stroke } from './strokes.ts';

/** One group's copy of the picture, and its strokes. */
export type Panel = {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  readonly cells: Cells;
  /** The nodes whose copies `cells` was read from. */
  readonly sample: readonly NodeId[];
  /** Where a partition divides the group, `cells` is the copy of its largest part, and these are the next largest. */
  readonly smallerParts: readonly { readonly nodes: readonly NodeId[]; readonly cells: Cells }[];
  /** With their fates once those are revealed. */
  readonly strokes: readonly (Stroke | JudgedStroke)[];
};

export type Panels = {
  readonly panels: readonly Panel[];
  /** The result on a healthy network, which all panels share. */
  readonly isResult: boolean;
  readonly strokes: readonly (Stroke | JudgedStroke)[];
  /** Whether anybody painted this picture before the network was last whole again. */
  readonly wasCut: boolean;
  /** Null until the reveal. */
  readonly harm: CanvasHarm | null;
  /** Virtual time. */
  readonly now: number;
};

/** A card has no room for more. */
const SMALLER_PARTS_MAX = 2;

/** A panel for each group, whatever the faults. With a `final` result, the strokes keep its answers and fates. */
export function panelsOf(
  simulation: Simulation,
  picture: Picture,
  isRevealed: boolean,
  final?: RevealedResult,
): Panels {
  const { world } = simulation;
  const common = strokesOf(simulation, picture, isRevealed, final);
  const hasOwnCopies = hasFullCopies(simulation, picture) || hubsIn(simulation) !== null;
  const shared =
    isRevealed && world.faults.length === 0 ? sharedCopyOf(simulation, picture, hasOwnCopies) : null;
  const sides = isPartitioned(world) ? findSides(world) : [world.nodes];
  // Where each node stores only some cells, a part sees those of all the nodes that it reaches.
  const partsOf = (nodes: readonly NodeId[]): { own: readonly NodeId[]; holders: readonly NodeId[] }[] => {
    const members = new Set(nodes);
    return sides
      .map((side) => ({ side, own: side.filter((node) => members.has(node)) }))
      .filter(({ own }) => own.length > 0)
      .sort((a, b) => b.own.length - a.own.length)
      .map(({ side, own }) => ({ own, holders: hasOwnCopies ? own : side }));
  };
  const panels = disjointGroups(world.groups, world.nodes).map((group): Panel => {
    const [largest, ...smaller] = partsOf(group.nodes);
    return {
      ...group,
      ...(shared ?? copyAt(simulation, largest?.holders ?? group.nodes, picture)),
      smallerParts: smaller
        .slice(0, SMALLER_PARTS_MAX)
        .map(({ own, holders }) => ({ nodes: own, cells: copyAt(simulation, holders, picture).cells })),
      strokes: paintedBy(group, common.strokes, world.groups),
    };
  });
  return { ...common, panels, isResult: shared !== null };
}

/** Null if the groups' own copies give a cell to different painters, which one picture would hide. */
function sharedCopyOf(
  simulation: Simulation,
  picture: Picture,
  hasOwnCopies: boolean,
): Pick<Panel, 'cells' | 'sample'> | null {
  const { cells, strokes, conflicts } = resultOf(simulation, picture);
  const isUnsettled = conflicts.length === 0 && strokes.some(({ fate }) => fate === 'conflicting');
  return hasOwnCopies && isUnsettled ? null : { cells, sample: resultNodesOf(simulation, picture) };
}

function strokesOf(
  simulation: Simulation,
  picture: Picture,
  isRevealed: boolean,
  final: RevealedResult | undefined,
): Omit<Panels, 'panels' | 'isResult'> {
  const { world, now } = simulation;
  const result = isRevealed ? withFinalFates(resultOf(simulation, picture), final) : null;
  const strokes = result?.strokes ?? strokesIn(world.operations, picture);
  const wasCut = strokes.some(({ operation }) => operation.invoked < (world.wholeSince ?? Infinity));
  return { strokes, wasCut, harm: result && harmOf(result, now), now };
}

/** A stroke counts for the group that its painter was in then, which its value names. A program's stroke may name none. */
function paintedBy(
  { name, nodes }: NamedGroup,
  strokes: Panels['strokes'],
  groups: World['groups'],
): Panels['strokes'] {
  const members = new Set(nodes);
  return strokes.filter(({ group, operation }) =>
    Object.hasOwn(groups, group) ? group === name : members.has(operation.node),
  );
}

function withFinalFates(result: PictureResult, final: RevealedResult | undefined): PictureResult {
  if (final === undefined) return result;
  const strokes = result.strokes.flatMap((stroke, index) => {
    const stored = final.strokes[index];
    return stored === undefined ? [] : { ...stroke, answer: stored[2], fate: stored[3] };
  });
  return { ...result, strokes };
}

function copyAt(
  simulation: Simulation,
  nodes: readonly NodeId[],
  picture: Picture,
): Pick<Panel, 'cells' | 'sample'> {
  const sample = sampleOf(simulation, nodes, picture);
  const views = sample.map((node) => simulation.world.view(node));
  return { sample, cells: cellsIn(views, picture) };
}
