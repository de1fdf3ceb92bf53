import type { OperationRecord } from '#shared/sim/operation.ts';
import { markdownTable } from '../markdown.ts';
import { outcomeAlone, outcomeShared, isOld, type WriteOutcome } from './judge.ts';
import type { Probe, Played, When, Witness } from './play.ts';
import type { Subject } from './subjects.ts';

export type PlayedScenario = { readonly id: string; readonly played: Played };

/** A system as it was asked for, and its behaviour in every scenario. */
export type PlayedSystem = { readonly subject: Subject; readonly scenarios: readonly PlayedScenario[] };

/** A table cell. `result` is its text without the latencies, which vary with the network's jitter. */
type Cell = { readonly text: string; readonly result: string; readonly latencies: readonly number[] };

/** The read, write and outcome, 1 s and 90 s after the fault, of clients that had the same results. */
type Row = { readonly scenario: string; readonly clients: string } & Readonly<Record<When, readonly Cell[]>>;

const COLUMNS = ['read', 'write', 'fate'];
const HEAD = ['clients (scenarios)', ...COLUMNS];

/** The fates that are shown in bold, worst first. */
const HARMS: readonly WriteOutcome[] = ['lost', 'diverged', 'dropped', 'in conflict'];

/** Latencies below this are summarised under the table instead of shown in every cell. */
export const FAST_MS = 200;

/** Longer latencies count as the same if they differ by at most this. */
export const LATENCY_TOLERANCE_PERCENT = 10;

/** Markdown blocks: a table for each variant of one system, then the errors that the tables number. */
export function scenarioTables(variants: readonly PlayedSystem[]): string[] {
  const errors: string[] = [];
  const blocks = variants.flatMap(({ subject, scenarios }) => [
    ...(variants.length > 1 ? [`### With ${subject.title}`] : []),
    scenarioTable(scenarios, errors),
    fastLatenciesText(scenarios),
  ]);
  if (errors.length === 0) return blocks;
  const legend = errors.map((error, index) => `${index + 1}. \`${error}\``).join('\n');
  return [...blocks, '### Numbered errors', legend];
}

/** One line for each distinct result. Appends the errors that it is the first to number to `errors`. */
function scenarioTable(scenarios: readonly PlayedScenario[], errors: string[]): string {
  const rows = scenarios.flatMap((scenario) => rowsOf(scenario, errors));
  const hasChanges = rows.some((row) => changesText(row) !== '');
  const lines = groupAlike(rows, hasSameResults).map((group) => [
    clientsText(group),
    ...group[0].soon.map(({ text }) => text),
    ...(hasChanges ? [changesText(group[0])] : []),
  ]);
  return markdownTable(hasChanges ? [...HEAD, 'changes at 90 s'] : HEAD, lines);
}

/** For example, “minority (S1, S2); decider (S4)”. */
function clientsText(rows: readonly Row[]): string {
  return groupAlike(rows, (a, b) => a.clients === b.clients)
    .map((group) => `${group[0].clients} (${group.map(({ scenario }) => scenario).join(', ')})`)
    .join('; ');
}

function rowsOf({ id, played }: PlayedScenario, errors: string[]): Row[] {
  const rows = played.witnesses.map((witness): Row => {
    return {
      scenario: id,
      clients: witness.client.name,
      soon: cellsOf(witness, played, 'soon', errors),
      late: cellsOf(witness, played, 'late', errors),
    };
  });
  const groups = groupAlike(rows, hasSameResults);
  return groups.map((group) => ({
    ...group[0],
    clients: groups.length === 1 ? 'all' : group.map(({ clients }) => clients).join(', '),
  }));
}

/** Puts each item in the first group whose first item it matches. */
function groupAlike<T>(items: readonly T[], matches: (a: T, b: T) => boolean): [T, ...T[]][] {
  const groups: [T, ...T[]][] = [];
  for (const item of items) {
    const group = groups.find(([first]) => matches(first, item));
    if (group === undefined) groups.push([item]);
    else group.push(item);
  }
  return groups;
}

function fastLatenciesText(scenarios: readonly PlayedScenario[]): string {
  const witnesses = scenarios.flatMap(({ played }) => played.witnesses);
  const probes = witnesses.flatMap(({ soon, late }) => [soon, late]);
  const reads = fastRange(probes.map(({ read }) => read));
  const writes = fastRange(probes.flatMap(({ alone, shared }) => [alone.write, shared.write]));
  return `Where no latency is shown, successful reads took ${reads} and writes ${writes}.`;
}

function fastRange(records: readonly OperationRecord[]): string {
  const latencies = records.filter((record) => record.class === 'ok' && tookOf(record) < FAST_MS).map(tookOf);
  if (latencies.length === 0) return `at least ${FAST_MS} ms`;
  const min = Math.min(...latencies);
  const max = Math.max(...latencies);
  return min === max ? `${min} ms` : `${min} to ${max} ms`;
}

function changesText({ soon, late }: Row): string {
  const changes = late.flatMap((cell, index) => {
    const earlier = soon[index];
    return earlier !== undefined && isSameCell(earlier, cell) ? [] : [`${COLUMNS[index]}: ${cell.text}`];
  });
  return changes.join('; ');
}

function hasSameResults(a: Row, b: Row): boolean {
  return allMatch([...a.soon, ...a.late], [...b.soon, ...b.late], isSameCell);
}

function isSameCell(a: Cell, b: Cell): boolean {
  return a.result === b.result && allMatch(a.latencies, b.latencies, isSameLatency);
}

function isSameLatency(a: number, b: number): boolean {
  if (a === b || Math.max(a, b) < FAST_MS) return true;
  return Math.abs(a - b) <= (Math.min(a, b) * LATENCY_TOLERANCE_PERCENT) / 100;
}

function allMatch<T>(a: readonly T[], b: readonly T[], matches: (a: T, b: T) => boolean): boolean {
  return a.length === b.length && a.every((item, index) => b[index] !== undefined && matches(item, b[index]));
}

/** How many clients had a write acknowledged (soon → late, if that changed), and the worst fate of one. */
export function summaryCell({ played }: PlayedScenario): string {
  const { witnesses } = played;
  const acknowledged = (when: When): number =>
    witnesses.filter((witness) => witness[when].shared.write.class === 'ok').length;
  const outcomes = witnesses.flatMap((witness) =>
    (['soon', 'late'] as const).flatMap((when) => [
      outcomeAlone(witness[when].alone),
      outcomeShared(played, witness[when], when),
    ]),
  );
  const worst = HARMS.find((outcome) => outcomes.includes(outcome));
  const count = [...new Set([acknowledged('soon'), acknowledged('late')])].join(' → ');
  return worst === undefined ? count : `${count} ${writeOutcomeText(worst)}`;
}

function cellsOf(witness: Witness, played: Played, when: When, errors: string[]): Cell[] {
  const asked: Probe = witness[when];
  const { read, alone, shared } = asked;
  const slower = tookOf(alone.write) >= tookOf(shared.write) ? alone.write : shared.write;
  const isAlike = answerOf(alone.write, errors) === answerOf(shared.write, errors);
  const outcome = fateText(outcomeAlone(alone), outcomeShared(played, asked, when));
  return [
    requestCell([read], isOld(played, asked, when) ? ' **stale**' : '', errors),
    requestCell(isAlike ? [slower] : [alone.write, shared.write], '', errors),
    { text: outcome, result: outcome, latencies: [] },
  ];
}

/** Clients write the shared key in turn, so its being overwritten is normal and needs no mention of its own. */
function fateText(alone: WriteOutcome, shared: WriteOutcome): string {
  if (alone === shared || (alone === 'kept' && shared === 'overwritten')) return writeOutcomeText(alone);
  return `${writeOutcomeText(alone)} / ${writeOutcomeText(shared)}`;
}

function requestCell(records: readonly OperationRecord[], note: string, errors: string[]): Cell {
  return {
    text: records.map((record) => outcomeText(record, errors)).join(' / ') + note,
    result: records.map((record) => answerOf(record, errors)).join(' / ') + note,
    latencies: records.map(tookOf),
  };
}

function outcomeText(record: OperationRecord, errors: string[]): string {
  if (record.returned === null) return 'no answer';
  const answer = answerOf(record, errors);
  return tookOf(record) < FAST_MS ? answer : `${answer} ${duration(tookOf(record))}`;
}

/** The class, an HTTP status if there is one, and an error by its number. */
function answerOf({ class: kind, error, result, key }: OperationRecord, errors: string[]): string {
  const status = result?.status === undefined ? '' : ` ${result.status}`;
  if (error === null) return `${kind}${status}`;
  const text = error.replaceAll(new RegExp(`\\b${key}\\b`, 'g'), 'KEY').replaceAll(/\bts:\d+/g, 'ts:TIME');
  if (!errors.includes(text)) errors.push(text);
  return `${kind}${status} (${errors.indexOf(text) + 1})`;
}

function tookOf({ invoked, returned }: OperationRecord): number {
  return returned === null ? Infinity : returned - invoked;
}

function duration(milliseconds: number): string {
  if (milliseconds < 1000) return `${milliseconds} ms`;
  const tenths = Math.round(milliseconds / 100);
  return `${Math.floor(tenths / 10)}.${tenths % 10} s`;
}

function writeOutcomeText(outcome: WriteOutcome): string {
  if (outcome === 'none') return '–';
  return HARMS.includes(outcome) ? `**${outcome}**` : outcome;
}
