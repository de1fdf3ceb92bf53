import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { benchmarksText, readBenchOutputs, type BenchOutput } from '#scripts/support/benchmarks-text.ts';

const PAGE = `The figures were measured on something else.

Prose stays.

| \`story\` | Measured | Note |
|---|---|---|
| an old figure | 1 s | |

| Part | Figure | Measured | Note |
`;

function output(name: string, processor = 'Xeon'): BenchOutput {
  const rows = [
    { figure: 'joined', value: 5300, unit: 'ms', note: 'a | b' },
    { figure: '  server CPU', value: 98, unit: '%', note: '' },
  ];
  return { machine: { processor, cores: 2, node: '20.20' }, benches: [{ name, text: '', rows }] };
}

test('docs/reference/benchmarks.md has the stored figures (npm run docs writes them)', () => {
  const page = readFileSync(new URL('../../docs/reference/benchmarks.md', import.meta.url), 'utf8');
  expect(page).toBe(benchmarksText(page, readBenchOutputs()));
});

test('every stored part has a figure on the page, so a renamed figure does not vanish unnoticed', () => {
  for (const stored of readBenchOutputs()) {
    const otherParts = benchmarksText('| Part |', [stored]);
    for (const { name } of stored.benches) expect(otherParts).toContain(`| \`${name}\` |`);
  }
});

test('a part fills its own table, or else that of the other parts', () => {
  expect(benchmarksText(PAGE, [output('story'), output('acts')])).toBe(
    `The figures were measured on 2 cores (Xeon) with Node.js 20.20.

Prose stays.

| \`story\` | Measured | Note |
| --- | --- | --- |
| joined | 5,300 ms | a \\| b |
| &emsp;server CPU | 98% |  |

| Part | Figure | Measured | Note |
| --- | --- | --- | --- |
| \`acts\` | joined | 5,300 ms | a \\| b |
|  | &emsp;server CPU | 98% |  |
`,
  );
});

test('a part without stored output says so, instead of keeping old figures', () => {
  const text = benchmarksText(PAGE, [output('acts')]);
  expect(text).toContain('| not measured yet |');
  expect(text).not.toContain('an old figure');
});

test('a part from another machine is named', () => {
  const text = benchmarksText(PAGE, [output('acts', 'Epyc'), output('story'), output('redis')]);
  expect(text).toContain(
    '2 cores (Xeon) with Node.js 20.20, but `acts` on 2 cores (Epyc) with Node.js 20.20.',
  );
});

test('a part with long output shows only its main figures', () => {
  const rows = ['etcd, 5 nodes', 'etcd, 25 nodes'].map((figure) => ({
    figure,
    value: 1,
    unit: '',
    note: '',
  }));
  const text = benchmarksText(PAGE, [{ ...output('kernel'), benches: [{ name: 'kernel', text: '', rows }] }]);
  expect(text).toContain('etcd, 5 nodes');
  expect(text).not.toContain('etcd, 25 nodes');
});
