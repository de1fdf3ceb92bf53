// Fills the table of docs/reference/benchmarks.md from the stored output of `npm run bench -- NAME --json`.

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Machine, Measured, Row } from '../../test/bench/report.ts';
import { markdownTable } from './markdown.ts';

export type BenchOutput = { readonly machine: Omit<Machine, 'load'>; readonly benches: readonly Measured[] };

const FOLDER = path.join(import.meta.dirname, '../../test/bench/figures');
const TABLE = /^\| Part \|.*(?:\n\|.*)*/m;
const MACHINE_LINE = /^The figures were measured on .*$/m;

/** For each part, a pattern for each figure to show. An indented figure needs the one that it belongs to. */
type Selection = Readonly<Record<string, readonly RegExp[]>>;

const LIVE_ROUND = [/ nodes$/, /on the wall, p99$/, /^ {2}server CPU$/];

/** The parts that the page shows, in its order. */
const SHOWN_FIGURES: Selection = {
  lecture: [/^everybody/, /^a question/, /^simultaneous/, /memory per student, peak/, /^99%/, /compared/],
  canvas: [/have joined$/, /memory per student, peak/, ...LIVE_ROUND],
  shop: LIVE_ROUND,
  'slow-motion': [/on the wall after$/, /on the phones, median$/],
  'own-slides': [/^the first page/, /^the next page/, /^the overview of/],
  meeting: [/^an earlier/, /^five nodes/, /the slide is back/, /^the file/],
  'replace-pdf': [/replaced after$/],
  restart: [/are back$/],
  'restart-many': [/^20 .* are back$/],
  classes: [/server CPU$/],
  classroom: [/^etcd.*joined$/, /^etcd.*a partition/],
  marks: [/^the table/, /^the overview/, /25 meetings$/],
  'stored-classes': [/listening after$/],
  'class-count': [/^folder: (open|find one by its code|export|delete)/],
  redis: [/joined$/, /^a pause/],
  pages: [/usable after$/],
  player: [/^1000 students/, /^30 students/, /on screen$/, /a seek/, /what-if/],
  solo: [/interactive after$/, /downloaded$/],
  challenges: [/median$/, /slowest$/],
  'hand-ins': [/^2000 files: table shown/],
  checker: [/^long history, \d+ operations$/],
  kernel: [/^etcd, (5|100) nodes$/],
};

export function readBenchOutputs(): BenchOutput[] {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.json'));
  return files.sort().map((file) => JSON.parse(readFileSync(path.join(FOLDER, file), 'utf8')) as BenchOutput);
}

/** `page` is the current document, whose prose is kept. Throws if a selected figure is not stored. */
export function benchmarksText(
  page: string,
  outputs: readonly BenchOutput[],
  selection: Selection = SHOWN_FIGURES,
): string {
  const benches = outputs.flatMap((output) => output.benches);
  const lines = Object.entries(selection).flatMap(([part, patterns]) => {
    const stored = benches.find(({ name }) => name === part)?.rows ?? [];
    const missing = patterns.find((pattern) => !stored.some(({ figure }) => pattern.test(figure)));
    if (missing !== undefined) throw new Error(`No stored figure of ${part} matches ${String(missing)}.`);
    return stored
      .filter(({ figure }) => patterns.some((pattern) => pattern.test(figure)))
      .map((row, index) => [index === 0 ? `\`${part}\`` : '', ...cellsOf(row)]);
  });
  const shown = outputs.filter((output) => output.benches.some(({ name }) => name in selection));
  return page
    .replace(MACHINE_LINE, () => machineLine(shown))
    .replace(TABLE, () => markdownTable(['Part', 'Figure', 'Measured', 'Note'], lines));
}

function machineLine(outputs: readonly BenchOutput[]): string {
  const partsByMachine = new Map<string, string[]>();
  for (const { machine, benches } of outputs) {
    const text = `${machine.cores} cores (${machine.processor}) with Node.js ${machine.node}`;
    partsByMachine.getOrInsert(text, []).push(...benches.map(({ name }) => `\`${name}\``));
  }
  const [usual, ...others] = [...partsByMachine].sort(([, a], [, b]) => b.length - a.length);
  const exceptions = others.map(([text, parts]) => `, but ${parts.join(', ')} on ${text}`);
  return `The figures were measured on ${usual?.[0] ?? 'no machine yet'}${exceptions.join('')}.`;
}

/** A figure that belongs to the one above it is indented by two spaces for each level. */
function cellsOf({ figure, value, unit, note }: Row): string[] {
  const indent = '&emsp;'.repeat((figure.length - figure.trimStart().length) / 2);
  const space = unit.startsWith('%') ? '' : ' ';
  return [indent + figure.trimStart(), `${value.toLocaleString('en')}${space}${unit}`.trim(), note];
}
