import { contentOf } from '#shared/recording/codec.ts';
import { entryLine } from '#shared/recording/recording.ts';
import { KeyedMutex } from '#server/registry/keyed-mutex.ts';
import type { Clock } from '#server/base/clock.ts';
import { Recorder } from '#server/clusters/recording/recorder.ts';
import { RedisOwners } from '#server/owners/redis-owners.ts';
import type { RecordingReader } from '#server/stores/redis-reader.ts';
import type { FencedWriter } from '#server/stores/fenced-writer.ts';
import { RedisStore } from '#server/stores/redis-store.ts';
import { RedisNoReply } from '#server/stores/redis.ts';
import type { FakeClock } from '../clock.ts';
import type { RedisModel } from '../redis-model.ts';

const SILENT_AFTER_MS = 1000;

/** A class as far as its owner writes to it: what it has recorded, and the references of that. */
type Served = { readonly recorder: Recorder; readonly refs: Set<string>; seq: number };

export type World = {
  readonly clock: FakeClock;
  readonly model: RedisModel;
  /** A whole number below a bound. */
  readonly chance: (bound: number) => number;
  readonly id: string;
  /** Somebody was shown that this is recorded. */
  readonly onShown: (ref: string) => void;
};

/**
 * One of several processes that want the same class, with the product's leases and its store. It can be frozen, killed,
 * and cut off from Redis; what was on its way meanwhile arrives later.
 */
export class Rival {
  readonly owners: RedisOwners;
  readonly address: string;
  readonly #world: World;
  readonly #store: RedisStore;
  readonly #turns = new KeyedMutex();
  readonly #clock: Clock;
  #served: Served | null = null;
  #parked: (() => void)[] = [];
  #held: (() => void)[] = [];
  #isFrozen = false;
  #isCut = false;
  #isDead = false;
  #isClosing = false;
  #isPacking = false;

  constructor(world: World, port: number) {
    this.#world = world;
    const { clock, model } = world;
    const after = (ms: number, task: () => void) => clock.after(ms, () => this.#do(task));
    const every = (ms: number, task: () => void) => clock.every(ms, () => this.#do(task));
    this.#clock = { now: () => clock.now(), wall: () => clock.wall(), after, every };
    const owned: FencedWriter = {
      order: (holding, order) => {
        this.#isPacking = false;
        return this.#request(() => model.order(holding, order));
      },
      ownerOf: (id) => this.#request(() => model.ownerOf(id)),
    };
    this.address = `127.0.0.1:${port}`;
    this.owners = new RedisOwners(owned, this.#clock, {
      id: 'same',
      isLocal: () => true,
      onMisadvertised: () => undefined,
    });
    this.owners.standAt(this.address);
    this.owners.listen({
      taken: () => undefined,
      lost: () => undefined,
      dismissed: () => undefined,
      mustLeave: () => void this.#turns.take('class', () => this.#letGo()),
    });
    // After these, something is packed or unpacked in a thread.
    const reader: RecordingReader = {
      list: (where, ids) => model.list(where, ids),
      beside: (log, what) => model.beside(log, what),
      stamp: (log) => model.stamp(log),
      find: (log) => {
        this.#isPacking = this.#isClosing;
        return model.find(log, null);
      },
      packed: (log, from, to) => {
        this.#isPacking = true;
        return model.packed(log, from, to);
      },
    };
    const parts = {
      owned,
      reader,
      clock: this.#clock,
      holdingOf: (id: string) => this.owners.holdingOf(id),
    };
    this.#store = new RedisStore(parts, { verify: () => Promise.resolve(), close: () => undefined });
  }

  /** Whether it waits for the real world: virtual time must stand meanwhile. */
  get isPacking(): boolean {
    return this.#isPacking;
  }

  /** Whether it would show something of the class at this moment. */
  get shows(): boolean {
    return !this.#isDead && !this.#isFrozen && this.owners.holds(this.#world.id);
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  cutOff(): void {
    this.#isCut = true;
  }

  kill(): void {
    this.#isDead = true;
  }

  /** It goes on where it stood, and all that was on its way arrives at once. */
  recover(): void {
    this.#isFrozen = this.#isCut = false;
    for (const task of this.#held.splice(0)) task();
    for (const task of this.#parked.splice(0)) this.#do(task);
  }

  /** Records something under a reference. True when it is; false when it has to be asked for again. */
  record(ref: string): Promise<boolean> {
    return this.#turns.take('class', async () => {
      try {
        const served = (this.#served ??= await this.#open());
        if (served === null) return false;
        if (!served.refs.has(ref)) {
          const seq = served.seq + 1;
          const command = { kind: 'lock', locked: seq % 2 === 0 } as const;
          await served.recorder.append([contentOf(entryLine({ seq, at: seq, command, ref }))]);
          served.seq = seq;
          served.refs.add(ref);
        }
        if (this.owners.holds(this.#world.id)) this.#world.onShown(ref);
        return true;
      } catch {
        await this.#letGo();
        return false;
      }
    });
  }

  async #open(): Promise<Served | null> {
    const { id } = this.#world;
    if (!(await this.owners.take(id))) return null;
    const found = await this.#store.open(id).finally(() => (this.#isPacking = false));
    const { recording, chain } = found?.reading ?? { recording: null, chain: '' };
    if (!found?.log || recording === null) throw new Error('the recording cannot be gone on with');
    const gauge = { appended: () => undefined, synced: () => undefined };
    const recorder = new Recorder(found.log, chain, this.#clock, gauge, () => undefined);
    const refs = new Set(recording.entries.flatMap(({ ref }) => (ref === null ? [] : [ref])));
    return { recorder, refs, seq: recording.entries.length };
  }

  async #letGo(): Promise<void> {
    const served = this.#served;
    this.#served = null;
    this.#isClosing = true;
    await served?.recorder.close().catch(() => undefined);
    this.#isClosing = this.#isPacking = false;
    await this.owners.leave(this.#world.id);
  }

  #do(task: () => void): void {
    if (this.#isDead) return;
    if (this.#isFrozen) this.#parked.push(task);
    else task();
  }

  /** Asks Redis over a line that may be slow, or hold back the question or its answer. */
  #request<T>(attempt: () => Promise<T>): Promise<T> {
    const { clock, chance } = this.#world;
    return new Promise((resolve, reject) => {
      const give = (task: () => void) => {
        const late = () => void clock.after(1 + chance(chance(20) === 0 ? 400 : 3), task);
        if (this.#isCut) this.#held.push(late);
        else late();
      };
      const cancel = this.#clock.after(SILENT_AFTER_MS, () => reject(new RedisNoReply('no answer')));
      const answer = (tell: () => void) =>
        give(() =>
          this.#do(() => {
            cancel();
            tell();
          }),
        );
      give(
        () =>
          void attempt().then(
            (value) => answer(() => resolve(value)),
            (error: Error) => answer(() => reject(error)),
          ),
      );
    });
  }
}
