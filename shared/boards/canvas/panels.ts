import { hubsIn } from '../../analysis/hubs.ts';
import { isPartitioned } from '../../analysis/network/cuts.ts';
import { disjointGroups, sideName, type NamedGroup } from '../../analysis/sides.ts';
import { findSides } from '../../analysis/situation.ts';
import { equal } from '../../base/json.ts';
import type { Simulation, World } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import { harmOf, type Harm } from './harm.ts';
import { cellsIn, type Cells, type Picture } from './picture.ts';
import { hasFullCopies, resultOf, sampleOf, type JudgedStroke } from './results.ts';
import { strokesIn, type Stroke } from './strokes.ts';

/** One side of a partition, or one group while the network is whole: its copy of the picture, and its strokes. */
export type Panel = {
  readonly name: string;
  /** The group of its first node. */
  readonly group: string;
  readonly nodes: readonly NodeId[];
  readonly cells: Cells;
  /** The nodes whose copies `cells` was read from. */
  readonly sample: readonly NodeId[];
  /** With their fates once those are revealed. */
  readonly strokes: readonly (Stroke | JudgedStroke)[];
};

export type Panels = {
  /** From left to right. */
  readonly panels: readonly Panel[];
  /** `differing`: each panel has its own copy, although the network is not divided between them. */
  readonly state: 'whole' | 'cut' | 'differing';
  readonly strokes: readonly (Stroke | JudgedStroke)[];
  /** For each two neighbouring panels, the direction in which messages still cross the cut, if any. */
  readonly openWays: readonly ('left' | 'right' | null)[];
  /** Whether anybody painted this picture before the network was last whole again. */
  readonly wasCut: boolean;
  /** Null until the reveal. */
  readonly harm: Harm | null;
  /** Virtual time. */
  readonly now: number;
};

/** More pictures would be too small, so only the largest sides get one. */
const PANELS_MAX = 4;

/** The sides of a partition next to each other, or else the groups. */
export function panelsOf(simulation: Simulation, picture: Picture, isRevealed: boolean): Panels {
  const { world } = simulation;
  const groups = disjointGroups(world.groups, world.nodes);
  const sides = world.wholeSince === null ? findSides(world).map((nodes) => ({ nodes })) : [];
  const isCut = sides.length > 1;
  const order = groups.flatMap(({ nodes }) => nodes);
  const placeOf = (nodes: readonly NodeId[]): number => order.indexOf(nodes[0] ?? '');
  const parts = isCut
    ? sides.slice(0, PANELS_MAX).map((side) => ({ ...side, name: sideName(side, groups, sides) }))
    : groups.slice(0, PANELS_MAX);
  const common = strokesOf(simulation, picture, isRevealed);
  const { strokes } = common;
  const panels = parts
    .sort((a, b) => placeOf(a.nodes) - placeOf(b.nodes))
    .map((part): Panel => ({
      ...part,
      group: groups.find((group) => group.nodes.includes(part.nodes[0] ?? ''))?.name ?? '',
      ...copyAt(simulation, part.nodes, picture),
      strokes: paintedBy(part, strokes),
    }));
  if (isCut) {
    const openWays = panels.slice(1).map(({ nodes: right }, i) => {
      const left = panels[i]?.nodes ?? [];
      if (canHear(world, right, left)) return 'right';
      return canHear(world, left, right) ? 'left' : null;
    });
    return { ...common, panels, state: 'cut', openWays };
  }
  // Copies also differ for an instant after every stroke, which is not worth tearing the picture for.
  const isHealing =
    !isRevealed && strokes.every(({ operation }) => operation.invoked <= (world.wholeSince ?? 0));
  const isDiffering = isHealing && panels.some(({ cells }) => !equal(cells, panels[0]?.cells));
  if ((isDiffering || isPartitioned(world)) && hasFullCopies(simulation, picture))
    return { ...common, panels, state: 'differing' };
  const copy = copyAt(simulation, world.nodes, picture);
  return { ...common, panels: panels.map((panel) => ({ ...panel, ...copy })), state: 'whole' };
}

/** A panel for each group, whatever the faults. They share one picture only for a result on a healthy network. */
export function groupPanelsOf(simulation: Simulation, picture: Picture, isRevealed: boolean): Panels {
  const { world } = simulation;
  const common = strokesOf(simulation, picture, isRevealed);
  const shared = isRevealed && world.faults.length === 0 ? copyAt(simulation, world.nodes, picture) : null;
  const hasOwnCopies = hasFullCopies(simulation, picture) || hubsIn(simulation) !== null;
  // Where each node stores only some cells, a group sees those of all the nodes that it reaches.
  const holdersFor = (nodes: readonly NodeId[]): readonly NodeId[] =>
    hasOwnCopies
      ? nodes
      : (findSides(world).find((side) => nodes.some((node) => side.includes(node))) ?? nodes);
  const panels = disjointGroups(world.groups, world.nodes).map((group): Panel => ({
    ...group,
    group: group.name,
    ...(shared ?? copyAt(simulation, holdersFor(group.nodes), picture)),
    strokes: paintedBy(group, common.strokes),
  }));
  return { ...common, panels, state: shared === null ? 'differing' : 'whole' };
}

function strokesOf(
  simulation: Simulation,
  picture: Picture,
  isRevealed: boolean,
): Omit<Panels, 'panels' | 'state'> {
  const { world, now } = simulation;
  const result = isRevealed ? resultOf(simulation, picture) : null;
  const strokes = result?.strokes ?? strokesIn(world.operations, picture);
  const wasCut = strokes.some(({ operation }) => operation.invoked < (world.wholeSince ?? Infinity));
  return { strokes, wasCut, harm: result && harmOf(result, now), now, openWays: [] };
}

function paintedBy({ nodes }: NamedGroup, strokes: Panels['strokes']): Panels['strokes'] {
  const members = new Set(nodes);
  return strokes.filter(({ operation }) => members.has(operation.node));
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

/** Whether one side of a partition still receives the other's messages. A side's first node stands for it. */
export function canHear(world: World, [listener]: readonly NodeId[], [speaker]: readonly NodeId[]): boolean {
  return listener !== undefined && speaker !== undefined && !world.isCut(speaker, listener);
}
