import { promisify } from 'node:util';
import { pipeline, Readable } from 'node:stream';
import { createGunzip, gunzip, gzip } from 'node:zlib';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { LINE_BREAK } from './chain.ts';
import { FolderWatch } from './folder-watch.ts';
import { withTemporaryLease, retryWrite, readWithRetry } from './redis-retry.ts';
import type { RecordingBytes } from './redis-reader.ts';
import type { ClassroomLease, WriteCommand } from './fenced-writer.ts';
import { AT_ONCE, isResumable, readStored } from './read-stored.ts';
import { firstLineOf } from './read-text.ts';
import { checkedId, isId } from './recording-name.ts';
import { RedisAside } from './redis-aside.ts';
import { RedisLog, type RedisDeps } from './redis-log.ts';
import type { AppendOnlyRewriter } from './redis-rewrite.ts';
import {
  StoreError,
  type OpenOptions,
  type OpenedRecording,
  type RecordingLog,
  type Store,
  type StoredRecording,
} from './store.ts';

/** Compressed bytes per read. The first read is small, because often only the first line is needed. */
const CHUNK_SIZE = { first: 16 * 1024, most: 4 * 1024 * 1024 };

/** From this fraction of `maxmemory`, new classes are refused. */
const MEMORY_THRESHOLD = 0.8;

const [pack, unpack] = [promisify(gzip), promisify(gunzip)];

/** Recordings in Redis. Only a class's owner writes to it; any process can read it. */
export class RedisStore implements Store {
  readonly aside: RedisAside;
  readonly #deps: RedisDeps;
  readonly #watch: FolderWatch;
  readonly #close: () => void;
  readonly #rewriter: AppendOnlyRewriter | undefined;
  /** Sequence number for `put` and `extend`, which lets Redis ignore delayed writes. */
  #writeNumber = 0;

  /** `verify` throws if Redis is not writable; `close` closes the connection. A store that only reads has no `rewriter`. */
  constructor(
    deps: RedisDeps,
    line: { verify(): Promise<void>; close(): void },
    rewriter?: AppendOnlyRewriter,
  ) {
    this.#deps = deps;
    this.#rewriter = rewriter;
    // Check twice: a busy disk can stall Redis for a second, which is not worth reporting.
    this.#watch = new FolderWatch(() => line.verify().catch(() => line.verify()), deps.clock);
    this.#close = () => line.close();
    this.aside = new RedisAside(deps);
  }

  onProblem(listener: (reason: string | null) => void): void {
    this.#watch.onChange(listener);
  }

  list(ids?: readonly string[]): Promise<StoredRecording[]> {
    return this.#read('the list of recordings', () => this.#deps.reader.list('here', ids));
  }

  async create(id: string, lines: readonly string[]): Promise<RecordingLog> {
    const lease = this.#requireLease(checkedId(id));
    if (id === classroomOf(id)) await this.#checkFreeMemory();
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
    try {
      await retryWrite(this.#deps, lease, { verb: 'append', log: id, place: 0, bytes });
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      if (error.kind === 'unknown') await this.remove(id, false).catch(() => undefined);
      throw new StoreError('unwritable', `cannot create a recording: ${error.message}`);
    }
    return new RedisLog(this.#deps, lease, id, { length: bytes.length, packed: 0 });
  }

  async open(id: string, how: OpenOptions = AT_ONCE): Promise<OpenedRecording | undefined> {
    const found = await this.#find(checkedId(id), null);
    if (found === null) return undefined;
    const bytes = Buffer.concat([await this.#unpacked(id, found), found.text]);
    const { whole, reading, valid } = await readStored(bytes, how);
    if (!isResumable(reading) || valid < found.packedSize) return { whole, reading, bytes: valid, log: null };
    const lease = this.#requireLease(id);
    const rest = bytes.subarray(valid);
    if (rest.includes(LINE_BREAK)) await this.aside.keep(`${id}-rest`, rest);
    if (rest.length > 0)
      await retryWrite(this.#deps, lease, { verb: 'cut', log: id, place: valid, length: bytes.length });
    const log = new RedisLog(this.#deps, lease, id, { length: valid, packed: found.packedSize });
    // A write torn just before its newline left a valid line; add the newline.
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
    return (await this.#readSideData(checkedId(id), 'people'))?.toString('utf8');
  }

  writeSide(id: string, text: string): Promise<void> {
    return this.#put(checkedId(id), 'people', Buffer.from(`${text}\n`));
  }

  async appendSide(id: string, line: string, at: number): Promise<boolean> {
    const bytes = Buffer.from(`${line}\n`);
    try {
      await this.#order(checkedId(id), {
        verb: 'extend',
        log: id,
        number: ++this.#writeNumber,
        place: at,
        bytes,
      });
      return true;
    } catch (error) {
      // Redis has different content, for example after a failover to a lagging replica.
      if (error instanceof StoreError && error.kind === 'broken') return false;
      throw error;
    }
  }

  async readSnapshot(id: string): Promise<string | undefined> {
    const packed = await this.#readSideData(checkedId(id), 'bookmark');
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

  purgeErased(): Promise<boolean> {
    return this.#rewriter?.request() ?? Promise.resolve(false);
  }

  async close(): Promise<void> {
    this.#watch.stop();
    await this.#rewriter?.close();
    this.#close();
  }

  /** Refuses a new class when Redis is nearly full, to leave memory for running classes. */
  async #checkFreeMemory(): Promise<void> {
    const fullness = await this.#read('the memory usage of Redis', () => this.#deps.reader.fullness());
    if (fullness < MEMORY_THRESHOLD) return;
    const percent = Math.floor(100 * fullness);
    throw new StoreError(
      'unwritable',
      `cannot create a recording: Redis has used ${percent} % of its maxmemory`,
    );
  }

  #put(id: string, what: 'people' | 'bookmark', bytes: Buffer): Promise<void> {
    return this.#order(id, { verb: 'put', log: id, what, number: ++this.#writeNumber, bytes });
  }

  async #order(id: string, order: WriteCommand): Promise<void> {
    const classroom = classroomOf(id);
    const lease = this.#deps.holdingOf(classroom);
    if (lease !== null) return retryWrite(this.#deps, lease, order);
    return withTemporaryLease(this.#deps, classroom, (temporaryLease) =>
      retryWrite(this.#deps, temporaryLease, order),
    );
  }

  #requireLease(id: string): ClassroomLease {
    const lease = this.#deps.holdingOf(classroomOf(id));
    if (lease !== null) return lease;
    throw new StoreError('unwritable', 'this server does not own the class');
  }

  #readSideData(id: string, what: 'people' | 'bookmark'): Promise<Buffer | null> {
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
      // Errors surface in the loop below, because `pipeline` destroys the stream with them.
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
    return readWithRetry(this.#deps.clock, what, read);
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
