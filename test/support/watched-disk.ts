import fs from 'node:fs/promises';
import type { Disk } from '#server/stores/disk.ts';

/**
 * The real disk. `before` is called with each call that changes something, before it does. Those calls take
 * turns, so the folder stays as it is while `before` copies it.
 */
export function watchedDisk(before: () => Promise<void>): Disk {
  let turn: Promise<unknown> = Promise.resolve();
  const watched =
    <A extends unknown[], T>(call: (...args: A) => Promise<T>) =>
    (...args: A) => {
      const done = turn.then(before).then(() => call(...args));
      turn = done.catch(() => undefined);
      return done;
    };
  return {
    readFile: fs.readFile,
    readdir: fs.readdir,
    stat: fs.stat,
    statfs: fs.statfs,
    mkdir: fs.mkdir,
    rename: watched(fs.rename),
    rm: watched(fs.rm),
    open: watched(async (file: string, flags: string) => {
      const handle = await fs.open(file, flags);
      return {
        write: watched((bytes: Uint8Array, offset: number, length: number, position: number) =>
          handle.write(bytes, offset, length, position),
        ),
        datasync: () => Promise.resolve(),
        sync: () => Promise.resolve(),
        truncate: watched((length: number) => handle.truncate(length)),
        stat: () => handle.stat(),
        read: handle.read.bind(handle),
        close: () => handle.close(),
      };
    }),
  };
}
