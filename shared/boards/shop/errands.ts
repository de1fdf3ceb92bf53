import * as v from 'valibot';
import { errorKindOf, isCorrectRefusal, type ErrorKind } from '#shared/describe/outcome.ts';
import type { Entry } from '#shared/engine/command.ts';
import { operationId, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { Feature } from './design.ts';
import { countLeft, orderOf, priceOf, type Order, type Trip } from './trip.ts';

/** What a shopper was told. `refused` is a correct answer: sold out, or too few coins. `unknown` may take effect. */
export const ANSWERS = ['waiting', 'ok', 'refused', 'failed', 'unknown'] as const;
export type Answer = (typeof ANSWERS)[number];

/** The first request and two retries. */
export const ATTEMPTS_MAX = 3;

/** As on every board, so that a tap republishes only its sender's view. */
export const SHOP_REF_PREFIX = 'board-';

/** One request for an errand. `shopper`: a person's ID, or a bot's node. `attempt` counts from 1. */
export type Attempt = { readonly shopper: string; readonly feature: Feature; readonly attempt: number };

/** An errand counts once, by its latest request. `attempts`: the IDs of all its operations, in order. */
export type Errand = Pick<Attempt, 'shopper' | 'feature'> & {
  readonly attempts: readonly string[];
  readonly operation: OperationRecord;
};

/** An errand as its own node knows it. */
export type OwnErrand = {
  readonly order: Order;
  readonly answer: Answer;
  /** If the answer is `ok`: the price that was read, or the items or coins that were left. Null for a review. */
  readonly value: number | null;
  /** The client library's error, if the answer is `failed` or `unknown`. */
  readonly error: string | null;
  /** How long the answer took; 0 until it has come. Virtual milliseconds. */
  readonly waitedMs: number;
  readonly attempts: number;
  readonly canRetry: boolean;
  /** The ID of the latest request's operation. */
  readonly operation: string;
};

/** A wall counts thousands of answers many times a second, and telling an error's cause is slow. */
const failures = new WeakMap<OperationRecord, Answer>();

export function answerTo(operation: OperationRecord): Answer {
  if (operation.returned === null) return 'waiting';
  if (operation.class !== 'fail') return operation.class === 'ok' ? 'ok' : 'unknown';
  const answer = failures.get(operation) ?? (isCorrectRefusal(operation) ? 'refused' : 'failed');
  failures.set(operation, answer);
  return answer;
}

const errorKinds = new WeakMap<OperationRecord, ErrorKind>();

/** Whether it ended in an error that said neither yes nor no. */
export function wentUnanswered(operation: OperationRecord): boolean {
  if (!isError(answerTo(operation))) return false;
  const kind = errorKinds.get(operation) ?? errorKindOf(operation);
  errorKinds.set(operation, kind);
  return kind === 'unanswered';
}

export function isError(answer: Answer): boolean {
  return answer === 'failed' || answer === 'unknown';
}

/** For an answer that `isError`. A request that timed out before it wrote anything has `failed`, and was not refused. */
export function errorKindOfAnswer({ answer, error }: Pick<OwnErrand, 'answer' | 'error'>): ErrorKind {
  return errorKindOf({ class: answer === 'failed' ? 'fail' : 'info', error });
}

/** A checkout with an unknown outcome is not retried, because both requests could take effect. */
export function canRetry(operation: OperationRecord, attempts: number): boolean {
  const answer = answerTo(operation);
  const isSafe = answer === 'failed' || (answer === 'unknown' && operation.kind !== 'checkout');
  return isSafe && attempts < ATTEMPTS_MAX;
}

export function ownErrandOf(
  trip: Trip,
  feature: Feature,
  operation: OperationRecord,
  attempts: number,
): OwnErrand {
  const answer = answerTo(operation);
  const { id, invoked, returned, result, error } = operation;
  let value: number | null = null;
  if (answer === 'ok' && feature !== 'review')
    value = feature === 'price' ? priceOf(result?.value) : countLeft(trip, feature, result?.value);
  return {
    order: orderOf(feature, operation),
    answer,
    value,
    error: isError(answer) ? error : null,
    waitedMs: (returned ?? invoked) - invoked,
    attempts,
    canRetry: canRetry(operation, attempts),
    operation: id,
  };
}

/** A phone's own replica has an answer a moment before the server's view. `operations`: those of that replica. */
export function withLocalAnswer(
  trip: Trip,
  errand: OwnErrand,
  operations: readonly OperationRecord[],
): OwnErrand {
  const local =
    errand.answer === 'waiting' ? operations.find(({ id }) => id === errand.operation) : undefined;
  return local === undefined ? errand : ownErrandOf(trip, errand.order.feature, local, errand.attempts);
}

/** The request ID says whose errand a request is, and makes a double tap or a resent message count once. */
export function refOf({ number }: Trip, { shopper, feature, attempt }: Attempt): string {
  return `${SHOP_REF_PREFIX}${number}-${feature}-${attempt}-${shopper}`;
}

/** Null unless the request ID belongs to an errand of this trip. */
export function attemptOf(ref: string | null, { number }: Trip): Attempt | null {
  const [, trip, feature, attempt, shopper = ''] = /^board-(\d+)-(\w+)-(\d)-(.+)$/.exec(ref ?? '') ?? [];
  return Number(trip) === number && v.is(Feature, feature)
    ? { shopper, feature, attempt: Number(attempt) }
    : null;
}

/** Which operations belong to whose errands in one trip. */
export class ErrandLog {
  /** Operation IDs by shopper and feature. */
  readonly #attempts = new Map<string, Map<Feature, string[]>>();
  readonly #history: readonly OperationRecord[];
  readonly #records = new Map<string, OperationRecord>();
  #indexed = 0;
  /** The IDs of the operations that a retry has replaced. */
  readonly retried = new Set<string>();

  /** `history`: the cluster's operations, which go on growing. */
  constructor(history: readonly OperationRecord[]) {
    this.#history = history;
  }

  /** Adds the errands of a whole recording. A node numbers its operations in recording order. */
  addRecorded(entries: readonly Entry[], trip: Trip): void {
    const counts = new Map<NodeId, number>();
    for (const { command, ref } of entries) {
      if (command.kind !== 'operate') continue;
      const count = (counts.get(command.node) ?? 0) + 1;
      counts.set(command.node, count);
      const attempt = attemptOf(ref, trip);
      if (attempt !== null) this.add(attempt, operationId(command.node, count));
    }
  }

  /** Adding an attempt again has no effect. */
  add({ shopper, feature, attempt }: Attempt, id: string): void {
    const own = this.#attempts.get(shopper) ?? new Map<Feature, string[]>();
    const ids = own.get(feature) ?? [];
    ids[attempt - 1] = id;
    for (const earlier of ids.slice(0, attempt - 1)) this.retried.add(earlier);
    this.#attempts.set(shopper, own.set(feature, ids));
  }

  countAttempts(shopper: string, feature: Feature): number {
    return this.#attempts.get(shopper)?.get(feature)?.length ?? 0;
  }

  /** Null until a request has reached the shopper's node, which a paused node delays. */
  find(shopper: string, feature: Feature): Errand | null {
    for (let next = this.#history[this.#indexed]; next !== undefined; next = this.#history[++this.#indexed])
      this.#records.set(next.id, next);
    const attempts = this.#attempts.get(shopper)?.get(feature) ?? [];
    const operation = this.#records.get(attempts.at(-1) ?? '');
    return operation === undefined ? null : { shopper, feature, attempts, operation };
  }

  /** Whether the errand is ready for a further request. */
  acceptsNext(shopper: string, feature: Feature): boolean {
    const errand = this.find(shopper, feature);
    return errand === null
      ? this.countAttempts(shopper, feature) === 0
      : canRetry(errand.operation, errand.attempts.length);
  }

  /** The ID of the latest operation of each errand that was retried. */
  get latestRetries(): string[] {
    const errands = [...this.#attempts.values()].flatMap((own) => [...own.values()]);
    return errands.flatMap((ids) => (ids.length > 1 ? ids.slice(-1) : []));
  }

  get all(): Errand[] {
    return [...this.#attempts].flatMap(([shopper, own]) =>
      [...own.keys()].flatMap((feature) => this.find(shopper, feature) ?? []),
    );
  }
}
