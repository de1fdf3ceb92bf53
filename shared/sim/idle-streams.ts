import { firstRetryAt, type Backoff } from './streams.ts';

// A partition also stalls idle TCP connections, because their keepalives are lost and retransmitted with backoff. One
// cut can stall very many streams (directions of a connection), so transport.ts tracks them here in bulk. A `lane` is
// one of the connections between two nodes.

/**
 * The streams that lost a keepalive to the same cut and have had nothing else to send. They retransmit at the
 * same times, so they share one record. `links` are encoded as from × node count + to, in ascending order.
 */
export type IdleStall = Backoff & { readonly lane: number; readonly links: Set<number> };

/** `ranges` is the run-length encoding of `links`. */
export type IdleStreamsState = readonly (Omit<IdleStall, 'links'> & {
  readonly ranges: readonly (readonly [first: number, length: number])[];
})[];

/** Stalled streams that carry only keepalives. transport.ts keeps each in at most one stall, and out of `Streams`. */
export class IdleStreams {
  #stalls: IdleStall[] = [];

  /** Whether any stream on this link is stalled here. */
  has(link: number): boolean {
    return this.#stalls.length > 0 && this.#stalls.some(({ links }) => links.has(link));
  }

  find(link: number, lane: number): IdleStall | undefined {
    return this.#stalls.find((stall) => stall.lane === lane && stall.links.has(link));
  }

  /** `since`: when the first lost keepalive is sent. */
  add(links: readonly number[], lane: number, since: number, now: number): IdleStall {
    const backoff = { since, retryAt: firstRetryAt(since, false, now), attempts: 0, isNew: false };
    const stall = { ...backoff, lane, links: new Set(links) };
    this.#stalls.push(stall);
    return stall;
  }

  remove(stall: IdleStall, link: number): void {
    stall.links.delete(link);
    if (stall.links.size === 0) this.#stalls = this.#stalls.filter((other) => other !== stall);
  }

  /** Removes this link from every stall. */
  removeLink(link: number): void {
    for (const stall of this.#stalls) this.remove(stall, link);
  }

  dueAt(now: number): IdleStall[] {
    return this.#stalls.filter(({ retryAt }) => retryAt === now);
  }

  save(): IdleStreamsState {
    return this.#stalls.map(({ links, ...stall }) => ({ ...stall, ranges: rangesOf(links) }));
  }

  load(state: IdleStreamsState): void {
    this.#stalls = state.map(({ ranges, ...stall }) => ({
      ...stall,
      links: new Set(ranges.flatMap(([first, length]) => Array.from({ length }, (_, i) => first + i))),
    }));
  }
}

function rangesOf(links: ReadonlySet<number>): [first: number, length: number][] {
  const ranges: [first: number, length: number][] = [];
  for (const link of links) {
    const last = ranges.at(-1);
    if (last !== undefined && last[0] + last[1] === link) last[1]++;
    else ranges.push([link, 1]);
  }
  return ranges;
}
