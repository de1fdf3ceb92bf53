import { hasReturned, type Operation } from './history.ts';
import { LiveKey, type LiveVerdict } from './live-key.ts';

/** The maximum number of keys tracked. Further keys are undecided. */
const MAX_KEYS = 256;

/**
 * Checks registers for linearizability incrementally, with one `LiveKey` per key. Report each call and each return in
 * the order in which they happen. Most take a few comparisons, and memory is bounded. Writes of equal values are told
 * apart by version, or by ruling out overwritten ones. A key is undecided where that is not enough, if it has any
 * operation other than reads and writes, or past the limits on keys and retained writes.
 */
export class LiveCheck {
  readonly #keys = new Map<string, LiveKey>();
  readonly #others = new LiveKey('undecided');

  /** Reports a call. From now on, a write may be visible. */
  called(operation: Operation): void {
    this.#of(operation.key).called(operation);
  }

  /** Reports a return, and gives the key's current verdict. An operation that never returns needs no report. */
  returned(operation: Operation): LiveVerdict {
    const key = this.#of(operation.key);
    if (hasReturned(operation)) key.returned(operation);
    return key.verdict;
  }

  /** Reports a write that definitely had no effect, so no read may return its value. */
  failed(operation: Operation): LiveVerdict {
    const key = this.#of(operation.key);
    key.failed(operation);
    return key.verdict;
  }

  #of(name: string): LiveKey {
    const known = this.#keys.get(name);
    if (known !== undefined) return known;
    if (this.#keys.size === MAX_KEYS) return this.#others;
    const key = new LiveKey('ok');
    this.#keys.set(name, key);
    return key;
  }
}

/**
 * Replays a register's history to find the return time at which it stopped being linearizable. Null if it
 * never did, or if the incremental check cannot decide.
 */
export function firstViolationTime(operations: readonly Operation[]): number | null {
  const live = new LiveCheck();
  const events = operations.flatMap((operation) => {
    const call = { at: operation.call, isReturn: 0, operation };
    return hasReturned(operation) ? [call, { at: operation.ret, isReturn: 1, operation }] : [call];
  });
  events.sort((a, b) => a.at - b.at || a.isReturn - b.isReturn);
  for (const { at, isReturn, operation } of events) {
    if (isReturn === 0) live.called(operation);
    else if (live.returned(operation).kind === 'violated') return at;
  }
  return null;
}
