import * as v from 'valibot';
import { newRequestId } from '../../../net/request-id.ts';
import { readStorage, listStorage, writeStorage } from '../../../ui/storage.ts';
import { LessonResult, mergeResults, RESULT_FORMAT, RESULT_VERSION, type ResultFile } from './result-file.ts';

const PREFIX = 'homework:';
/** One entry for each lesson, so that tabs with different lessons do not overwrite each other. */
const RESULT = `${PREFIX}result:`;
const NAME = `${PREFIX}name`;
const BROWSER = `${PREFIX}browser`;

const StoredResult = v.pipe(v.string(), v.parseJson(), LessonResult);

/** A student's results in this browser, by lesson key. Where storage refuses them, they are kept in memory. */
export class HomeworkProgress {
  results: Readonly<Record<string, LessonResult | undefined>> = $state.raw({});
  /** The browser has not stored all results. */
  isUnstored = $state(false);
  #name = $state(readStorage(NAME) ?? '');
  #browser = newRequestId();
  #isInFile = true;

  constructor() {
    this.#load();
  }

  get name(): string {
    return this.#name;
  }

  set name(name: string) {
    this.#name = name;
    writeStorage(NAME, name);
  }

  /** Leaving the page now would lose answers. */
  get isAtRisk(): boolean {
    return this.isUnstored && !this.#isInFile;
  }

  /** Follows a change that another tab has made to the storage. */
  follow(name: string | null, text: string | null): void {
    if (text === null && name?.includes(RESULT) === true) this.results = {};
    this.#load();
  }

  #load(): void {
    const results = { ...this.results };
    for (const { name, text } of listStorage(RESULT)) {
      const [key, stored] = [name.slice(RESULT.length), v.safeParse(StoredResult, text)];
      if (stored.success) results[key] = mergeResults(stored.output, results[key] ?? stored.output);
    }
    this.results = results;
  }

  record(key: string, result: LessonResult): void {
    this.#load();
    const before = this.results[key];
    const merged = mergeResults(before, result);
    this.results = { ...this.results, [key]: merged };
    if (merged.questions.length > (before?.questions.length ?? 0)) this.#isInFile = false;
    this.isUnstored = !Object.entries(this.results)
      .map(([one, value]) => store(RESULT + one, JSON.stringify(value)))
      .every(Boolean);
  }

  /** The file to hand in for these lessons. */
  toFile(keys: readonly string[], now: Date): ResultFile {
    this.#load();
    this.#browser = readStorage(BROWSER) ?? this.#browser;
    writeStorage(BROWSER, this.#browser);
    this.#isInFile = true;
    return {
      format: RESULT_FORMAT,
      version: RESULT_VERSION,
      name: this.#name.trim(),
      browser: this.#browser,
      savedAt: now.toISOString(),
      lessons: keys.flatMap((key) => this.results[key] ?? []),
    };
  }

  /** Forgets this student, for the next one at a shared computer. */
  clear(): void {
    for (const { name } of listStorage(PREFIX)) writeStorage(name, null);
    this.results = {};
    this.isUnstored = false;
    this.#name = '';
    this.#browser = newRequestId();
  }
}

function store(name: string, text: string): boolean {
  if (readStorage(name) !== text) writeStorage(name, text);
  return readStorage(name) === text;
}
