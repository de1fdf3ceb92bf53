import type { OperationRecord } from '../../../shared/sim/operation.ts';
import { markdownTable } from '../markdown.ts';
import { outcomeAlone, outcomeShared, isOld, type WriteOutcome } from './judge.ts';
import type { Probe, Played, When, Witness } from './play.ts';
import type { Subject } from './subjects.ts';

export type PlayedScenario = { readonly id: string; readonly played: Played };

/** A system as it was asked for, and its behaviour in every scenario. */
export type PlayedSystem = { readonly subject: Subject; readonly scenarios: readonly PlayedScenario[] };

/** A table cell. `result` is its text without the latencies, which vary with the network's jitter. */
type Cell = { readonly text: string; readonly result: string; readonly latencies: readonly number[] };

/** One client's read, write and outcome, 1 s and 90 s after the fault. */
type Row = { readonly client: string } & Readonly<Record<When, readonly Cell[]>>;

const COLUMNS = ['read', 'write', 'fate'];
const HEAD = ['', 'client', 'read at 1 s', 'write at 1 s', 'fate', 'changes at 90 s'];

/** Two latencies count as the same if they differ by at most the larger of these. */
export const LATENCY_TOLERANCE = { ms: 15, percent: 10 };

/** What every client saw in every scenario, and the errors that the table numbers. */
export function scenarioTable(scenarios: readonly PlayedScenario[]): string {
  const errors: string[] = [];
  const groups: { ids: string[]; rows: readonly Row[] }[] = [];
  for (const { id, played } of scenarios) {
    const rows = played.witnesses.map((witness) => ({
      client: witness.client.name,
      soon: cellsOf(witness, played, 'soon', errors),
      late: cellsOf(witness, played, 'late', errors),
    }));
    const previous = groups.at(-1);
    if (previous !== undefined && allMatch(previous.rows, rows, isSameRow)) previous.ids.push(id);
    else groups.push({ ids: [id], rows });
  }
  const lines = groups.flatMap(({ ids, rows }) =>
    rows.map((row, index) => [
      index === 0 ? ids.join(', ') : '',
      row.client,
      ...row.soon.map(({ text }) => text),
      changesText(row),
    ]),
  );
  const legend = errors.map((error, index) => `${index + 1}. \`${error}\``).join('\n');
  return `${markdownTable(HEAD, lines)}\n\n${legend}`.trim();
}

function changesText({ soon, late }: Row): string {
  const changes = late.flatMap((cell, index) => {
    const earlier = soon[index];
    return earlier !== undefined && isSameCell(earlier, cell) ? [] : [`${COLUMNS[index]}: ${cell.text}`];
  });
  return changes.length === 0 ? 'none' : changes.join('; ');
}

function isSameRow(a: Row, b: Row): boolean {
  return a.client === b.client && allMatch([...a.soon, ...a.late], [...b.soon, ...b.late], isSameCell);
}

function isSameCell(a: Cell, b: Cell): boolean {
  return a.result === b.result && allMatch(a.latencies, b.latencies, isSameLatency);
}

function isSameLatency(a: number, b: number): boolean {
  const { ms, percent } = LATENCY_TOLERANCE;
  return a === b || Math.abs(a - b) <= Math.max(ms, (Math.min(a, b) * percent) / 100);
}

function allMatch<T>(a: readonly T[], b: readonly T[], matches: (a: T, b: T) => boolean): boolean {
  return a.length === b.length && a.every((item, index) => b[index] !== undefined && matches(item, b[index]));
}

/** In a few signs: of how many clients a write was acknowledged soon → late, and the worst that became of one. */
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
  const worst = (['lost', 'dropped', 'in conflict'] as const).find((outcome) => outcomes.includes(outcome));
  const count = `${acknowledged('soon')} → ${acknowledged('late')}`;
  return worst === undefined ? count : `${count} ${writeOutcomeText(worst)}`;
}

function cellsOf(witness: Witness, played: Played, when: When, errors: string[]): Cell[] {
  const asked: Probe = witness[when];
  const { read, alone, shared } = asked;
  const slower = tookOf(alone.write) >= tookOf(shared.write) ? alone.write : shared.write;
  const isAlike = answerOf(alone.write, errors) === answerOf(shared.write, errors);
  const outcomes = [outcomeAlone(alone), outcomeShared(played, asked, when)].map(writeOutcomeText);
  const outcome = [...new Set(outcomes)].join(' / ');
  return [
    requestCell([read], isOld(played, asked, when) ? ' **stale**' : '', errors),
    requestCell(isAlike ? [slower] : [alone.write, shared.write], '', errors),
    { text: outcome, result: outcome, latencies: [] },
  ];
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
  return `${answerOf(record, errors)} ${duration(tookOf(record))}`;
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
  return ['lost', 'dropped', 'in conflict'].includes(outcome) ? `**${outcome}**` : outcome;
}
