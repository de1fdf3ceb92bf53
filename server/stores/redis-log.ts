import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { Clock } from '../clock.ts';
import { retryWrite } from './redis-retry.ts';
import type { RecordingReader } from './redis-reader.ts';
import type { Holding, Owned } from './owned.ts';
import { StoreError, type RecordingLog } from './store.ts';

/** So much text is packed at once: a few milliseconds of work, and as small together as if it were one piece. */
const PACK_FROM = 256 * 1024;

const pack = promisify(gzip);

export type RedisDeps = {
  readonly owned: Owned;
  readonly reader: RecordingReader;
  readonly clock: Clock;
  /** As whom this process writes to a class that it serves; null where it does not. */
  readonly holdingOf: (classroom: string) => Holding | null;
};

/** One recording in Redis, a line an entry. What Redis has answered is on its disk, so `sync` has nothing to do. */
export class RedisLog implements RecordingLog {
  readonly #deps: RedisDeps;
  readonly #holding: Holding;
  readonly #id: string;
  #length: number;
  /** How much of it is packed. */
  #packed: number;
  #packing: Promise<void> | null = null;
  #broken: string | null = null;

  constructor(
    deps: RedisDeps,
    holding: Holding,
    id: string,
    size: { readonly length: number; readonly packed: number },
  ) {
    this.#deps = deps;
    this.#holding = holding;
    this.#id = id;
    this.#length = size.length;
    this.#packed = size.packed;
  }

  get length(): number {
    return this.#length;
  }

  async append(lines: readonly string[]): Promise<void> {
    this.#refuseWhenBroken();
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
    const order = { verb: 'append', log: this.#id, place: this.#length, bytes } as const;
    try {
      await retryWrite(this.#deps, this.#holding, order);
    } catch (error) {
      if (!(error instanceof StoreError) || error.kind !== 'unwritable')
        this.#broken ??= (error as Error).message;
      throw error;
    }
    this.#length += bytes.length;
    if (this.#length - this.#packed >= PACK_FROM) this.#packSoon();
  }

  sync(): Promise<void> {
    return this.#broken === null ? Promise.resolve() : Promise.reject(new StoreError('broken', this.#broken));
  }

  async close(): Promise<void> {
    await this.#packing;
    if (this.#broken !== null) return;
    this.#broken = 'the recording is closed';
    if (this.#length > this.#packed) await this.#pack();
  }

  #packSoon(): void {
    this.#packing ??= this.#pack().finally(() => {
      this.#packing = null;
    });
  }

  /** Packs what is written so far. It stays as it is where that fails: it is only larger then. */
  async #pack(): Promise<void> {
    const [place, size] = [this.#packed, this.#length - this.#packed];
    try {
      const found = await this.#deps.reader.find(this.#id, null);
      if (found?.packedSize !== place || found.text.length < size) return;
      const bytes = await pack(found.text.subarray(0, size));
      await retryWrite(this.#deps, this.#holding, { verb: 'pack', log: this.#id, place, size, bytes });
      this.#packed = place + size;
    } catch {
      // The next append tells what is wrong.
    }
  }

  #refuseWhenBroken(): void {
    if (this.#broken !== null) throw new StoreError('broken', this.#broken);
  }
}
