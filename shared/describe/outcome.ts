import type { OperationKind, OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { failureOf, type Failure, type FailureCause } from './failure.ts';
import { valuesOf } from './values.ts';

/** How a request stands, as its client sees it. Every screen describes a request from this. */
export type RequestOutcome =
  | { readonly kind: 'pending'; readonly waitedMs: number }
  | { readonly kind: 'ok'; readonly values: readonly StoredValue[] }
  /** A write was answered but changed nothing, for example because its condition did not hold. */
  | { readonly kind: 'not-applied' }
  /** It was refused, and so had no effect. */
  | ({ readonly kind: 'failed' } & Failure)
  /** It went unanswered, but certainly had no effect, like a read that timed out. */
  | ({ readonly kind: 'abandoned' } & Failure)
  /** It went unanswered. It may have had an effect, or may still have one. */
  | ({ readonly kind: 'unknown' } & Failure);

export type OutcomeKind = RequestOutcome['kind'];

/** Jepsen's classes, and `open` for a pending request. Payloads and exports use these. */
export type OutcomeClass = OperationRecord['class'] | 'open';

type Reply = Pick<OperationRecord, 'invoked' | 'returned' | 'class' | 'error' | 'result'>;

const SILENCES: readonly FailureCause[] = ['timeout', 'disconnected'];

/**
 * The record's class says whether there may be an effect, never the error text: only the client library knows whether
 * it had sent a write before the same error. `now` is virtual time, and matters only for `waitedMs`.
 */
export function outcomeOf(record: Reply, now: number = record.invoked): RequestOutcome {
  const { invoked, error, result } = record;
  switch (outcomeClassOf(record)) {
    case 'open':
      return { kind: 'pending', waitedMs: Math.max(0, now - invoked) };
    case 'ok':
      return result?.applied === false ? { kind: 'not-applied' } : { kind: 'ok', values: valuesOf(result) };
    case 'fail': {
      const failure = failureOf(error ?? '');
      return { kind: SILENCES.includes(failure.cause) ? 'abandoned' : 'failed', ...failure };
    }
    case 'info':
      return { kind: 'unknown', ...failureOf(error ?? '') };
  }
}

/** For counting. A write that was not applied is `ok` here, because the system served it. */
export function outcomeClassOf(record: Pick<Reply, 'returned' | 'class'>): OutcomeClass {
  return record.returned === null ? 'open' : record.class;
}

const CORRECT_REFUSALS: readonly FailureCause[] = ['taken', 'sold-out', 'insufficient-funds'];

/** The application said no because of the data, as for a seat that is taken. The system has served such a request. */
export function isCorrectRefusal(record: Pick<Reply, 'class' | 'error'>): boolean {
  return record.class === 'fail' && CORRECT_REFUSALS.includes(failureOf(record.error ?? '').cause);
}

/**
 * Why a request was not served. `refused`: the system said that it would not carry it out. `unanswered`: it said
 * neither yes nor no, as in a timeout.
 */
export type ErrorKind = 'refused' | 'unanswered';

/** For a request that ended in an error. A read that times out had no effect, and was still not refused. */
export function errorKindOf(record: Pick<Reply, 'class' | 'error'>): ErrorKind {
  const isSilence = SILENCES.includes(failureOf(record.error ?? '').cause);
  return record.class === 'fail' && !isSilence ? 'refused' : 'unanswered';
}

/** For counting availability. */
export function servedClassOf(record: Pick<Reply, 'returned' | 'class' | 'error'>): OutcomeClass {
  return isCorrectRefusal(record) ? 'ok' : outcomeClassOf(record);
}

/** The shape and colour that each outcome is drawn with. Every unanswered request has the same, whatever its class. */
export const OUTCOME_MARKS: Readonly<Record<OutcomeKind, OutcomeClass>> = {
  pending: 'open',
  ok: 'ok',
  'not-applied': 'fail',
  failed: 'fail',
  abandoned: 'info',
  unknown: 'info',
};

/** For counts on screens, which go by the mark: `fail` counts refused requests, and `info` unanswered ones. */
export function markOf(record: Pick<Reply, 'returned' | 'class' | 'error'>): OutcomeClass {
  const outcomeClass = outcomeClassOf(record);
  return outcomeClass === 'fail' && errorKindOf(record) === 'unanswered' ? 'info' : outcomeClass;
}

/** True for requests whose outcome is the value that they return. */
export function returnsValue(kind: OperationKind): boolean {
  return kind === 'read' || kind === 'watch';
}

/** Whether a request belongs to a step that began at virtual time `since`. The wall and phones show only those that do. */
export function isInStep({ invoked, returned }: OperationRecord, since: number): boolean {
  return invoked >= since || returned === null || returned > since;
}
