import { promisify } from 'node:util';
import { pipeline, Readable } from 'node:stream';
import { createGunzip, gunzip, gzip } from 'node:zlib';
import { classroomOf } from '../../shared/classroom/recording-id.ts';
import { LINE_BREAK } from './chain.ts';
import { FolderWatch } from './folder-watch.ts';
import { asPassingOwner, retryWrite, readPatiently } from './redis-retry.ts';
import type { RecordingBytes } from './redis-reader.ts';
import type { Holding, Order } from './owned.ts';
import { AT_ONCE, canGoOn, readStored } from './read-stored.ts';
import { firstLineOf } from './read-text.ts';
import { checkedId, isId } from './recording-name.ts';
import { RedisAside } from './redis-aside.ts';
import { RedisLog, type RedisDeps } from './redis-log.ts';
import {
  StoreError,
  type HowToOpen,
  type OpenedRecording,
  type RecordingLog,
  type Store,
  type StoredRecording,
} from './store.ts';

/** Packed bytes that are read at once: few at first, because often only the first line is wanted. */
const CHUNK_SIZE = { first: 16 * 1024, most: 4 * 1024 * 1024 };

/** From here on Redis has room only for the classes that it has. */
const FULL_FROM = 0.8;

const [pack, unpack] = [promisify(gzip), promisify(gunzip)];

/** Recordings in Redis. A class is written to by the process that owns it, and read by all. */
export class RedisStore implements Store {
  readonly aside: RedisAside;
  readonly #deps: RedisDeps;
  readonly #watch: FolderWatch;
  readonly #close: () => void;
  /** Numbers the texts that replace each other. */
  #puts = 0;

  /** `assure` throws when Redis cannot be written to; `close` ends the line to it. */
  constructor(deps: RedisDeps, line: { verify(): Promise<void>; close(): void }) {
    this.#deps = deps;
    // A busy disk can hold Redis up for a second. Classes that wait so long need not be told.
    this.#watch = new FolderWatch(() => line.verify().catch(() => line.verify()), deps.clock);
    this.#close = () => line.close();
    this.aside = new RedisAside(deps);
  }

  onProblem(listener: (reason: string | null) => void): void {
    this.#watch.onChange(listener);
  }

  list(newestMax: number | null = null): Promise<StoredRecording[]> {
    return this.#read('the list of recordings', () => this.#deps.reader.list('here', newestMax));
  }

  async create(id: string, lines: readonly string[]): Promise<RecordingLog> {
    const holding = this.#holdingOf(checkedId(id));
    if (id === classroomOf(id)) await this.#demandRoom();
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
    try {
      await retryWrite(this.#deps, holding, { verb: 'append', log: id, place: 0, bytes });
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      if (error.kind === 'unknown') await this.remove(id, false).catch(() => undefined);
      throw new StoreError('unwritable', `cannot create a recording: ${error.message}`);
    }
    return new RedisLog(this.#deps, holding, id, { length: bytes.length, packed: 0 });
  }

  async open(id: string, how: HowToOpen = AT_ONCE): Promise<OpenedRecording | undefined> {
    const found = await this.#find(checkedId(id), null);
    if (found === null) return undefined;
    const bytes = Buffer.concat([await this.#unpacked(id, found), found.text]);
    const { whole, reading, valid } = await readStored(bytes, how);
    if (!canGoOn(reading) || valid < found.packedSize) return { whole, reading, bytes: valid, log: null };
    const holding = this.#holdingOf(id);
    const rest = bytes.subarray(valid);
    if (rest.includes(LINE_BREAK)) await this.aside.keep(`${id}-rest`, rest);
    if (rest.length > 0)
      await retryWrite(this.#deps, holding, { verb: 'cut', log: id, place: valid, length: bytes.length });
    const log = new RedisLog(this.#deps, holding, id, { length: valid, packed: found.packedSize });
    // A write that was cut just before its line break left a whole line.
    if (bytes[valid - 1] !== LINE_BREAK) await log.append(['']);
    return { whole, reading, bytes: valid, log };
  }

  firstLine(id: string): Promise<string | undefined> {
    return firstLineOf(this, id);
  }

  async read(
    id: string,
    bytesMax: number | null,
  ): Promise<{ size: number; bytes: AsyncIterable<Uint8Array> } | undefined> {
    const found = isId(id) ? await this.#find(id, bytesMax) : null;
    if (found === null) return undefined;
    const all = found.packedSize + found.textLength;
    const size = bytesMax === null ? all : Math.min(all, bytesMax);
    return { size, bytes: firstBytes(this.#bytesOf(id, found), size) };
  }

  async readSide(id: string): Promise<string | undefined> {
    return (await this.#beside(checkedId(id), 'people'))?.toString('utf8');
  }

  writeSide(id: string, text: string): Promise<void> {
    return this.#put(checkedId(id), 'people', Buffer.from(`${text}\n`));
  }

  async appendSide(id: string, line: string, at: number): Promise<boolean> {
    const bytes = Buffer.from(`${line}\n`);
    try {
      await this.#order(checkedId(id), { verb: 'extend', log: id, number: ++this.#puts, place: at, bytes });
      return true;
    } catch (error) {
      // Redis has another text, after a failover to a replica that lagged, say.
      if (error instanceof StoreError && error.kind === 'broken') return false;
      throw error;
    }
  }

  async readSnapshot(id: string): Promise<string | undefined> {
    const packed = await this.#beside(checkedId(id), 'bookmark');
    return packed === null ? undefined : (await unpack(packed)).toString('utf8');
  }

  async writeSnapshot(id: string, lines: readonly string[] | null): Promise<void> {
    if (lines === null) return this.#order(checkedId(id), { verb: 'drop-bookmark', log: id });
    return this.#put(checkedId(id), 'bookmark', await pack(lines.map((line) => `${line}\n`).join('')));
  }

  stamp(id: string): Promise<string> {
    return this.#read(id, () => this.#deps.reader.stamp(id));
  }

  async remove(id: string, withSide: boolean): Promise<void> {
    if (!isId(id)) return;
    await this.#order(id, { verb: 'remove', log: id, people: withSide ? 'deleted' : 'stays' });
  }

  close(): Promise<void> {
    this.#watch.stop();
    this.#close();
    return Promise.resolve();
  }

  /** New classes must leave those that go on the room that they need. */
  async #demandRoom(): Promise<void> {
    const fullness = await this.#read('the memory usage of Redis', () => this.#deps.reader.fullness());
    if (fullness < FULL_FROM) return;
    const percent = Math.floor(100 * fullness);
    throw new StoreError(
      'unwritable',
      `cannot create a recording: Redis has used ${percent} % of its maxmemory`,
    );
  }

  #put(id: string, what: 'people' | 'bookmark', bytes: Buffer): Promise<void> {
    return this.#order(id, { verb: 'put', log: id, what, number: ++this.#puts, bytes });
  }

  async #order(id: string, order: Order): Promise<void> {
    const classroom = classroomOf(id);
    const holding = this.#deps.holdingOf(classroom);
    if (holding !== null) return retryWrite(this.#deps, holding, order);
    return asPassingOwner(this.#deps, classroom, (passing) => retryWrite(this.#deps, passing, order));
  }

  #holdingOf(id: string): Holding {
    const holding = this.#deps.holdingOf(classroomOf(id));
    if (holding !== null) return holding;
    throw new StoreError('unwritable', 'this server does not own the class');
  }

  #beside(id: string, what: 'people' | 'bookmark'): Promise<Buffer | null> {
    return this.#read(id, () => this.#deps.reader.beside(id, what));
  }

  #find(id: string, bytesMax: number | null): Promise<RecordingBytes | null> {
    return this.#read(id, () => this.#deps.reader.find(id, bytesMax));
  }

  async #unpacked(id: string, found: RecordingBytes): Promise<Buffer> {
    const chunks: Buffer[] = [];
    for await (const chunk of this.#packed(id, found.packedLength)) chunks.push(chunk);
    return chunks.length === 0 ? Buffer.alloc(0) : unpack(Buffer.concat(chunks));
  }

  async *#bytesOf(id: string, { packedLength, text }: RecordingBytes): AsyncGenerator<Buffer> {
    if (packedLength > 0) {
      const packed = Readable.from(this.#packed(id, packedLength));
      const unpacked = createGunzip();
      // What fails in between ends the stream that is read here.
      pipeline(packed, unpacked, () => undefined);
      for await (const chunk of unpacked) yield chunk as Buffer;
    }
    yield text;
  }

  async *#packed(id: string, length: number): AsyncGenerator<Buffer> {
    let chunk = CHUNK_SIZE.first;
    for (let from = 0; from < length; from += chunk, chunk = Math.min(4 * chunk, CHUNK_SIZE.most)) {
      const to = Math.min(from + chunk, length);
      const bytes = await this.#read(id, () => this.#deps.reader.packed(id, from, to));
      if (bytes.length < to - from)
        throw new StoreError('unreadable', `${id} was deleted while it was being read`);
      yield bytes;
    }
  }

  #read<T>(what: string, read: () => Promise<T>): Promise<T> {
    return readPatiently(this.#deps.clock, what, read);
  }
}

async function* firstBytes(chunks: AsyncIterable<Buffer>, size: number): AsyncGenerator<Uint8Array> {
  let left = size;
  if (left === 0) return;
  for await (const chunk of chunks) {
    yield chunk.subarray(0, left);
    left -= chunk.length;
    if (left <= 0) return;
  }
}
