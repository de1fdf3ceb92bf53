// Fills the tables of docs/reference/benchmarks.md from the stored output of `npm run bench -- NAME --json`.

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Machine, Measured, Row } from '../../test/bench/report.ts';
import { markdownTable } from './markdown.ts';

export type BenchOutput = { readonly machine: Omit<Machine, 'load'>; readonly benches: readonly Measured[] };

const FOLDER = path.join(import.meta.dirname, '../../test/bench/figures');
/** A part's table, from its headings to its last row. */
const OWN_TABLE = /^\| `([\w-]+)` \| Measured \| Note \|(?:\n\|.*)*/gm;
const OTHER_PARTS_TABLE = /^\| Part \|.*(?:\n\|.*)*/m;
const MACHINE_LINE = /^The figures were measured on .*$/m;

const LIVE_ROUND =
  /have joined$| nodes$|pace during the partition|on the wall|^ {2}(server CPU|wall)$|memory|can go on/;

/** The figures that the page shows of each part with long output. It shows all figures of the other parts. */
const SHOWN_FIGURES: Readonly<Record<string, RegExp>> = {
  arrivals: /p99$/,
  canvas: LIVE_ROUND,
  checker: /^(class in a partition|long history), \d+ operations$/,
  checkpoints: /^300 nodes: the class/,
  classroom: /^(etcd|dynamo).*(joined|p99|per student)$/,
  'hand-ins': /table shown/,
  kernel: /^(etcd|redis-cluster), (5|100) nodes/,
  lecture: /^(everybody|a question|simultaneous|grades|server memory|99%)|compared|CPU during/,
  'lesson-files': /p99|memory/,
  practice: /^(history|quorum-size)$/,
  recording: /^etcd: (size|open|seek, p99)/,
  shop: LIVE_ROUND,
  'slow-motion': /^(?! +before:)/,
};

export function readBenchOutputs(): BenchOutput[] {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.json'));
  return files.sort().map((file) => JSON.parse(readFileSync(path.join(FOLDER, file), 'utf8')) as BenchOutput);
}

/** `page` is the current document, whose prose is kept. A part without a table of its own is an "other part". */
export function benchmarksText(page: string, outputs: readonly BenchOutput[]): string {
  const benches = outputs.flatMap((output) => output.benches).map(withShownFigures);
  const placed = [...page.matchAll(OWN_TABLE)].map(([, name]) => name);
  const otherLines = benches
    .filter(({ name }) => !placed.includes(name))
    .flatMap(({ name, rows }) =>
      rows.map((row, index) => [index === 0 ? `\`${name}\`` : '', ...cellsOf(row)]),
    );
  return page
    .replace(MACHINE_LINE, () => machineLine(outputs))
    .replace(OTHER_PARTS_TABLE, () => markdownTable(['Part', 'Figure', 'Measured', 'Note'], otherLines))
    .replace(OWN_TABLE, (_, name: string) => {
      const rows = benches.find((bench) => bench.name === name)?.rows ?? [];
      const lines = rows.length > 0 ? rows.map(cellsOf) : [['not measured yet', '', '']];
      return markdownTable([`\`${name}\``, 'Measured', 'Note'], lines);
    });
}

function withShownFigures(bench: Measured): Measured {
  const shown = SHOWN_FIGURES[bench.name];
  return shown === undefined
    ? bench
    : { ...bench, rows: bench.rows.filter(({ figure }) => shown.test(figure)) };
}

function machineLine(outputs: readonly BenchOutput[]): string {
  const partsByMachine = new Map<string, string[]>();
  for (const { machine, benches } of outputs) {
    const text = `${machine.cores} cores (${machine.processor}) with Node.js ${machine.node}`;
    partsByMachine.set(text, [
      ...(partsByMachine.get(text) ?? []),
      ...benches.map(({ name }) => `\`${name}\``),
    ]);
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
