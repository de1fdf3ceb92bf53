import { canonical } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { markOf } from '#shared/describe/outcome.ts';
import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
import type { Lesson } from '../lesson.ts';
import { describeOperation, type DecidingRequest } from '../questions/deciding-request.ts';
import { outcomeTimeOf } from './outcome-time.ts';
import type { Rehearsal } from './rehearsal.ts';
import { MAIN_RUN } from '../planning/scripts.ts';

/** An answer that rests on this many requests is a statistic, and quotes none. */
const STATISTIC_MIN = 13;

/** `earlier`: how many equal requests its node had sent before. */
type Quote = { readonly run: string; readonly operation: OperationRecord; readonly earlier: number };

/** By mark: `fail` counts refused requests, and `info` unanswered ones. */
export type RequestCounts = { readonly ok: number; readonly fail: number; readonly info: number };

/** What a class needs of a rehearsal. It is plain data and leaves out the runs, so it is cheap to send between threads. */
export type RehearsalSummary = Pick<Rehearsal, 'answer' | 'stills'> & {
  /** The last request of the class's own run that decided the answer. */
  readonly decidedBy: DecidingRequest | null;
  /** The script time at which replies have settled the prediction; null if more than replies settles it. */
  readonly outcomeAt: number | null;
  /** The requests that the result may quote, the latest last. */
  readonly quotes: readonly Quote[];
  /** For every run that was played. */
  readonly requests: ReadonlyMap<string, RequestCounts>;
};

export function summarizeRehearsal(lesson: Lesson, rehearsal: Rehearsal): RehearsalSummary {
  const { answer, stills, runs, evidence } = rehearsal;
  const operationsOf = (run: string): readonly OperationRecord[] => runs[run]?.operations ?? [];
  const last = evidence.findLast(({ run }) => run === MAIN_RUN)?.operation;
  const unique = new Map(evidence.map(({ run, operation }) => [operation, run]));
  return {
    answer,
    stills,
    decidedBy: last === undefined ? null : describeOperation(last),
    outcomeAt: outcomeTimeOf(lesson, rehearsal),
    quotes: (unique.size >= STATISTIC_MIN ? [] : [...unique]).map(([operation, run]) => {
      return { run, operation, earlier: equalRequestsBefore(operation, operationsOf(run)) };
    }),
    requests: new Map(keysOf(runs).map((run) => [run, countRequests(operationsOf(run))])),
  };
}

function equalRequestsBefore(operation: OperationRecord, operations: readonly OperationRecord[]): number {
  const request = canonical(describeOperation(operation).request);
  return operations
    .slice(0, operations.indexOf(operation))
    .filter(
      (other) => other.node === operation.node && canonical(describeOperation(other).request) === request,
    ).length;
}

function countRequests(operations: readonly OperationRecord[]): RequestCounts {
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const operation of dataOperations(operations)) {
    const mark = markOf(operation);
    counts[mark === 'open' ? 'info' : mark]++;
  }
  return counts;
}
