import { classroomOf } from '../../shared/classroom/recording-id.ts';
import { drawRoomCode, type RoomCode } from '../../shared/classroom/room-code.ts';
import { drawBelow } from '../secrets.ts';
import type { Store, StoredRecording } from '../stores/store.ts';
import type { Codes, Known } from '../owners/codes.ts';
import { ClassroomFile } from '../classrooms/state/classroom-file.ts';

/** Side files that are looked into for a code: the newest of a server that was never cleared. */
const READ_MAX = 2000;
const READ_AT_ONCE = 16;
/** Recordings that no code leads to are looked at up to here: a folder may hold thousands that are only to be replayed. */
const CODELESS_MAX = 20;

/**
 * Which recording a room code stands for. Read from the disk once, the class that was used last first: nobody of a class
 * that goes on waits until all have been read.
 */
export class CodeIndex implements Codes {
  readonly #store: Store;
  readonly #onWithoutCode: (id: string) => Promise<unknown>;
  readonly #known = new Map<RoomCode, Known>();
  #reading: Promise<void> | null = null;
  #isRead = false;
  /** Recordings whose people are missing or could not be read: somebody may put them back, or give the right to. */
  readonly #codeless = new Set<StoredRecording>();
  /** Classes that need no second look when the store is scanned for restored ones. */
  readonly #seen = new Set<string>();
  #rescan: Promise<void> | null = null;
  /** Those who wait for one more to be read. */
  #waiting: (() => void)[] = [];

  /** `onWithoutCode`: told of a recording whose people cannot be read, the newest first. */
  constructor(store: Store, onWithoutCode: (id: string) => Promise<unknown>) {
    this.#store = store;
    this.#onWithoutCode = onWithoutCode;
  }

  add(code: RoomCode, id: string): void {
    this.#known.set(code, { id, lastUsed: Infinity });
    this.#seen.add(id);
  }

  remove(id: string): void {
    this.#seen.delete(id);
    for (const [code, known] of this.#known) if (known.id === id) this.#known.delete(code);
  }

  async find(code: RoomCode): Promise<Known | undefined> {
    const wasRead = this.#isRead;
    while (!this.#known.has(code) && !this.#isRead) {
      const more = new Promise<void>((resolve) => this.#waiting.push(resolve));
      await Promise.race([more, this.read()]);
    }
    if (!this.#known.has(code)) for (const one of [...this.#codeless]) await this.#readOne(one);
    if (!this.#known.has(code) && wasRead) await (this.#rescan ??= this.#readNew());
    return this.#known.get(code);
  }

  async take(id: string): Promise<RoomCode> {
    await this.read();
    let code = drawRoomCode(drawBelow);
    while (this.#known.has(code)) code = drawRoomCode(drawBelow);
    this.add(code, id);
    return code;
  }

  /** Resolves when every code is known. Rejects when the store cannot be read; then it can be asked again. */
  read(): Promise<void> {
    this.#reading ??= this.#read().catch((error: unknown) => {
      this.#reading = null;
      throw error;
    });
    return this.#reading;
  }

  async #read(): Promise<void> {
    const withoutCode = await this.#readUnseen();
    for (const id of withoutCode) this.#seen.add(id);
    for (const id of withoutCode.slice(0, CODELESS_MAX)) await this.#onWithoutCode(id);
    this.#isRead = true;
  }

  /** Finds classes that were restored while the server ran. A store that cannot be listed has none to offer. */
  async #readNew(): Promise<void> {
    await this.#readUnseen().catch(() => undefined);
    this.#rescan = null;
  }

  /** Returns the classes that have no code. */
  async #readUnseen(): Promise<string[]> {
    const newest = new Map<string, StoredRecording>();
    for (const recording of (await this.#store.list()).sort((a, b) => b.touched - a.touched)) {
      const id = classroomOf(recording.id);
      if (!newest.has(id) && !this.#seen.has(id)) newest.set(id, { ...recording, id });
    }
    const queue = [...newest.values()].slice(0, READ_MAX).values();
    const withoutCode: string[] = [];
    // All take from the same queue.
    const readSome = async () => {
      for (const recording of queue) if (!(await this.#readOne(recording))) withoutCode.push(recording.id);
    };
    await Promise.all(Array.from({ length: READ_AT_ONCE }, readSome));
    return withoutCode;
  }

  /** Whether there is a code that leads to the recording. */
  async #readOne(recording: StoredRecording): Promise<boolean> {
    const { id, touched } = recording;
    const code = await ClassroomFile.codeOf(this.#store, id).catch(() => undefined);
    if (code === undefined || code === null) {
      if (code === undefined || this.#codeless.size < CODELESS_MAX) this.#codeless.add(recording);
      return false;
    }
    this.#codeless.delete(recording);
    this.#seen.add(id);
    // Of two with the same code, as of a copy made by hand, the one counts that was used last.
    if ((this.#known.get(code)?.lastUsed ?? -Infinity) < touched)
      this.#known.set(code, { id, lastUsed: touched });
    for (const goOn of this.#waiting.splice(0)) goOn();
    return true;
  }
}
