import { readHeader } from '../../shared/recording/read.ts';
import type { ResumeError } from '../../shared/wire/resume-error.ts';
import type { Log } from '../log.ts';
import {
  StoreError,
  StoreUnavailable,
  type HowToOpen,
  type OpenedRecording,
  type Store,
} from '../stores/store.ts';
import { ClassroomFile } from '../classrooms/state/classroom-file.ts';
import { StoredClassroom } from '../classrooms/state/stored-classroom.ts';

/** Why a recording cannot be gone on with, and how many bytes of it are valid; null for all. */
export type Damaged = {
  readonly bytes: number | null;
  readonly message: string;
  readonly obstacle: ResumeError;
};

/** Recordings that are remembered, so that people are told why and a download gives what is valid. */
const REMEMBERED_MAX = 1000;

/** The command that ends a class, in its line. Nothing that people type reads like it: their quotes are escaped. */
const END = '"command":{"kind":"end"}';
/** An entry that a person made, or that came later. Those that a class is opened with are all at 0, and nobody's. */
const USED = /"at":[1-9]\d*,"command"|"line":"entry","ref":"/;
/** Longer than either, so that one is found that lies across two parts. */
const OVERLAP = 64;

/** Recordings that cannot be gone on with. Each is named in the log once, and stays as it is. */
export class DamagedRecordings {
  readonly #store: Store;
  readonly #log: Log;
  /** `stamp`: of its files, as they were found. */
  readonly #known = new Map<string, Damaged & { readonly stamp: string }>();

  constructor(store: Store, log: Log) {
    this.#store = store;
    this.#log = log;
  }

  get(id: string): Damaged | undefined {
    return this.#known.get(id);
  }

  /** Whether another attempt would be in vain: its files are what they were, and it was not the disk that failed. */
  async isLasting(id: string): Promise<boolean> {
    const known = this.#known.get(id);
    if (known === undefined || known.obstacle.kind === 'unwritable') return false;
    return known.stamp === (await this.#store.stamp(id));
  }

  async add(id: string, why: Damaged): Promise<void> {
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

  /** The people beside a recording; null when they cannot be read. `isClass`: a code has led to it before. */
  async loadPeople(id: string, isClass: boolean): Promise<StoredClassroom | null> {
    try {
      const people = await StoredClassroom.load(this.#store, id);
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

  /** Whether people may come back to a recording: it is of a class, which has begun and has not ended. */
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

  /** Opens a recording to go on with it; undefined when there is none, or when the disk does not let it be opened. */
  async open(id: string, how: HowToOpen): Promise<OpenedRecording | undefined> {
    try {
      const found = await this.#store.open(id, how);
      this.forget(id);
      return found;
    } catch (error) {
      await this.addFailure(id, error);
      return undefined;
    }
  }

  /** The disk failed, or its rights are wrong. Either may be mended at any time. */
  async addFailure(id: string, error: unknown): Promise<void> {
    if (!(error instanceof StoreError) || error instanceof StoreUnavailable) throw error;
    await this.add(id, { bytes: null, message: error.message, obstacle: { kind: 'unwritable' } });
  }
}
