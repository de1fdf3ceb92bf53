import path from 'node:path';
import { classroomOf } from '../../shared/classroom/recording-id.ts';
import type { Disk } from './disk.ts';
import { writeWhole } from './recoverable-file.ts';
import { renamePatiently } from './patient-rename.ts';
import { reasonOf, type Aside } from './store.ts';

/** Its name is what a person reads who looks for a class that is gone. */
export const SET_ASIDE_FOLDER = 'set-aside';
const ENDING = '.jsonl';

/** Recordings set aside in a folder below the others. The time of such a file is when it was set aside. */
export class SetAside implements Aside {
  readonly #above: string;
  readonly #folder: string;
  readonly #disk: Disk;
  readonly #verify: () => Promise<void>;

  /** `assure` throws when this process may not write any more. */
  constructor(folder: string, disk: Disk, verify: () => Promise<void>) {
    this.#above = folder;
    this.#folder = path.join(folder, SET_ASIDE_FOLDER);
    this.#disk = disk;
    this.#verify = verify;
  }

  async put(id: string, side: 'with it' | 'deleted' | 'stays', now: number): Promise<void> {
    await this.#verify();
    const [recording, people] = filesOf(id);
    await this.#disk.mkdir(this.#folder, { recursive: true });
    // A short cut into a class that goes on: one that is brought back is opened without.
    await this.#disk.rm(path.join(this.#above, `${id}.bookmark`), { force: true });
    // It goes first: a crash in between leaves a recording without people, and not people without a recording.
    if (side === 'with it')
      await renamePatiently(this.#disk, path.join(this.#above, people), path.join(this.#folder, people));
    else if (side === 'deleted') await this.#disk.rm(path.join(this.#above, people), { force: true });
    // A crash may have left names in it.
    if (side !== 'stays') await this.#disk.rm(path.join(this.#above, `${people}.tmp`), { force: true });
    await this.#date(path.join(this.#above, recording), now);
    await renamePatiently(this.#disk, path.join(this.#above, recording), path.join(this.#folder, recording));
  }

  async keep(name: string, bytes: Uint8Array): Promise<void> {
    await this.#disk.mkdir(this.#folder, { recursive: true });
    const handle = await this.#disk.open(path.join(this.#folder, name + ENDING), 'w');
    try {
      await writeWhole(handle, bytes, 0);
    } finally {
      await handle.close();
    }
  }

  async list(): Promise<{ id: string; touched: number }[]> {
    const names = await this.#disk.readdir(this.#folder).catch(unlessMissing<string[]>([]));
    const found = [];
    for (const name of names.filter((one) => one.endsWith(ENDING))) {
      const stat = await this.#disk.stat(path.join(this.#folder, name)).catch(() => null);
      if (stat !== null) found.push({ id: name.slice(0, -ENDING.length), touched: stat.mtimeMs });
    }
    return found;
  }

  async restore(id: string, now: number): Promise<void> {
    await this.#verify();
    const [recording, people] = filesOf(id);
    await this.#date(path.join(this.#folder, recording), now);
    for (const file of [people, recording]) {
      // Some recordings have nobody beside them.
      await renamePatiently(this.#disk, path.join(this.#folder, file), path.join(this.#above, file)).catch(
        unlessMissing(undefined),
      );
    }
    await this.#removeEmpty();
  }

  async remove(id: string): Promise<void> {
    await this.#verify();
    for (const file of filesOf(id)) await this.#disk.rm(path.join(this.#folder, file), { force: true });
    await this.#removeEmpty();
  }

  async renew(id: string, now: number): Promise<void> {
    await this.#verify();
    await this.#date(path.join(this.#above, id + ENDING), now);
  }

  #date(file: string, now: number): Promise<void> {
    return this.#disk.utimes(file, now / 1000, now / 1000);
  }

  async #removeEmpty(): Promise<void> {
    await this.#disk.rmdir(this.#folder).catch(() => undefined);
  }
}

/** For a file that need not be there. */
function unlessMissing<T>(instead: T): (error: unknown) => T {
  return (error) => {
    if (reasonOf(error) === 'ENOENT') return instead;
    throw error;
  };
}

function filesOf(id: string): [recording: string, people: string] {
  return [id + ENDING, `${classroomOf(id)}.people.json`];
}
