import { compileScript } from '#shared/simulate/compile.ts';

export const link = (a: string, b: string) => [{ group: a }, { group: b }];

/** A script as a whole recording that lasts 45 s. */
export function sourceOf(script: object) {
  const { header, entries } = compileScript({ seed: 1, until: 45_000, ...script });
  const end = { seq: entries.length + 1, at: 45_000, command: { kind: 'end' }, ref: null };
  return { recording: { header, entries: [...entries, end], checkpoints: [] }, scope: null };
}

const paint = (at: number, node: string, column: number, value: string) => {
  return { at, do: 'reserve', node, key: `pic1-7x7-r2c${column}`, value };
};

/** Three groups. From 5 s to 30 s, A cannot reach C, which has the leader. */
export const ONE_LINK = {
  system: 'etcd',
  workload: 'canvas',
  nodes: 6,
  groups: { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5', 'n6'] },
  steps: [
    { at: 5000, do: 'cut', between: ['A', 'C'] },
    paint(12_000, 'n1', 1, 'A p1'),
    paint(12_500, 'n2', 2, 'A p2'),
    paint(13_000, 'n1', 3, 'A p1'),
    paint(13_500, 'n2', 4, 'A p2'),
    paint(16_000, 'n3', 1, 'B p3'),
    { at: 30_000, do: 'heal', between: ['A', 'C'] },
  ],
};

/** Two groups that are cut from 5 s to 20 s. Each paints the same two cells, before and after 12 s. */
export const SPLIT = {
  system: 'last-write-wins',
  workload: 'canvas',
  nodes: 4,
  groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
  steps: [
    { at: 5000, do: 'cut', between: ['A', 'B'] },
    paint(6000, 'n1', 1, 'A p1'),
    paint(7000, 'n3', 1, 'B p3'),
    paint(17_000, 'n1', 2, 'A p1'),
    paint(18_000, 'n3', 2, 'B p3'),
    { at: 20_000, do: 'heal' },
  ],
};
