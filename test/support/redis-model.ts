import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { Clock } from '#server/base/clock.ts';
import type { RecordingReader, RecordingBytes } from '#server/stores/redis-reader.ts';
import type {
  ClassroomLease,
  WriteCommand,
  FencedWriteOutcome,
  FencedWriter,
} from '#server/stores/fenced-writer.ts';
import { RedisNoReply } from '#server/stores/redis.ts';
import type { StoredRecording } from '#server/stores/store.ts';

type Recording = { packedSize: number; packed: Buffer; text: Buffer };
type Put = { token: string; number: number; text: Buffer };

const EMPTY = Buffer.alloc(0);

/** What the scripts do, in memory: a second telling of the same rules, to which tests hold the first one. */
export class RedisModel implements FencedWriter, RecordingReader {
  readonly #clock: Clock;
  readonly #owners = new Map<string, { token: string; until: number }>();
  readonly #recordings = new Map<string, Recording>();
  readonly #here = new Map<string, number>();
  readonly #aside = new Map<string, number>();
  readonly #people = new Map<string, Put>();
  readonly #peopleAside = new Map<string, Put>();
  readonly #snapshots = new Map<string, Put>();
  /** Called before each order: it may throw RedisRefusal or RedisNoReply. */
  onOrder: ((order: WriteCommand) => void) | null = null;
  /** Of so many orders from now on nobody hears that they were carried out. */
  answersLost = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  order(holding: ClassroomLease, order: WriteCommand): Promise<FencedWriteOutcome> {
    return new Promise((resolve) => {
      this.onOrder?.(order);
      const outcome = this.#do(holding, order);
      if (this.answersLost > 0) {
        this.answersLost--;
        throw new RedisNoReply('no answer');
      }
      resolve(outcome);
    });
  }

  ownerOf(classroom: string): Promise<string | null> {
    return Promise.resolve(this.#owner(classroom));
  }

  list(where: 'here' | 'aside', ids?: readonly string[]): Promise<StoredRecording[]> {
    const found = [...(where === 'here' ? this.#here : this.#aside)].map(([id, touched]) => {
      const { packedSize, text } = this.#recordings.get(id) ?? { packedSize: 0, text: EMPTY };
      return { id, touched, bytes: packedSize + text.length };
    });
    // Redis has those of the same time in the order of their names.
    found.sort((a, b) => b.touched - a.touched || (a.id < b.id ? 1 : -1));
    return Promise.resolve(found.filter(({ id }) => ids?.includes(id) ?? true));
  }

  find(log: string, bytesMax: number | null): Promise<RecordingBytes | null> {
    if (!this.#here.has(log)) return Promise.resolve(null);
    const { packedSize, packed, text } = this.#recordings.get(log) ?? {
      packedSize: 0,
      packed: EMPTY,
      text: EMPTY,
    };
    const wanted = Math.max(0, (bytesMax ?? Infinity) - packedSize);
    return Promise.resolve({
      packedSize,
      packedLength: packed.length,
      textLength: text.length,
      text: text.subarray(0, wanted),
    });
  }

  packed(log: string, from: number, to: number): Promise<Buffer> {
    return Promise.resolve((this.#recordings.get(log)?.packed ?? EMPTY).subarray(from, to));
  }

  beside(log: string, what: 'people' | 'peopleAside' | 'bookmark'): Promise<Buffer | null> {
    const people = what === 'people' ? this.#people : this.#peopleAside;
    const put = what === 'bookmark' ? this.#snapshots.get(log) : people.get(classroomOf(log));
    return Promise.resolve(put?.text ?? null);
  }

  fullness(): Promise<number> {
    return Promise.resolve(0);
  }

  stamp(log: string): Promise<string> {
    const people = this.#people.get(classroomOf(log));
    return Promise.resolve([this.#here.get(log), people?.token, people?.number].join(' '));
  }

  #owner(classroom: string): string | null {
    const owner = this.#owners.get(classroom);
    return owner !== undefined && owner.until > this.#clock.now() ? owner.token : null;
  }

  #do({ classroom, token }: ClassroomLease, order: WriteCommand): FencedWriteOutcome {
    const owner = this.#owner(classroom);
    if (owner !== token && (order.verb !== 'take' || owner !== null)) return 'not-owner';
    switch (order.verb) {
      case 'take':
      case 'keep':
        this.#owners.set(classroom, { token, until: this.#clock.now() + order.forMs });
        return 'done';
      case 'leave':
        this.#owners.delete(classroom);
        return 'done';
      case 'append':
      case 'cut':
      case 'pack':
        return this.#write(order);
      case 'load': {
        const { log, at, size, bytes, rest } = order;
        if (this.#recordings.has(log)) return 'differs';
        this.#recordings.set(log, { packedSize: size, packed: bytes, text: rest });
        this.#here.set(log, at);
        return 'done';
      }
      case 'put': {
        const [all, key] =
          order.what === 'people' ? [this.#people, classroomOf(order.log)] : [this.#snapshots, order.log];
        const last = all.get(key);
        if (last?.token !== token || last.number <= order.number)
          all.set(key, { token, number: order.number, text: order.bytes });
        return 'done';
      }
      case 'extend': {
        const last = this.#people.get(classroomOf(order.log));
        if (last?.token !== token) return 'differs';
        if (last.number >= order.number) return 'done';
        if (last.text.length !== order.place) return 'differs';
        Object.assign(last, { number: order.number, text: Buffer.concat([last.text, order.bytes]) });
        return 'done';
      }
      default:
        this.#tidy(order);
        return 'done';
    }
  }

  #write(order: WriteCommand & { verb: 'append' | 'cut' | 'pack' }): FencedWriteOutcome {
    const { log, place } = order;
    const recording = this.#recordings.get(log) ?? { packedSize: 0, packed: EMPTY, text: EMPTY };
    const { packedSize, packed, text } = recording;
    const length = packedSize + text.length;
    if (order.verb === 'pack') {
      if (packedSize === place + order.size) return 'done';
      if (packedSize !== place || text.length < order.size) return 'differs';
      this.#recordings.set(log, {
        packedSize: place + order.size,
        packed: Buffer.concat([packed, order.bytes]),
        text: text.subarray(order.size),
      });
      return 'done';
    }
    if (place > 0 && !this.#here.has(log)) return 'differs';
    if (order.verb === 'cut') {
      if (length === place) return 'done';
      if (length !== order.length || place < packedSize) return 'differs';
      this.#recordings.set(log, { ...recording, text: text.subarray(0, place - packedSize) });
      return 'done';
    }
    const { bytes } = order;
    const end = text.subarray(Math.max(0, text.length - bytes.length));
    if (bytes.length > 0 && length === place + bytes.length && end.equals(bytes)) return 'done';
    if (length !== place) return 'differs';
    this.#recordings.set(log, { ...recording, text: Buffer.concat([text, bytes]) });
    this.#here.set(log, this.#clock.wall());
    return 'done';
  }

  #tidy(order: WriteCommand & { log: string }): void {
    const { log } = order;
    const classroom = classroomOf(log);
    switch (order.verb) {
      case 'drop-bookmark':
        this.#snapshots.delete(log);
        return;
      case 'remove':
        if (order.people === 'deleted') this.#people.delete(classroom);
        if (!this.#aside.has(log)) this.#forget(log);
        return;
      case 'remove-aside':
        if (!this.#aside.has(log)) return;
        this.#peopleAside.delete(classroom);
        this.#forget(log);
        return;
      case 'set-aside':
        if (!this.#here.delete(log)) return;
        this.#aside.set(log, order.at);
        this.#snapshots.delete(log);
        if (order.people === 'with it') move(this.#people, this.#peopleAside, classroom);
        if (order.people === 'deleted') this.#people.delete(classroom);
        return;
      case 'bring-back':
        if (!this.#aside.delete(log)) return;
        this.#here.set(log, order.at);
        move(this.#peopleAside, this.#people, classroom);
        return;
      case 'renew':
        if (this.#here.has(log)) this.#here.set(log, order.at);
        return;
    }
  }

  #forget(log: string): void {
    for (const all of [this.#here, this.#aside, this.#recordings, this.#snapshots]) all.delete(log);
  }
}

function move(from: Map<string, Put>, to: Map<string, Put>, classroom: string): void {
  const put = from.get(classroom);
  if (put === undefined) return;
  from.delete(classroom);
  to.set(classroom, put);
}
