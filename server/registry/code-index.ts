import { classroomOf } from '#shared/classroom/recording-id.ts';
import { drawRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
import { drawBelow } from '#server/base/secrets.ts';
import type { Store, StoredRecording } from '#server/stores/store.ts';
import type { Codes, Known } from '#server/owners/codes.ts';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import { codeIn } from '#server/classrooms/state/file-format.ts';

const READ_AT_ONCE = 16;
/** How many recordings without a code are examined. A folder may hold thousands that are only for replay. */
const CODELESS_MAX = 20;

/**
 * Maps room codes to recordings. Read from disk once, most recently used first, so that a running class need not wait
 * for the whole scan.
 */
export class CodeIndex implements Codes {
  readonly #store: Store;
  readonly #onWithoutCode: (id: string) => Promise<unknown>;
  readonly #known = new Map<RoomCode, Known>();
  /** The codes of set-aside and deleted classes, which may be restored. */
  readonly #reserved = new Set<RoomCode>();
  #reading: Promise<void> | null = null;
  #isRead = false;
  /** Recordings whose list of people is missing or unreadable. An operator may restore it or fix its permissions. */
  readonly #codeless = new Set<StoredRecording>();
  /** Classes that need no second look when the store is scanned for restored ones, with their codes. */
  readonly #seen = new Map<string, RoomCode | null>();
  #findingRestored: Promise<void> | null = null;
  /** Callbacks waiting for the next side file to be read. */
  #waiting: (() => void)[] = [];

  /** `onWithoutCode`: called for each recording whose list of people is unreadable, newest first. */
  constructor(store: Store, onWithoutCode: (id: string) => Promise<unknown>) {
    this.#store = store;
    this.#onWithoutCode = onWithoutCode;
  }

  add(code: RoomCode, id: string): void {
    this.#known.set(code, { id, lastUsed: Infinity });
    this.#seen.set(id, code);
  }

  remove(id: string): void {
    const code = this.#seen.get(id) ?? null;
    this.#seen.delete(id);
    if (code === null || this.#known.get(code)?.id !== id) return;
    this.#known.delete(code);
    this.#reserved.add(code);
  }

  async find(code: RoomCode): Promise<Known | undefined> {
    const wasRead = this.#isRead;
    while (!this.#known.has(code) && !this.#isRead) {
      const more = new Promise<void>((resolve) => this.#waiting.push(resolve));
      await Promise.race([more, this.read()]);
    }
    if (!this.#known.has(code)) for (const one of [...this.#codeless]) await this.#readOne(one);
    if (!this.#known.has(code) && wasRead) await this.#findRestored();
    return this.#known.get(code);
  }

  async take(id: string): Promise<RoomCode> {
    await this.read();
    await this.#findRestored();
    let code = drawRoomCode(drawBelow);
    while (this.#known.has(code) || this.#reserved.has(code)) code = drawRoomCode(drawBelow);
    this.add(code, id);
    return code;
  }

  /** Resolves when every code is known. Rejects if the store is unreadable, and can then be retried. */
  read(): Promise<void> {
    this.#reading ??= this.#read().catch((error: unknown) => {
      this.#reading = null;
      throw error;
    });
    return this.#reading;
  }

  /** A store that cannot be listed has no classes to offer. */
  async rescan(): Promise<void> {
    await this.#readUnseen().catch(() => undefined);
  }

  async #read(): Promise<void> {
    const withoutCode = await this.#readUnseen();
    for (const id of withoutCode) this.#seen.set(id, null);
    for (const id of withoutCode.slice(0, CODELESS_MAX)) await this.#onWithoutCode(id);
    await this.#reserveSetAside();
    this.#isRead = true;
  }

  /** A set-aside folder that cannot be read must not keep new classes from opening. */
  async #reserveSetAside(): Promise<void> {
    const { aside } = this.#store;
    const recordings = await aside.list().catch(() => []);
    for (const id of new Set(recordings.map((recording) => classroomOf(recording.id)))) {
      const code = codeIn((await aside.readSide(id).catch(() => undefined)) ?? '');
      if (code !== null) this.#reserved.add(code);
    }
  }

  /** Scans the store only after a restore, because a scan costs as much as there are classes. */
  #findRestored(): Promise<void> {
    const find = async (): Promise<void> => {
      if ((await this.#store.takeRestoreNotice?.()) === true) await this.rescan();
    };
    return (this.#findingRestored ??= find().finally(() => (this.#findingRestored = null)));
  }

  /** Returns the classes that have no code. */
  async #readUnseen(): Promise<string[]> {
    const newest = new Map<string, StoredRecording>();
    for (const recording of await this.#store.list()) {
      const id = classroomOf(recording.id);
      if (!newest.has(id) && !this.#seen.has(id)) newest.set(id, { ...recording, id });
    }
    const queue = newest.values();
    const withoutCode: string[] = [];
    // The readers share one queue.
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
    this.#seen.set(id, code);
    // If two share a code, as after a manual copy, the most recently used wins.
    if ((this.#known.get(code)?.lastUsed ?? -Infinity) < touched)
      this.#known.set(code, { id, lastUsed: touched });
    for (const goOn of this.#waiting.splice(0)) goOn();
    return true;
  }
}
