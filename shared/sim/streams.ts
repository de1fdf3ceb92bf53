import type { Delivery } from './event-queue.ts';

/** The first pause of a stream that stood: Linux' least timeout of 0.2 s, and the way there and back. Milliseconds. */
const FIRST_PAUSE_MS = 210;
/** The first pause of one that is only being made: Linux' initial timeout (RFC 6298). Milliseconds. */
const OPENING_PAUSE_MS = 1000;
/** No pause between two attempts is longer (Linux' TCP_RTO_MAX). Milliseconds. */
const PAUSE_MAX_MS = 120_000;
/** The most messages that wait in one stream, unless told otherwise; beyond it they are lost, as in a full send buffer. */
const WAITING_MAX = 100;

/**
 * One direction of a TCP connection whose messages are not acknowledged. A lane tells the connections between two nodes
 * apart. Nodes by index.
 */
export type Stalled = {
  readonly from: number;
  readonly to: number;
  readonly lane: number;
  /** When the first message without an acknowledgement was sent. */
  readonly since: number;
  /** When the first one is sent again. */
  retryAt: number;
  /** How often that was tried. */
  attempts: number;
  /** True while the connection is only being made. */
  readonly isNew: boolean;
  /** True if the other end has closed it: this one finds out when it sends again. */
  isDead: boolean;
  /** The messages that wait, by number. */
  readonly waiting: Delivery[];
};

/** All streams as plain data. `closed`: those whose next message opens a new connection, as [from, to, lane]. */
export type StreamsState = {
  readonly stalled: readonly Stalled[];
  readonly closed: readonly (readonly [from: number, to: number, lane: number])[];
};

/** The streams between the nodes of a cluster. One that flows needs no record here. */
export class Streams {
  readonly #nodes: number;
  readonly #waitingMax: number;
  readonly #stalled = new Map<number, Stalled>();
  readonly #closed = new Map<number, readonly [from: number, to: number, lane: number]>();
  /** For each link, how many of its streams have a record. */
  readonly #records: Uint8Array;

  constructor(nodes: number, waitingMax = WAITING_MAX) {
    this.#nodes = nodes;
    this.#waitingMax = waitingMax;
    this.#records = new Uint8Array(nodes * nodes);
  }

  /** True if every stream from one node to another flows: the quick answer for nearly every message. */
  flow(from: number, to: number): boolean {
    return this.#records[from * this.#nodes + to] === 0;
  }

  find(from: number, to: number, lane: number): Stalled | undefined {
    return this.#stalled.get(this.#key(from, to, lane));
  }

  /** A message sent at `since` is not acknowledged: from now on others wait for it. */
  stall(from: number, to: number, lane: number, since: number, now: number): Stalled {
    const key = this.#key(from, to, lane);
    const isNew = this.#closed.delete(key);
    if (!isNew) this.#count(from, to, 1);
    const retryAt = Math.max(now, since + (isNew ? OPENING_PAUSE_MS : FIRST_PAUSE_MS));
    const stalled: Stalled = {
      from,
      to,
      lane,
      since,
      retryAt,
      attempts: 0,
      isNew,
      isDead: false,
      waiting: [],
    };
    this.#stalled.set(key, stalled);
    return stalled;
  }

  /** Takes a message in at its place. Returns one that is lost by that, for the stream holds no more. */
  hold(stalled: Stalled, delivery: Delivery): Delivery | null {
    const { waiting } = stalled;
    if (waiting.length >= this.#waitingMax) return delivery;
    let place = waiting.length;
    while (place > 0 && (waiting[place - 1]?.number ?? 0) > delivery.number) place--;
    waiting.splice(place, 0, delivery);
    return null;
  }

  /** An attempt has failed: the next pause is as long as all the waiting before it, but ends by `latest`. */
  postpone(stalled: Stalled, now: number, latest: number): void {
    stalled.attempts++;
    const waited = now - stalled.since + (stalled.isNew ? OPENING_PAUSE_MS : 0);
    stalled.retryAt = Math.min(now + Math.min(PAUSE_MAX_MS, waited), latest);
  }

  /** The stream flows again, or is no more. */
  end({ from, to, lane }: Stalled): void {
    if (this.#stalled.delete(this.#key(from, to, lane))) this.#count(from, to, -1);
  }

  /** True if the next message opens a new connection: from now on it stands. */
  opens(from: number, to: number, lane: number): boolean {
    if (!this.#closed.delete(this.#key(from, to, lane))) return false;
    this.#count(from, to, -1);
    return true;
  }

  /** True if a node has closed its connection to another, and has said nothing since. */
  isClosed(from: number, to: number, lane: number): boolean {
    return this.#closed.has(this.#key(from, to, lane));
  }

  /** Notes that the next message from one node to another opens a new connection. */
  close(from: number, to: number, lane: number): void {
    const key = this.#key(from, to, lane);
    if (this.#closed.has(key)) return;
    this.#closed.set(key, [from, to, lane]);
    this.#count(from, to, 1);
  }

  /** The streams that stand still, from the one that stalled first. */
  get stalled(): readonly Stalled[] {
    return [...this.#stalled.values()];
  }

  save(): StreamsState {
    return { stalled: this.stalled, closed: [...this.#closed.values()] };
  }

  load({ stalled, closed }: StreamsState): void {
    this.#stalled.clear();
    this.#closed.clear();
    this.#records.fill(0);
    for (const stream of stalled) {
      this.#stalled.set(this.#key(stream.from, stream.to, stream.lane), stream);
      this.#count(stream.from, stream.to, 1);
    }
    for (const [from, to, lane] of closed) this.close(from, to, lane);
  }

  #count(from: number, to: number, by: 1 | -1): void {
    const link = from * this.#nodes + to;
    this.#records[link] = (this.#records[link] ?? 0) + by;
  }

  #key(from: number, to: number, lane: number): number {
    return (lane * this.#nodes + from) * this.#nodes + to;
  }
}
