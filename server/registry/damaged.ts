import { readHeader } from '#shared/recording/read.ts';
import type { ResumeError } from '#shared/wire/resume-error.ts';
import type { Log } from '#server/monitoring/log.ts';
import {
  StoreError,
  StoreUnavailable,
  type OpenOptions,
  type OpenedRecording,
  type Store,
} from '#server/stores/store.ts';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { LoadStored } from './classroom-cache.ts';

/** Why a recording cannot resume, and how many of its bytes are valid (null: all). */
export type DamagedRecording = {
  readonly bytes: number | null;
  readonly message: string;
  readonly obstacle: ResumeError;
};

/** How many damaged recordings are remembered, to explain the failure and to limit downloads to the valid part. */
const REMEMBERED_MAX = 1000;

/** The command that ends a class, as recorded. User input cannot match, because its quotes are escaped. */
const END = '"command":{"kind":"end"}';
/** Matches an entry made by a person or after time 0. Setup entries are all at time 0 and have no request ID. */
const USED = /"at":[1-9]\d*,"command"|"line":"entry","ref":"/;
/** Longer than either pattern, so that a match across two chunks is found. */
const OVERLAP = 64;

/** Recordings that cannot resume. Each is logged once and left unchanged. */
export class DamagedRecordings {
  readonly #store: Store;
  readonly #loadStored: LoadStored;
  readonly #log: Log;
  /** `stamp`: identifies the state of the files when the damage was found. */
  readonly #known = new Map<string, DamagedRecording & { readonly stamp: string }>();

  constructor(store: Store, loadStored: LoadStored, log: Log) {
    this.#loadStored = loadStored;
    this.#store = store;
    this.#log = log;
  }

  get(id: string): DamagedRecording | undefined {
    return this.#known.get(id);
  }

  /** Whether a retry is pointless: the files are unchanged, and the cause was not a disk error. */
  async isLasting(id: string): Promise<boolean> {
    const known = this.#known.get(id);
    if (known === undefined || known.obstacle.kind === 'unwritable') return false;
    return known.stamp === (await this.#store.stamp(id));
  }

  async add(id: string, why: DamagedRecording): Promise<void> {
    const { message } = why;
    if (this.#known.get(id)?.message !== message) {
      this.#log.error({ recording: id, message }, 'cannot resume recording; file left unchanged');
    }
    const stamp = await this.#store.stamp(id);
    if (this.#known.size < REMEMBERED_MAX || this.#known.has(id)) this.#known.set(id, { ...why, stamp });
  }

  forget(id: string): void {
    this.#known.delete(id);
  }

  /** A recording's list of people, or null if unreadable. `isClass`: a code has led to the recording before. */
  async loadPeople(id: string, isClass: boolean): Promise<StoredClassroom | null> {
    try {
      const people = await this.#loadStored(id);
      if (people !== null) return people;
      const fault = await ClassroomFile.faultOf(this.#store, id);
      if (fault === null && !isClass && !(await this.#isUnfinished(id))) {
        this.#log.info({ recording: id }, 'recording has no people file; it can be replayed but not resumed');
      } else {
        const message = `${id}.people.json ${fault ?? 'is missing: put it back'}`;
        await this.add(id, { bytes: null, message, obstacle: { kind: 'people' } });
      }
    } catch (error) {
      await this.addFailure(id, error);
    }
    return null;
  }

  /** Whether the recording belongs to a class that has started and not ended, so people may return to it. */
  async #isUnfinished(id: string): Promise<boolean> {
    const header = readHeader((await this.#store.firstLine(id)) ?? '');
    if (header === null || header.opened === null) return false;
    const decoder = new TextDecoder();
    let before = '';
    let hasStarted = false;
    for await (const part of (await this.#store.read(id, null))?.bytes ?? []) {
      const text = before + decoder.decode(part, { stream: true });
      if (text.includes(END)) return false;
      // A server that was killed while it opened a class leaves a recording that nobody has used.
      hasStarted ||= USED.test(text);
      before = text.slice(-OVERLAP);
    }
    return hasStarted;
  }

  /** Opens a recording to resume it. Undefined if it does not exist or the disk fails. */
  async open(id: string, how: OpenOptions): Promise<OpenedRecording | undefined> {
    try {
      const found = await this.#store.open(id, how);
      this.forget(id);
      return found;
    } catch (error) {
      await this.addFailure(id, error);
      return undefined;
    }
  }

  /** Records a disk or permission error, which may be fixed at any time. */
  async addFailure(id: string, error: unknown): Promise<void> {
    if (!(error instanceof StoreError) || error instanceof StoreUnavailable) throw error;
    await this.add(id, { bytes: null, message: error.message, obstacle: { kind: 'unwritable' } });
  }
}
