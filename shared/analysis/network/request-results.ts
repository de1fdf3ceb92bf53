import type { FailureCause } from '#shared/describe/failure.ts';
import { outcomeOf } from '#shared/describe/outcome.ts';
import { isAdministration, isWrite, type OperationRecord } from '#shared/sim/operation.ts';

/** Answers of the application, which say nothing about availability. */
export const ANSWERS: readonly FailureCause[] = [
  'taken',
  'sold-out',
  'insufficient-funds',
  'conflict',
  'locked',
];

/** Refusals that are about the request or the data. They share their cause with those of an unavailable system. */
const INVALID_REQUEST =
  /^(40[04] |KeeperErrorCode = (NoNode|NodeExists)|WRONGTYPE|ValidationException|Plan executor|\{precondition|You do not own|Invalid operation|DoNotRetry|mutex: lock|the (document|key|lock|two) |token \d+ is stale)|is not (a whole number|an integer|an amount)/;

/** A request that has waited this long is not being served. Virtual milliseconds. */
export const STALLED_MS = 3000;

/** A result counts until a request that was sent this much later has one too. Virtual milliseconds. */
const RECENT_MS = 10_000;

/** Whether a request has failed, or is still waiting, for lack of service. */
export function isUnserved(request: OperationRecord, now: number): boolean {
  const outcome = outcomeOf(request, now);
  if (outcome.kind === 'pending') return outcome.waitedMs >= STALLED_MS;
  if (!('cause' in outcome)) return false;
  return !ANSWERS.includes(outcome.cause) && !INVALID_REQUEST.test(request.error ?? '');
}

/** Null for a request that shows nothing about reads or writes. A watch or a lock may wait on a healthy cluster. */
export function accessOf(request: OperationRecord): 'reads' | 'writes' | null {
  const { kind, returned } = request;
  if (isAdministration(kind) || kind === 'watch' || (kind === 'lock' && returned === null)) return null;
  return isWrite(request) ? 'writes' : 'reads';
}

/** The requests of one node that decide its status: the last of each result. */
export type LatestResults = {
  served?: OperationRecord;
  failed?: OperationRecord;
  stalled?: OperationRecord;
};

/** What the recent requests of some nodes show. */
export type Evidence = {
  readonly served: 'all' | 'some' | 'none';
  /** The last recent request that was not served. */
  readonly failure: OperationRecord | undefined;
  /** Any request was served, even if not recently. */
  readonly hasServed: boolean;
  /** When the last result came; infinite while a request is waiting. */
  readonly at: number;
};

/** Null if there is no result. `electedAt`: when these nodes got a new leader, which outdates earlier failures. */
export function evidenceOf(results: readonly LatestResults[], electedAt: number): Evidence | null {
  const served: OperationRecord[] = [];
  const unserved: OperationRecord[] = [];
  for (const own of results) {
    if (own.served !== undefined) served.push(own.served);
    if (own.failed !== undefined && own.failed.invoked >= electedAt) unserved.push(own.failed);
    if (own.stalled !== undefined) unserved.push(own.stalled);
  }
  const all = [...served, ...unserved];
  if (all.length === 0) return null;
  const endOf = ({ returned }: OperationRecord): number => returned ?? Infinity;
  const lastSentAt = Math.max(...all.map(({ invoked }) => invoked));
  const isRecent = (request: OperationRecord): boolean => endOf(request) >= lastSentAt - RECENT_MS;
  const [failure] = unserved.filter(isRecent).sort((a, b) => b.invoked - a.invoked);
  return {
    served: failure === undefined ? 'all' : served.some(isRecent) ? 'some' : 'none',
    failure,
    hasServed: served.length > 0,
    at: Math.max(...all.map(endOf)),
  };
}
