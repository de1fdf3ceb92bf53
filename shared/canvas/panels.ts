import { disjointGroups, sideName } from '../analysis/sides.ts';
import { findSides } from '../analysis/situation.ts';
import { equal } from '../base/json.ts';
import type { Simulation } from '../engine/api.ts';
import type { NodeId } from '../sim/operation.ts';
import type { Cells, Picture } from './picture.ts';
import { cellsAt, hasFullCopies, resultOf, type JudgedStroke } from './results.ts';
import { strokesIn, type Stroke } from './strokes.ts';

/** One side of a partition, or one group while the network is whole: its copy of the picture, and its strokes. */
export type Panel = {
  readonly name: string;
  /** The group of its first node. */
  readonly group: string;
  readonly nodes: readonly NodeId[];
  readonly cells: Cells;
  /** With their fates once those are revealed. */
  readonly strokes: readonly (Stroke | JudgedStroke)[];
};

export type Panels = {
  /** From left to right. */
  readonly panels: readonly Panel[];
  /** `differing`: the network has healed, but the copies have not caught up. */
  readonly state: 'whole' | 'cut' | 'differing';
  readonly strokes: readonly (Stroke | JudgedStroke)[];
};

/** More pictures would be too small, so only the largest sides get one. */
const PANELS_MAX = 4;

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
  const strokes = isRevealed ? resultOf(simulation, picture).strokes : strokesIn(world.operations, picture);
  const panels = parts
    .sort((a, b) => placeOf(a.nodes) - placeOf(b.nodes))
    .map(({ name, nodes }): Panel => {
      const members = new Set(nodes);
      return {
        name,
        group: groups.find((group) => group.nodes.includes(nodes[0] ?? ''))?.name ?? '',
        nodes,
        cells: cellsAt(simulation, nodes, picture),
        strokes: strokes.filter(({ operation }) => members.has(operation.node)),
      };
    });
  if (isCut) return { panels, state: 'cut', strokes };
  // Copies also differ for an instant after every stroke, which is not worth tearing the picture for.
  const isHealing =
    !isRevealed && strokes.every(({ operation }) => operation.invoked <= (world.wholeSince ?? 0));
  if (
    isHealing &&
    hasFullCopies(simulation, picture) &&
    panels.some(({ cells }) => !equal(cells, panels[0]?.cells))
  )
    return { panels, state: 'differing', strokes };
  const cells = cellsAt(simulation, world.nodes, picture);
  return { panels: panels.map((panel) => ({ ...panel, cells })), state: 'whole', strokes };
}
