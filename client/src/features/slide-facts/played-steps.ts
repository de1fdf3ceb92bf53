import { valuesText } from '#shared/describe/values.ts';
import { outcomeOf, returnsValue, type OutcomeKind } from '#shared/describe/outcome.ts';
import { operationId, type OperationRecord } from '#shared/sim/operation.ts';
import type { Runs } from '#shared/teaching/grading/facts.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { compileRun, scriptOf } from '#shared/teaching/planning/scripts.ts';
import { stepsOf, type LessonStep } from '#shared/teaching/planning/steps.ts';

/** A step of a run. A request has its record as it stood at the end of the span in which it was looked up. */
export type PlayedStep = LessonStep & { readonly operation: OperationRecord | null };

/** A part of a run, in script time. It ends just before the steps at `until`, unless the run ends there. */
export type Span = { readonly run: string; readonly from: number; readonly until: number };

/** The steps of a span, with the earlier requests that were still waiting when it began. */
export function stepsIn(lesson: Lesson, runs: Runs, { run, from, until }: Span): PlayedStep[] {
  const isToEnd = until >= scriptOf(lesson, run).until;
  const records = new Map(runs[run]?.operations.map((operation) => [operation.id, operation]));
  const sentBy = new Map<string, number>();
  return stepsOf(compileRun(lesson, run)).flatMap((step): PlayedStep[] => {
    const { at, command } = step;
    if (at >= until && !isToEnd) return [];
    if (command.kind !== 'operate') return at >= from ? [{ ...step, operation: null }] : [];
    const count = (sentBy.get(command.node) ?? 0) + 1;
    sentBy.set(command.node, count);
    const record = records.get(operationId(command.node, count));
    if (record === undefined) return at >= from ? [{ ...step, operation: null }] : [];
    const answeredAt = record.returned ?? Infinity;
    if (at < from && answeredAt <= from) return [];
    const operation: OperationRecord =
      answeredAt <= until ? record : { ...record, returned: null, class: 'info', error: null, result: null };
    return [{ ...step, operation }];
  });
}

/** How a request ended. `value`: what a read returned. */
export function endingOf(operation: OperationRecord): { kind: OutcomeKind | 'returned'; value: string } {
  const outcome = outcomeOf(operation);
  return outcome.kind === 'ok' && returnsValue(operation.kind)
    ? { kind: 'returned', value: valuesText(outcome.values) }
    : { kind: outcome.kind, value: '' };
}
