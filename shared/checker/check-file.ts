// What the command `check` does with a file's text. It gives no verdict that depends on times which it cannot trust.

import { refuseAmbiguities } from './ambiguities.ts';
import { anomaliesOf } from './anomalies.ts';
import type { Anomaly } from './anomaly.ts';
import { checkParts } from './check.ts';
import type { Consistency } from './consistencies.ts';
import type { EventOrder, TimeDoubt } from './formats/event-order.ts';
import type { Label, Model, Operation, Unit } from './history.ts';
import type { CheckOptions, Judgement } from './judgement.ts';
import { partOf, partsOf, type HistoryPart } from './parts.ts';
import type { NumberedLine } from './prepare.ts';
import { readHistory, withPositionUnit } from './read-history.ts';
import { reasonToWithhold } from './time-doubts.ts';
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
  readonly orderedBy: EventOrder;
  readonly doubt: TimeDoubt | null;
  /** The verdict is `unknown` because of the file's times. Its reason says what to change. */
  readonly isWithheld: boolean;
};

/** Throws HistoryError. */
export function checkFile(text: string, options: FileOptions): CheckedFile {
  const { model, consistency } = options;
  const split = (lines: readonly NumberedLine[]): HistoryPart[] =>
    model === null ? partsOf(lines) : [partOf(lines, model)];
  const file = readHistory(text);
  const { lines, unit, doubt, orderedBy } = file;
  const parts = withPositionUnit(unit, () => {
    const prepared = split(lines);
    for (const { history } of prepared) refuseAmbiguities(history);
    return prepared;
  });
  const untested = [...new Set(lines.flatMap(({ line }) => (line.judged === false ? [line.key] : [])))];
  const common = { parts, untested, unit, doubt, orderedBy };

  const judgement = checkParts(parts, consistency, { ...options, findsEarliest: true });
  const { verdict, operations, keys } = judgement;
  const reason =
    verdict === 'unknown' ? null : reasonToWithhold({ file, parts, verdict, consistency, options, split });
  if (reason === null) return { ...common, ...explained(parts, judgement, options), isWithheld: false };
  return {
    ...common,
    judgement: { verdict: 'unknown', reason, operations, keys },
    anomalies: [],
    isWithheld: true,
  };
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
