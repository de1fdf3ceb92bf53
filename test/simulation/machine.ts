import { createHash, type Hash } from 'node:crypto';
import { randomAt, streamSeed } from '#shared/base/random.ts';

/** A whole number from 0 to `bound - 1`. */
export type Chance = (bound: number) => number;

/** A stream of its own for each subject, so that a change in one does not move the others. */
export function chanceOf(seed: number, name: string): Chance {
  const stream = streamSeed(seed, name);
  let draws = 0;
  return (bound) => randomAt(stream, draws++) % bound;
}

export function pick<T>(items: readonly T[], chance: Chance): T {
  return items[chance(items.length)] as T;
}

type Event = { readonly at: number; readonly order: number; readonly task: () => void };

/** The date on which every run begins. */
const BEGINNING = Date.UTC(2026, 8, 1, 8);

/** Notes that are kept to be read by a person, and characters of each. */
const NOTES_KEPT = 100;
const NOTE_MAX = 400;
/** Characters that are digested together. */
const DIGESTED = 64 * 1024;

/** Virtual time, everything that is to happen in it, and a digest of all that did. Nothing here waits for the real world. */
export class Machine {
  #now = 0;
  #dateAhead = 0;
  #order = 0;
  readonly #eventQueue: Event[] = [];
  readonly #trace: Hash = createHash('md5');
  #undigested = '';
  readonly #notes: string[] = [];
  /** Points that the run came by, and how often. */
  readonly seen = new Map<string, number>();
  events = 0;
  /** Called after every event, when nothing more follows from it by itself. */
  afterEach: () => void = () => undefined;

  /** Milliseconds since the run began. */
  get now(): number {
    return this.#now;
  }

  /** The date that it believes, calendar milliseconds. */
  get date(): number {
    return BEGINNING + this.#dateAhead + Math.floor(this.#now);
  }

  /** Days go by, or the date is set: nothing else happens in them. */
  changeDate(milliseconds: number): void {
    this.#dateAhead += milliseconds;
  }

  /** The last notes, oldest first. */
  get notes(): readonly string[] {
    return this.#notes.slice(-NOTES_KEPT);
  }

  /** Computing takes time too. */
  spend(ms: number): void {
    this.#now += ms;
  }

  at(delay: number, task: () => void): void {
    push(this.#eventQueue, { at: this.#now + delay, order: this.#order++, task });
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.at(ms, resolve));
  }

  /** Writes down what happened. Two runs are the same when all their notes are. */
  note(text: string): void {
    const at = this.#now.toFixed(3);
    this.#undigested += `${at} ${text}\n`;
    if (this.#undigested.length > DIGESTED) this.#digest();
    this.#notes.push(`${at} ${text.length > NOTE_MAX ? `${text.slice(0, NOTE_MAX)}…` : text}`);
    if (this.#notes.length > 10 * NOTES_KEPT) this.#notes.splice(0, 9 * NOTES_KEPT);
  }

  saw(point: string): void {
    this.seen.set(point, (this.seen.get(point) ?? 0) + 1);
  }

  digest(): string {
    this.#digest();
    return this.#trace.copy().digest('hex');
  }

  /** Lets things happen, one after the other, until `isOver`. Everything that one sets off is done before the next. */
  async run(isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      const next = pop(this.#eventQueue);
      if (next === undefined) return;
      this.#now = Math.max(this.#now, next.at);
      this.events++;
      next.task();
      // When the event loop comes round, the queue of promises is empty. Their order is the engine's, and always the same.
      await new Promise((resolve) => setImmediate(resolve));
      this.afterEach();
    }
  }

  #digest(): void {
    this.#trace.update(this.#undigested);
    this.#undigested = '';
  }
}

function isBefore(a: Event, b: Event): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order);
}

function push(heap: Event[], event: Event): void {
  let i = heap.length;
  while (i > 0) {
    const up = (i - 1) >> 1;
    const above = heap[up] as Event;
    if (isBefore(above, event)) break;
    heap[i] = above;
    i = up;
  }
  heap[i] = event;
}

function pop(heap: Event[]): Event | undefined {
  const first = heap[0];
  const last = heap.pop();
  if (first === undefined || last === undefined || heap.length === 0) return first;
  let i = 0;
  for (;;) {
    let down = 2 * i + 1;
    if (down >= heap.length) break;
    if (down + 1 < heap.length && isBefore(heap[down + 1] as Event, heap[down] as Event)) down++;
    if (isBefore(last, heap[down] as Event)) break;
    heap[i] = heap[down] as Event;
    i = down;
  }
  heap[i] = last;
  return first;
}
