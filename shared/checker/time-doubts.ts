// A verdict stands only if it also holds under the reading of a file's times that is least favourable to it.

import { checkParts } from './check.ts';
import type { Consistency } from './consistencies.ts';
import type { OtherOrder } from './formats/ignored-times.ts';
import type { CheckOptions, Judgement } from './judgement.ts';
import type { HistoryPart } from './parts.ts';
import type { NumberedLine } from './prepare.ts';
import type { ReadHistory } from './read-history.ts';

/** A verdict, and how it was reached. */
export type CheckedVerdict = {
  readonly file: ReadHistory;
  readonly parts: readonly HistoryPart[];
  readonly verdict: Exclude<Judgement['verdict'], 'unknown'>;
  readonly consistency: Consistency;
  readonly options: Pick<CheckOptions, 'bound' | 'steps'>;
  readonly split: (lines: readonly NumberedLine[]) => HistoryPart[];
};

/** A bound that no history exceeds. */
const ENDLESS_BOUND = 1e15;

const TIMED_CONSISTENCIES: readonly Consistency[] = ['bounded-staleness', 'eventual'];

/** Why a verdict cannot be trusted, and what to change in the file. Null if it stands. */
export function reasonToWithhold(checked: CheckedVerdict): string | null {
  return doubtAboutOrder(checked) ?? doubtAboutDurations(checked);
}

function doubtAboutOrder(checked: CheckedVerdict): string | null {
  const { file, verdict, split } = checked;
  const decisive = file.otherOrders.find((order) => {
    const lines = leastFavourableReading(order, verdict);
    return lines === null || !holdsFor(split(lines()), order.hasDurations, checked);
  });
  if (decisive === undefined) return null;
  return `${file.unit} ${decisive.at} is out of order by ${decisive.field}, and the verdict may depend on the order of the events: ${adviceFor(decisive, file)}`;
}

/** Longer operations allow more orders, so they can only remove a violation. Null if the order has no such reading. */
function leastFavourableReading<Reading>(
  { loosest, strictest }: OtherOrder<Reading>,
  verdict: CheckedVerdict['verdict'],
): Reading | null {
  switch (verdict) {
    case 'violated':
      return loosest;
    case 'ok':
      return strictest;
    case 'vacuous':
      return strictest ?? loosest;
  }
}

function doubtAboutDurations(checked: CheckedVerdict): string | null {
  const { file, parts, consistency } = checked;
  const problem = TIMED_CONSISTENCIES.includes(consistency) ? durationProblem(file, parts) : null;
  if (problem === null || holdsFor(parts, false, checked)) return null;
  return `the verdict depends on how much time passed between operations, but ${problem}`;
}

/** Without durations, the bound is the one that is least favourable to the verdict. */
function holdsFor(
  reading: readonly HistoryPart[],
  hasDurations: boolean,
  { verdict, consistency, options }: CheckedVerdict,
): boolean {
  const isViolated = verdict === 'violated';
  const bound = hasDurations ? {} : { bound: isViolated ? ENDLESS_BOUND : 0 };
  const other = checkParts(reading, consistency, { ...options, ...bound }).verdict;
  return isViolated ? other === 'violated' : other === 'ok' || other === 'vacuous';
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
