import { classroomOf } from '#shared/classroom/recording-id.ts';
import { readIncrementally } from '#shared/recording/read.ts';
import type { Chunk, FileChange } from '#shared/wire/solo.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Aside, RecordingLog, Store } from '#server/stores/store.ts';

const RECORDING = 'recording/';
const encoder = new TextEncoder();

type File = { readonly chunks: string[]; bytes: number };

/** Text files in memory. A change takes effect once `save` has resolved. */
export class ChunkFiles {
  readonly #files = new Map<string, File>();
  readonly #save: (change: FileChange) => Promise<void>;

  /** `stored`: each file's chunks in order. */
  constructor(stored: readonly Chunk[], save: (change: FileChange) => Promise<void>) {
    this.#save = save;
    for (const chunk of stored) this.#apply(chunk);
  }

  get names(): string[] {
    return [...this.#files.keys()];
  }

  read(file: string): string | undefined {
    return this.#files.get(file)?.chunks.join('');
  }

  size(file: string): number {
    return this.#files.get(file)?.bytes ?? 0;
  }

  write(file: string, text: string): Promise<void> {
    return this.#change({ file, index: 0, text });
  }

  /** Appends to one file must not overlap. */
  append(file: string, text: string): Promise<void> {
    return this.#change({ file, index: this.#files.get(file)?.chunks.length ?? 0, text });
  }

  remove(file: string): Promise<void> {
    return this.#change({ file, index: 0, text: null });
  }

  async #change(change: FileChange): Promise<void> {
    await this.#save(change);
    this.#apply(change);
  }

  #apply({ file, index, text }: FileChange): void {
    if (index === 0) this.#files.delete(file);
    if (text === null) return;
    const found = this.#files.get(file) ?? { chunks: [], bytes: 0 };
    found.chunks.push(text);
    found.bytes += encoder.encode(text).length;
    this.#files.set(file, found);
  }
}

const nothing = (): Promise<undefined> => Promise.resolve(undefined);

const NOTHING_ASIDE: Aside = {
  list: () => Promise.resolve([]),
  readSide: () => Promise.resolve(undefined),
  put: nothing,
  restore: nothing,
  remove: nothing,
  renew: nothing,
  keep: nothing,
};

/** The store of a solo class. It keeps no restart snapshots, because a lesson is short enough to replay. */
export function chunkStore(files: ChunkFiles, clock: Clock): Store {
  const sideOf = (id: string): string => `people/${classroomOf(id)}`;
  const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
  const logOf = (file: string): RecordingLog => ({
    get length() {
      return files.size(file);
    },
    append: (lines) => files.append(file, textOf(lines)),
    sync: nothing,
    close: nothing,
  });
  return {
    list(ids) {
      const names = files.names.filter((file) => file.startsWith(RECORDING)).reverse();
      // Listed as touched just now, so that retention never deletes somebody's homework.
      const touched = clock.wall();
      const all = names.map((file) => ({
        id: file.slice(RECORDING.length),
        bytes: files.size(file),
        touched,
      }));
      return Promise.resolve(all.filter(({ id }) => ids?.includes(id) ?? true));
    },
    async create(id, lines) {
      await files.write(RECORDING + id, textOf(lines));
      return logOf(RECORDING + id);
    },
    async open(id, how) {
      const text = files.read(RECORDING + id);
      if (text === undefined) return undefined;
      const chunks = readIncrementally(text, null);
      let step = chunks.next();
      for (; step.done !== true; step = chunks.next()) await how?.pause();
      const reading = step.value;
      const bytes = encoder.encode(text.slice(0, reading.length)).length;
      // Chunks are written whole, so any damage is more than a torn last line.
      return { whole: true, reading, bytes, log: reading.damage === null ? logOf(RECORDING + id) : null };
    },
    firstLine: (id) => Promise.resolve(files.read(RECORDING + id)?.split('\n', 1)[0]),
    read(id, bytesMax) {
      const text = files.read(RECORDING + id);
      if (text === undefined) return nothing();
      const bytes = encoder.encode(text).subarray(0, bytesMax ?? undefined);
      return Promise.resolve({ size: bytes.length, bytes: oneChunk(bytes) });
    },
    readSide: (id) => Promise.resolve(files.read(sideOf(id))),
    writeSide: (id, text) => files.write(sideOf(id), `${text}\n`),
    async appendSide(id, line, at) {
      if (files.size(sideOf(id)) !== at) return false;
      await files.append(sideOf(id), `${line}\n`);
      return true;
    },
    readSnapshot: nothing,
    writeSnapshot: nothing,
    stamp: (id) => Promise.resolve(`${files.size(RECORDING + id)} ${files.size(sideOf(id))}`),
    async remove(id, withSide) {
      await files.remove(RECORDING + id);
      if (withSide) await files.remove(sideOf(id));
    },
    aside: NOTHING_ASIDE,
    close: nothing,
  };
}

async function* oneChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(bytes);
}
