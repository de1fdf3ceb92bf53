import type { RequestResult } from './request-result.ts';

/** How many recent request IDs are remembered. */
const REQUEST_IDS_MAX = 10_000;

/** A command's sequence number, or its refusal. */
export type Recorded = RequestResult<{ seq: number }>;

/**
 * Makes commands idempotent. A client whose acknowledgement was lost retries with the same request ID, and that must
 * not cause a second write or partition.
 */
export class RequestIds {
  readonly #seqs: Map<string, number>;
  readonly #pending = new Map<string, Promise<Recorded>>();

  /** `known`: request IDs and their sequence numbers, oldest first. */
  constructor(known: Iterable<readonly [ref: string, seq: number]> = []) {
    this.#seqs = new Map(known);
  }

  find(ref: string): Recorded | Promise<Recorded> | undefined {
    const seq = this.#seqs.get(ref);
    return seq === undefined ? this.#pending.get(ref) : { ok: true, seq };
  }

  /** The remembered request IDs and their sequence numbers, oldest first. */
  latest(): [ref: string, seq: number][] {
    return [...this.#seqs];
  }

  pending(ref: string, result: Promise<Recorded>): void {
    this.#pending.set(ref, result);
    const forget = () => this.#pending.delete(ref);
    result.then(forget, forget);
  }

  recorded(ref: string, seq: number): void {
    if (this.#seqs.has(ref)) return;
    this.#seqs.set(ref, seq);
    if (this.#seqs.size <= REQUEST_IDS_MAX) return;
    const oldest = this.#seqs.keys().next();
    if (!oldest.done) this.#seqs.delete(oldest.value);
  }
}
