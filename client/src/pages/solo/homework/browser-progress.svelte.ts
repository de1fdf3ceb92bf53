import * as v from 'valibot';
import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
import { fileCopies } from '#client/src/features/browser-data/file-copy.svelte.ts';
import { assignedKey, splitAssignedKey } from '#client/src/features/browser-data/homework-list.ts';
import { learnerStorage } from '#client/src/features/browser-data/learner-storage.ts';
import { deleteAllProgress, homeworkStorageName } from '#client/src/features/browser-data/progress-data.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { isScormPackage } from '#client/src/ui/site.ts';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import type { ClassSpec } from '../solo-class.svelte.ts';
import { storeText } from './progress-storage.ts';
import type { Progress, ProgressWarning } from './progress.ts';
import {
  LessonResult,
  RESULT_FORMAT,
  RESULT_VERSION,
  updateResult,
  type ResultFile,
} from '#client/src/features/results/result-file.ts';

/** One entry for each lesson, so that tabs with different lessons do not overwrite each other. */
const RESULT = homeworkStorageName('result:');
const NAME = homeworkStorageName('name');
const STUDENT_ID = homeworkStorageName('student-id');
const BROWSER = homeworkStorageName('browser');

const StoredResult = v.pipe(v.string(), v.parseJson(), LessonResult);

/**
 * A student's results in one assignment, to be handed in as a file. Only what storage refuses is kept in memory, so a
 * tab cannot bring back what another has deleted.
 */
export class BrowserProgress implements Progress {
  results: Progress['results'] = $state.raw({});
  isUnstored = $state(false);
  readonly #assignment: string | undefined;
  readonly #unstored = new Map<string, LessonResult>();
  #name = $state(readStorage(NAME) ?? '');
  #studentId = $state(readStorage(STUDENT_ID) ?? '');
  #unstoredBrowser: string | null = null;
  #isInFile = true;

  /** `assignment`: its ID, if the link has one. */
  constructor(assignment?: string) {
    this.#assignment = assignment;
    this.#load();
  }

  get name(): string {
    return this.#name;
  }

  set name(name: string) {
    this.#name = name;
    writeStorage(NAME, name);
  }

  get studentId(): string {
    return this.#studentId;
  }

  set studentId(studentId: string) {
    this.#studentId = studentId;
    writeStorage(STUDENT_ID, studentId);
  }

  get warning(): ProgressWarning | null {
    if (isScormPackage) return 'noCourseSite';
    return this.isUnstored ? 'unstored' : null;
  }

  get isAtRisk(): boolean {
    return this.isUnstored && !this.#isInFile;
  }

  /** Follows a change that another tab has made to the storage. True if it has deleted the student's progress. */
  follow({ key, newValue }: Pick<StorageEvent, 'key' | 'newValue'>): boolean {
    const isDeleted = newValue === null && (key === null || key.includes(RESULT) || key.endsWith(NAME));
    if (isDeleted) this.#forget();
    else this.#load();
    return isDeleted;
  }

  record(key: string, result: LessonResult): void {
    this.#load();
    const before = this.results[key];
    const updated = updateResult(before, result);
    if (answersIn(updated) !== answersIn(before)) {
      this.#isInFile = false;
      fileCopies.askToKeepStorage();
    }
    this.#unstored.set(key, updated);
    for (const [one, value] of this.#unstored)
      if (storeText(RESULT + this.ownKey(one), JSON.stringify(value))) this.#unstored.delete(one);
    this.#load();
  }

  leave(): void {
    this.#load();
  }

  ownKey(key: string): string {
    return assignedKey(key, this.#assignment);
  }

  ownClass(spec: ClassSpec): ClassSpec {
    return { ...spec, key: this.ownKey(spec.key) };
  }

  /** The file to hand in for these lessons. */
  toFile(keys: readonly string[], now: Date): ResultFile {
    this.#load();
    const browser = readStorage(BROWSER) ?? this.#unstoredBrowser ?? newRequestId();
    this.#unstoredBrowser = storeText(BROWSER, browser) ? null : browser;
    this.#isInFile = true;
    const studentId = this.#studentId.trim();
    const notStarted = keys.filter((key) => this.results[key] === undefined);
    return {
      format: RESULT_FORMAT,
      version: RESULT_VERSION,
      name: this.#name.trim(),
      ...(studentId !== '' && { studentId }),
      browser,
      savedAt: now.toISOString(),
      ...(this.#assignment !== undefined && { assignment: this.#assignment }),
      lessons: keys.flatMap((key) => this.results[key] ?? []),
      ...(notStarted.length > 0 && { notStarted }),
    };
  }

  /** Forgets this student, for the next one at a shared computer. Rejects if something is left. */
  async clear(): Promise<void> {
    // This cannot fail, so the name and the seats go even if some homework stays.
    browserStudent.giveUp();
    await deleteAllProgress();
    learnerStorage.forget();
    this.#forget();
  }

  #forget(): void {
    this.#unstored.clear();
    this.#unstoredBrowser = null;
    this.#name = '';
    this.#studentId = '';
    this.#load();
  }

  #load(): void {
    const results: Record<string, LessonResult> = {};
    for (const { name, text } of listStorage(RESULT)) {
      const { part, assignment } = splitAssignedKey(name.slice(RESULT.length));
      if (assignment !== this.#assignment) continue;
      const stored = v.safeParse(StoredResult, text);
      if (stored.success) results[part] = stored.output;
    }
    for (const [key, result] of this.#unstored) results[key] = updateResult(results[key], result);
    this.results = results;
    this.isUnstored = this.#unstored.size > 0;
  }
}

/** Changes with every answer that a student gives. */
function answersIn(result: LessonResult | undefined): string {
  return JSON.stringify([result?.questions ?? [], result?.practice?.cases ?? 0]);
}
