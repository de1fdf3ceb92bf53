import { flatten } from '#shared/wire/frame.ts';
import type { SeatInput } from '#shared/sim/timeline.ts';
import type { Connection } from './connection.ts';
import { sharedFrameInputs } from './shared-frames.ts';

/** The inputs of one frame: a browser has all of them or none. */
type SentFrame = {
  readonly before: number;
  readonly count: number;
  readonly flat: readonly unknown[];
  readonly at: number;
};

/** How long inputs are retained for a reconnecting browser, in real time. */
const RETENTION_MS = 10_000;
/** The interval between frames when time passes but the node has no inputs. */
const IDLE_FRAME_MS = 1000;
/** A digest report later than this indicates a bad connection or a slow phone. */
const LATE_MS = 2500;

/** A feed's access to the simulation, limited to its own node. */
export interface FeedSource {
  readonly run: string;
  readonly now: number;
  /** Whether other clusters get the very same input objects. */
  readonly isShared: boolean;
  /** Real milliseconds between two digest reports. */
  readonly reportEveryMs: number;
  /** How many inputs are retained for a reconnecting browser. */
  readonly retainedInputs: number;
  /** How many of the node's requests have no outcome yet. */
  readonly openRequests: number;
  /** Null if it would be expensive now. The report then waits for a later frame. */
  nodeDigest(): string | null;
  /** Sends the node's full state. */
  sendSeat(connection: Connection): void;
}

/** Streams one node's inputs to the browser that runs it. A browser that falls behind gets the full state instead. */
export class Feed {
  readonly #source: FeedSource;
  #connection: Connection | null = null;
  /** The number of inputs before those in `#pending`. */
  #before: number;
  #pending: unknown[] = [];
  #count = 0;
  #lastInput: SeatInput | null = null;
  #sent: SentFrame[] = [];
  #retained = 0;
  #sentAt = 0;
  #lastSentTime = -1;
  #reportAt: number;
  #expectedDigest: { readonly inputs: number; readonly digest: string; readonly at: number } | null = null;
  /** The browser has missed inputs and needs the full state. */
  #behind = false;
  /** The requests that were open at the last frame, and those that the node has received since. */
  #requests = 0;
  #hasNewRequest = false;

  constructor(source: FeedSource, inputs: number, firstReportAt: number) {
    this.#source = source;
    this.#before = inputs;
    this.#reportAt = firstReportAt;
  }

  take(input: SeatInput): void {
    flatten(input, this.#pending);
    this.#count++;
    this.#lastInput = input;
    if (input.input.kind !== 'operation') return;
    this.#hasNewRequest = true;
    this.#requests++;
  }

  /** Whether the browser has yet to learn the outcome of a request. */
  get awaitsOutcome(): boolean {
    return this.#requests > 0;
  }

  /** Whether a request has begun or ended since the last frame. Its student should see that without delay. */
  get hasRequestNews(): boolean {
    return this.#hasNewRequest || this.#source.openRequests < this.#requests;
  }

  /** Attaches a browser and sends it the inputs that it missed or, failing that, the full state. */
  attach(
    connection: Connection,
    resume: { run: string; inputs: number } | null,
    realNow: number,
  ): 'tail' | 'snapshot' {
    this.#connection = connection;
    this.#expectedDigest = null;
    const tail = resume === null || resume.run !== this.#source.run ? null : this.#tail(resume.inputs);
    if (tail === null || resume === null) {
      this.sendWhole(realNow);
      return 'snapshot';
    }
    this.#retainPending(realNow);
    this.#emit(resume.inputs, tail, realNow);
    return 'tail';
  }

  /** Attaches a browser that has no state for this node. The next flush sends it the full state. */
  attachBehind(connection: Connection): void {
    this.#connection = connection;
    this.#expectedDigest = null;
    this.#behind = true;
  }

  detach(): void {
    this.#connection = null;
    this.#expectedDigest = null;
  }

  /** Whether a browser is connected but falling behind. */
  lags(realNow: number): boolean {
    if (this.#connection === null) return false;
    return this.#behind || (this.#expectedDigest !== null && realNow - this.#expectedDigest.at >= LATE_MS);
  }

  /** Replaces the browser's state with the node's full state. */
  sendWhole(realNow: number): void {
    if (this.#connection === null) return;
    this.#retainPending(realNow);
    this.#behind = false;
    this.#expectedDigest = null;
    this.#source.sendSeat(this.#connection);
    this.#sentAt = realNow;
    this.#lastSentTime = this.#source.now;
  }

  /** Sends the inputs since the last frame, unless that was less than `gapMs` ago. Returns whether it sent anything. */
  flush(realNow: number, gapMs = 0): boolean {
    if (this.#connection === null) {
      if (this.#count > 0) this.#retainPending(realNow);
      return false;
    }
    if (!this.#behind && realNow - this.#sentAt < gapMs) return false;
    const timePassed = this.#source.now > this.#lastSentTime && realNow - this.#sentAt >= IDLE_FRAME_MS;
    if (this.#connection.congested) {
      this.#behind = true;
      this.#retainPending(realNow);
      return false;
    }
    if (this.#behind) {
      this.sendWhole(realNow);
      return true;
    }
    if (this.#count === 0 && !timePassed) return false;
    const before = this.#before;
    const last = this.#count > 0 && this.#source.isShared ? this.#lastInput : null;
    const flat = last === null ? this.#pending : sharedFrameInputs(last, this.#pending);
    this.#retainPending(realNow);
    this.#emit(before, flat, realNow);
    return true;
  }

  /** Whether the browser's digest matches; undefined if this digest was not requested. */
  compare(inputs: number, digest: string): boolean | undefined {
    const expected = this.#expectedDigest;
    if (expected === null || expected.inputs !== inputs) return undefined;
    this.#expectedDigest = null;
    return expected.digest === digest;
  }

  #emit(before: number, inputs: readonly unknown[], realNow: number): void {
    const digest = realNow >= this.#reportAt ? this.#source.nodeDigest() : null;
    const report = digest !== null;
    if (report) {
      this.#reportAt = realNow + this.#source.reportEveryMs;
      this.#expectedDigest = { inputs: this.#before, digest, at: realNow };
    }
    const { run, now } = this.#source;
    this.#connection?.send('frame', { run, now, before, inputs, report });
    this.#sentAt = realNow;
    this.#lastSentTime = now;
  }

  /** Moves pending inputs to the retained frames, and evicts old frames. */
  #retainPending(realNow: number): void {
    if (this.#count > 0) {
      this.#sent.push({ before: this.#before, count: this.#count, flat: this.#pending, at: realNow });
      this.#retained += this.#count;
      this.#before += this.#count;
      this.#pending = [];
      this.#count = 0;
      this.#hasNewRequest = false;
      if (this.#requests > 0) this.#requests = this.#source.openRequests;
    }
    const { retainedInputs } = this.#source;
    let dropped = 0;
    for (const { at, count } of this.#sent) {
      if (this.#retained <= retainedInputs && at >= realNow - RETENTION_MS) break;
      this.#retained -= count;
      dropped++;
    }
    if (dropped > 0) this.#sent.splice(0, dropped);
  }

  /** The inputs after the first `inputs`; null if they were evicted or the count is invalid. */
  #tail(inputs: number): unknown[] | null {
    if (inputs === this.#before + this.#count) return [];
    const first = this.#sent.findIndex((sent) => sent.before === inputs);
    const frames = first >= 0 ? this.#sent.slice(first) : inputs === this.#before ? [] : null;
    return frames === null ? null : [...frames.flatMap(({ flat }) => flat), ...this.#pending];
  }
}
