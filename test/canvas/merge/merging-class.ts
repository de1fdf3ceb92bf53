import { expect } from 'vitest';
import { cellKey } from '#shared/boards/canvas/picture.ts';
import type { Screen } from '../../teaching/virtual-class.ts';
import { PaintingClass, viewOf } from '../painting-class.ts';

export const mergeOf = (student: Screen) => viewOf(student).cellMerge;
export const pairOf = (student: Screen) => mergeOf(student).pair;
export const ownVersion = (student: Screen) =>
  pairOf(student).rivals.find(({ value }) => value.endsWith(` ${student.person}`)).value;
export const boardOf = (painting: PaintingClass) => painting.round.cellMerge.boards[0];

/** Sends a student's choice for their cell: that `keeper` keeps it. */
export function choose(student: Screen, keeper: Pick<Screen, 'person'>) {
  const { cell, rivals } = pairOf(student);
  const keep = rivals.find(({ value }) => value.endsWith(` ${keeper.person}`)).value;
  return student.send('merge-cell', { picture: viewOf(student).picture.number, cell, keep });
}

/** The different sets of painters that the running nodes hold for a cell: one set if their copies agree. */
export function ownersOf({ simulation: { world }, round }: PaintingClass, cell: number): string[][] {
  const key = cellKey(round.picture, cell);
  const copies = world.nodes
    .filter((node) => world.node(node).up)
    .flatMap((node) => world.view(node).data[key] ?? [])
    .map(({ values }) =>
      values
        .map((value) => value.split(' ')[1])
        .sort()
        .join(),
    );
  return [...new Set(copies)].map((copy) => copy.split(','));
}

export function mergeRequests({ simulation }: PaintingClass) {
  return simulation.world.operations.filter(({ kind }) => kind === 'merge');
}

export async function startMerge(painting: PaintingClass): Promise<void> {
  await painting.healAndReveal();
  await painting.move('merge');
}

/** Four students, of whom `a` and then `b` have painted these cells. The first cell is their pair's. */
export async function rivalsAt(cells: number[], system = 'vector-clock') {
  const painting = await PaintingClass.inPartition(system);
  const [a, b] = await painting.paintOnBothSides(...cells);
  await startMerge(painting);
  expect(pairOf(a).cell).toBe(cells[0]);
  return { painting, room: painting.room, a, b };
}
