import type { Workload } from './workload.ts';

/** The cells of the smallest picture. A class paints larger ones, whose keys `shared/boards/canvas` makes. */
const keys = ['pic0-2x2-r1c1', 'pic0-2x2-r1c2', 'pic0-2x2-r2c1', 'pic0-2x2-r2c2'];

export const canvas: Workload = {
  id: 'canvas',
  title: 'Shared canvas',
  summary: 'The class paints one picture, a few cells each.',
  invariant: 'The first to paint a cell keeps it.',
  anomaly: 'Two people are told that the same cell is theirs.',
  offers: [
    { kind: 'reserve', keys, values: ['A p1', 'B p2', 'A p3', 'B p4'], share: 6 },
    { kind: 'read', keys, values: [], share: 4 },
  ],
  freeKeys: true,
};

export function isCanvas({ workload }: { readonly workload: string }): boolean {
  return workload === canvas.id;
}
