// What the command `check` does with a file's text. It gives no verdict that depends on times which it cannot trust.

import { refuseAmbiguities } from './ambiguities.ts';
import { anomaliesOf } from './anomalies.ts';
import type { Anomaly } from './anomaly.ts';
import { checkParts } from './check.ts';
import type { Consistency } from './consistencies.ts';
import type { TimeDoubt } from './formats/event-order.ts';
import type { OtherOrder } from './formats/ignored-times.ts';
import type { Label, Model, Operation, Unit } from './history.ts';
import type { CheckOptions, Judgement } from './judgement.ts';
import { partOf, partsOf, type HistoryPart } from './parts.ts';
import type { NumberedLine } from './prepare.ts';
import { readHistory, withPositionUnit, type ReadHistory } from './read-history.ts';
import { timeFormatFor } from './time-format.ts';

export type FileOptions = Pick<CheckOptions, 'bound' | 'steps'> & {
  /** Null to infer it. */
  readonly model: Model | null;
  readonly consistency: Consistency;
};

export type CheckedFile = {
  readonly parts: readonly HistoryPart[];
  readonly judgement: Judgement;
  readonly anomalies: readonly Anomaly[];
  /** The keys whose lines have `judged: false`. */
  readonly untested: readonly Label[];
  readonly unit: Unit;
  readonly doubt: TimeDoubt | null;
  /** The verdict is `unknown` because of the file's times. Its reason says what to change. */
  readonly isWithheld: boolean;
};

/** A bound that no history exceeds. */
const ENDLESS_BOUND = 1e15;

/** Throws HistoryError. */
export function checkFile(text: string, options: FileOptions): CheckedFile {
  const file = readHistory(text);
  const { lines, unit, doubt } = file;
  const parts = withPositionUnit(unit, () => {
    const prepared = split(lines, options.model);
    for (const { history } of prepared) refuseAmbiguities(history);
    return prepared;
  });
  const untested = [...new Set(lines.flatMap(({ line }) => (line.judged === false ? [line.key] : [])))];
  const judgement = checkParts(parts, options.consistency, { ...options, findsEarliest: true });
  const reason = reasonToWithhold(file, parts, judgement.verdict, options);
  if (reason === null)
    return { parts, ...explained(parts, judgement, options), untested, unit, doubt, isWithheld: false };
  const { operations, keys } = judgement;
  const withheld: Judgement = { verdict: 'unknown', reason, operations, keys };
  return { parts, judgement: withheld, anomalies: [], untested, unit, doubt, isWithheld: true };
}

function split(lines: readonly NumberedLine[], model: Model | null): HistoryPart[] {
  return model === null ? partsOf(lines) : [partOf(lines, model)];
}

/** Null if the verdict also holds under the reading of the file's times that is least favourable to it. */
function reasonToWithhold(
  file: ReadHistory,
  parts: readonly HistoryPart[],
  verdict: Judgement['verdict'],
  options: FileOptions,
): string | null {
  if (verdict === 'unknown') return null;
  const { consistency, model } = options;
  const isViolated = verdict === 'violated';
  const holdsFor = (reading: readonly HistoryPart[], hasDurations: boolean): boolean => {
    const bound = hasDurations ? {} : { bound: isViolated ? ENDLESS_BOUND : 0 };
    const other = checkParts(reading, consistency, { ...options, ...bound }).verdict;
    return isViolated ? other === 'violated' : other === 'ok' || other === 'vacuous';
  };

  for (const order of file.otherOrders) {
    const lines = isViolated
      ? order.loosest
      : (order.strictest ?? (verdict === 'vacuous' ? order.loosest : null));
    if (lines === null || !holdsFor(split(lines(), model), order.hasDurations))
      return `${file.unit} ${order.at} is out of order by ${order.field}, and the verdict may depend on the order of the events: ${adviceFor(order, file)}`;
  }

  if (consistency !== 'bounded-staleness' && consistency !== 'eventual') return null;
  const problem = durationProblem(file, parts);
  if (problem === null || holdsFor(parts, false)) return null;
  return `the verdict depends on how much time passed between operations, but ${problem}`;
}

function adviceFor({ field }: OtherOrder<unknown>, { doubt, unit }: ReadHistory): string {
  if (field === 'index') return 'give every event an index that is a number, or remove the indexes';
  if (field !== 'time') return `if ${field} is the time, put it in a field named time; if not, remove it`;
  return doubt?.kind === 'unusable'
    ? `${unit} ${doubt.at}: ${doubt.reason}`
    : 'if the times are right, remove the indexes or sort the log by time; if not, remove the times';
}

function durationProblem(
  { hasDurations, doubt, unit }: ReadHistory,
  parts: readonly HistoryPart[],
): string | null {
  if (!hasDurations) return 'the events have no usable times: give each a field time, in nanoseconds';
  if (doubt?.kind === 'missing') return `${unit} ${doubt.at} has no time: give every event a time`;
  const calls = parts
    .flatMap(({ history }) => history.operations.map(({ call }) => call))
    .sort((a, b) => a - b);
  const duration = (calls.at(-1) ?? 0) - (calls[0] ?? 0);
  return duration > 0 && duration < 1
    ? 'the whole history lasts less than a millisecond: time is read as nanoseconds, and call and ret as milliseconds'
    : null;
}

/** Adds the anomalies. If the default format would print the times badly, all stories are written again in another. */
function explained(
  parts: readonly HistoryPart[],
  judgement: Judgement,
  options: FileOptions,
): Pick<CheckedFile, 'judgement' | 'anomalies'> {
  const anomalies = parts.flatMap(({ history }) => anomaliesOf(history));
  const stories = [judgement.witness ?? [], ...anomalies.map(({ operations }) => operations)];
  const timeFormat = timeFormatFor(
    parts.flatMap(({ history, plural }) => [...history.operations, ...plural]),
    stories,
  );
  if (timeFormat === null) return { judgement, anomalies };
  const format = (operations: readonly Operation[]): Operation[] =>
    operations.map((operation) => ({ ...operation, timeFormat }));
  const formatted = parts.map(({ history, plural }) => ({
    history: { ...history, operations: format(history.operations), failed: format(history.failed) },
    plural: format(plural),
  }));
  return {
    judgement: checkParts(formatted, options.consistency, { ...options, findsEarliest: true }),
    anomalies: formatted.flatMap(({ history }) => anomaliesOf(history)),
  };
}
