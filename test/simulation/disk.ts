import type { Disk } from '#server/stores/disk.ts';
import { DiskTroubles, type DiskHabits } from './disk-troubles.ts';
import { SimulatedFile } from './file.ts';
import type { Life } from './life.ts';
import type { Chance, Machine } from './machine.ts';

/** What happens to names at once: a rename takes one away and makes one. Null: there is no such file any more. */
type Renaming = readonly (readonly [name: string, file: SimulatedFile | null])[];

/** In the line of a checkpoint that was made while its class went on. */
const LATE = Buffer.from('"late":');

/** Bytes of each write that are written down. */
const SHOWN = 200;
/** Calls that change nothing. Most are answered at once: to wait for each would be half of the computing. */
const LOOKS = ['stat', 'close', 'mkdir', 'readdir'];

/** A disk under a process that may die, in a machine that may lose its power. */
export class SimulatedDisk {
  readonly #machine: Machine;
  readonly #chance: Chance;
  #files = new Map<string, SimulatedFile>();
  #safeFiles = new Map<string, SimulatedFile>();
  #unsynced: Renaming[] = [];
  readonly #underWay = new Set<() => void>();
  #count = 0;
  /** What is wrong with it at present. */
  readonly troubles: DiskTroubles;

  constructor(machine: Machine, chance: Chance, habits: DiskHabits) {
    this.#machine = machine;
    this.#chance = chance;
    this.troubles = new DiskTroubles(machine, chance, habits);
  }

  /** What a program would read now; undefined when there is no such file. */
  peek(path: string): Buffer | undefined {
    return this.#files.get(path)?.bytes;
  }

  /** The recordings of a class as a program would read them now, by ID. */
  recordingsOf(folder: string, classroom: string): Map<string, Buffer> {
    const prefix = `${folder}/`;
    const files = [...this.#files].filter(
      ([path]) => path.startsWith(prefix + classroom) && path.endsWith('.jsonl'),
    );
    return new Map(files.map(([path, { bytes }]) => [path.slice(prefix.length, -'.jsonl'.length), bytes]));
  }

  /** When a file was last written to, by the machine's date; undefined when there is none. */
  touched(path: string): number | undefined {
    return this.#files.get(path)?.touched;
  }

  /** The process is gone: writes under way are done, in part, or not at all. The kernel keeps what it has. */
  processDied(): void {
    for (const write of this.#underWay) if (this.#chance(2) === 0) write();
    this.#underWay.clear();
    this.troubles.forgive();
  }

  /** The machine went dark: of what was not synced some is there, torn anywhere. */
  powerLost(): void {
    this.processDied();
    for (const renaming of this.#unsynced.splice(0, this.#chance(this.#unsynced.length + 1))) {
      apply(this.#safeFiles, renaming);
    }
    this.#unsynced = [];
    this.#files = new Map();
    for (const [name, before] of this.#safeFiles) {
      if (before.unsynced > 0) this.#machine.saw('power lost with unsynced writes');
      const { file, hasHole } = before.afterPowerLoss(this.#chance, !this.troubles.habits.anyOrder);
      if (hasHole) this.#machine.saw('a write without its beginning');
      this.#files.set(name, file);
    }
    this.#safeFiles = new Map(this.#files);
  }

  /** The disk as one process uses it. */
  for(life: Life): Disk {
    const call = <T>(kind: string, name: string, work: () => T): Promise<T> =>
      this.#call(life, kind, name, work);
    const find = (name: string) => this.#files.get(name) ?? fail('ENOENT', name);
    return {
      open: (name: string, flags: string) =>
        call('open', name, () => {
          // A folder is opened to be synced.
          if (!name.includes('.')) return this.#handle(life, name, new SimulatedFile(0, 0));
          const known = this.#files.get(name);
          if (known === undefined && flags.startsWith('r')) fail('ENOENT', name);
          if (known !== undefined && flags.includes('x')) fail('EEXIST', name);
          if (known === undefined && this.troubles.isFull) fail(this.troubles.failed('ENOSPC'), name);
          const file = known ?? new SimulatedFile(++this.#count, this.#machine.date);
          if (known === undefined) this.#rename([[name, file]]);
          if (flags.startsWith('w')) file.truncate(0);
          return this.#handle(life, name, file);
        }),
      readFile: (name: string) =>
        call('readFile', name, () => {
          const { bytes } = find(name);
          if (name.endsWith('.bookmark')) this.#machine.saw('a bookmark read');
          return Buffer.from(bytes);
        }),
      rename: (from: string, to: string) =>
        call('rename', to, () => {
          const file = find(from);
          if (isOld(to)) this.#machine.saw('an old recording set aside');
          this.#rename([
            [from, null],
            [to, file],
          ]);
        }),
      rm: (name: string) =>
        call('rm', name, () => {
          if (!this.#files.has(name)) return;
          this.#rename([[name, null]]);
          if (isOld(name)) this.#machine.saw('an old recording deleted');
        }),
      rmdir: (name: string) => call('rmdir', name, () => undefined),
      mkdir: (name: string) => call('mkdir', name, () => undefined),
      readdir: (folder: string) =>
        call('readdir', folder, () => {
          const inside = [...this.#files.keys()].filter((name) => name.startsWith(`${folder}/`));
          const names = inside.map((name) => name.slice(folder.length + 1));
          return names.filter((name) => !name.includes('/')).sort();
        }),
      stat: (name: string) => call('stat', name, () => this.#factsOf(find(name))),
      // Something else fills this disk without warning.
      statfs: async () => ({ bsize: 4096, blocks: 1000, bavail: 1000 }),
      utimes: (name: string, _: number, seconds: number) =>
        call('utimes', name, () => void (find(name).touched = 1000 * seconds)),
    } as unknown as Disk;
  }

  #handle(life: Life, name: string, file: SimulatedFile): object {
    const call = <T>(kind: string, work: () => T, onFailure?: () => void) =>
      this.#call(life, kind, name, work, onFailure);
    return {
      write: (bytes: Uint8Array, offset: number, length: number, position: number) => {
        const copy = Buffer.from(bytes.subarray(offset, offset + length));
        // Killed in the middle of it, any part may have reached the kernel.
        const partly = () => file.write(position, copy.subarray(0, this.#chance(length + 1)));
        const settled = () => void this.#underWay.delete(partly);
        if (life.isAlive) this.#underWay.add(partly);
        const work = () => {
          settled();
          const room = this.troubles.isFull ? this.#chance(length) : length;
          if (room < length) {
            this.troubles.failed('ENOSPC');
            this.#machine.saw('a write that was cut short');
          }
          file.write(position, copy.subarray(0, room));
          if (copy.includes(LATE)) this.#machine.saw('a checkpoint that came late');
          file.touched = this.#machine.date;
          this.#machine.note(
            `${room} bytes, at the end ${copy.toString('latin1', Math.max(0, room - SHOWN), room)}`,
          );
          return { bytesWritten: room };
        };
        return call('write', work, settled);
      },
      read: (buffer: Uint8Array, offset: number, length: number, position: number) =>
        call('read', () => {
          const bytes = file.bytes.subarray(position, position + length);
          buffer.set(bytes, offset);
          return { bytesRead: bytes.length, buffer };
        }),
      datasync: () => {
        const begun = file.unsynced;
        const work = () => file.sync(begun);
        return call('datasync', work, () => file.forget(begun));
      },
      // Only folders are synced whole, and a journal keeps the order of all names.
      sync: () => {
        const begun = this.#unsynced.length;
        return call('sync', () => {
          for (const renaming of this.#unsynced.splice(0, begun)) apply(this.#safeFiles, renaming);
        });
      },
      truncate: (length: number) => call('truncate', () => file.truncate(length)),
      stat: () => call('stat', () => this.#factsOf(file)),
      close: () => call('close', () => undefined),
      createReadStream: ({ start, end }: { start: number; end: number }) =>
        (async function* () {
          yield await call('read', () => Buffer.from(file.bytes.subarray(start, end + 1)));
        })(),
    };
  }

  /** Does something when the disk comes to it, or fails. A process that died meanwhile hears of neither. */
  #call<T>(life: Life, kind: string, name: string, work: () => T, onFailure = () => {}): Promise<T> {
    if (!life.acts(kind)) return new Promise(() => undefined);
    if (LOOKS.includes(kind) && this.#chance(4) > 0) return attempt(work);
    return new Promise((resolve, reject) => {
      life.later(this.troubles.latency(kind), () => {
        const fault = this.troubles.faultOf(kind);
        this.#machine.note(`${kind} ${name} ${fault ?? ''}`);
        try {
          if (fault !== null) {
            onFailure();
            fail(fault, name);
          }
          resolve(work());
        } catch (error) {
          reject(error as Error);
        }
      });
    });
  }

  #rename(renaming: Renaming): void {
    apply(this.#files, renaming);
    this.#unsynced.push(renaming);
  }

  #factsOf(file: SimulatedFile): object {
    const isThere = [...this.#files.values()].includes(file);
    return { size: file.bytes.length, mtimeMs: file.touched, ino: file.number, nlink: isThere ? 1 : 0 };
  }
}

function isOld(name: string): boolean {
  return name.includes('/set-aside/') && name.endsWith('.jsonl');
}

async function attempt<T>(work: () => T): Promise<T> {
  return work();
}

function apply(files: Map<string, SimulatedFile>, renaming: Renaming): void {
  for (const [name, file] of renaming) {
    if (file === null) files.delete(name);
    else files.set(name, file);
  }
}

function fail(code: string, name: string): never {
  throw Object.assign(new Error(`${code}: ${name}`), { code });
}
