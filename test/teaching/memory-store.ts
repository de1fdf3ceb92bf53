import { Readable } from 'node:stream';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { AT_ONCE, readStored } from '#server/stores/read-stored.ts';
import { StoreError, type RecordingLog, type Store } from '#server/stores/store.ts';

/** What survives the server. */
export class Medium {
  readonly recordings = new Map<string, string>();
  readonly sides = new Map<string, string>();
  readonly snapshots = new Map<string, string>();
  /** Calls on recordings. */
  readonly counts = { appends: 0, syncs: 0 };
  /** While it is set, every write waits for it. */
  stall: Promise<void> | null = null;
  /** While it is set, every read of a recording waits for it. */
  readStall: Promise<void> | null = null;
  isFull = false;
}

/** A store for one life of a server. After `kill` nothing that the server does has any effect, or any answer. */
export function openMemoryStore(medium: Medium): Store & { kill(): void } {
  let isAlive = true;
  const { recordings, sides, snapshots } = medium;
  const write = async (change: () => unknown) => {
    await medium.stall;
    if (!isAlive) await new Promise(() => undefined);
    if (medium.isFull) throw new StoreError('unwritable', 'the disk is full');
    change();
  };
  const textOf = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');
  const logOf = (id: string): RecordingLog => {
    const log = {
      length: Buffer.byteLength(recordings.get(id) ?? ''),
      append: (lines) =>
        write(() => {
          recordings.set(id, recordings.get(id) + textOf(lines));
          log.length += Buffer.byteLength(textOf(lines));
          medium.counts.appends++;
        }),
      sync: async () => void medium.counts.syncs++,
      close: async () => undefined,
    };
    return log;
  };
  return {
    kill: () => void (isAlive = false),
    list: async (ids) =>
      [...recordings]
        .filter(([id]) => ids?.includes(id) ?? true)
        .map(([id, text]) => ({ id, bytes: text.length, touched: 0 })),
    create: async (id, lines) => {
      await write(() => recordings.set(id, textOf(lines)));
      return logOf(id);
    },
    open: async (id, how = AT_ONCE) => {
      if (!recordings.has(id)) return undefined;
      const { whole, reading, valid } = await readStored(Buffer.from(recordings.get(id)), how);
      return { whole, reading, bytes: valid, log: logOf(id) };
    },
    firstLine: async (id) => recordings.get(id)?.split('\n', 1)[0],
    read: async (id) => {
      if (medium.readStall !== null) await medium.readStall;
      if (!recordings.has(id)) return undefined;
      const bytes = Buffer.from(recordings.get(id));
      return { size: bytes.length, bytes: Readable.from([bytes]) };
    },
    readSide: async (id) => sides.get(classroomOf(id)),
    writeSide: (id, text) => write(() => sides.set(classroomOf(id), text)),
    appendSide: (id, line) =>
      write(() => sides.set(classroomOf(id), `${sides.get(classroomOf(id))}\n${line}`)).then(() => true),
    readSnapshot: async (id) => snapshots.get(id),
    writeSnapshot: (id, lines) =>
      write(() => (lines === null ? snapshots.delete(id) : snapshots.set(id, textOf(lines)))),
    stamp: async (id) => String(recordings.get(id)?.length),
    remove: (id) => write(() => recordings.delete(id)),
    aside: { list: async () => [] },
    close: async () => undefined,
  };
}
