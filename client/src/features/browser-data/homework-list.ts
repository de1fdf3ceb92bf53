import * as v from 'valibot';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { homeworkStorageName } from './progress-data.ts';

/* The homework that a student has opened on this site, so that other pages can lead back to it. */

const OPENED = homeworkStorageName('opened:');
const ENTRIES_MAX = 50;

const OpenedHomework = v.object({
  title: v.string(),
  link: v.string(),
  /** The `assignedKey` of each of its parts. */
  keys: v.array(v.string()),
  /** Milliseconds since 1970. */
  openedAt: v.number(),
  /** The student has handed all of it in, or has taken it off the list. */
  isClosed: v.boolean(),
});
export type OpenedHomework = v.InferOutput<typeof OpenedHomework>;

const StoredHomework = v.pipe(v.string(), v.parseJson(), OpenedHomework);
const FinishedResult = v.pipe(v.string(), v.parseJson(), v.object({ isFinished: v.literal(true) }));

/** The key of a student's work on a part. Links without an assignment ID share theirs. */
export function assignedKey(part: string, assignment: string | undefined): string {
  return assignment === undefined ? part : `${part}@${assignment}`;
}

/** The reverse of `assignedKey`. */
export function splitAssignedKey(key: string): { part: string; assignment: string | undefined } {
  const [part = '', assignment] = key.split('@');
  return { part, assignment };
}

export function isPartFinished(key: string): boolean {
  return v.is(FinishedResult, readStorage(homeworkStorageName(`result:${key}`)));
}

export function rememberHomework(homework: Pick<OpenedHomework, 'title' | 'link' | 'keys'>): void {
  const isClosed = readHomework(homework.keys)?.isClosed ?? false;
  writeStorage(entryName(homework.keys), JSON.stringify({ ...homework, openedAt: Date.now(), isClosed }));
  for (const { keys } of allHomework().slice(ENTRIES_MAX)) writeStorage(entryName(keys), null);
}

export function closeHomework(keys: readonly string[]): void {
  const homework = readHomework(keys);
  if (homework !== null) writeStorage(entryName(keys), JSON.stringify({ ...homework, isClosed: true }));
}

/** What is still to be finished or handed in, with the latest first. */
export function pendingHomework(): OpenedHomework[] {
  return allHomework().filter(({ isClosed }) => !isClosed);
}

function allHomework(): OpenedHomework[] {
  const stored = listStorage(OPENED).map(({ text }) => v.safeParse(StoredHomework, text));
  return stored
    .flatMap(({ success, output }) => (success ? output : []))
    .sort((a, b) => b.openedAt - a.openedAt);
}

function readHomework(keys: readonly string[]): OpenedHomework | null {
  const stored = v.safeParse(StoredHomework, readStorage(entryName(keys)));
  return stored.success ? stored.output : null;
}

function entryName(keys: readonly string[]): string {
  return OPENED + keys.join(',');
}
