import * as v from 'valibot';
import { assignmentIdOf } from '#shared/site/assignment-id.ts';
import { readStorage, writeStorage } from '#client/src/ui/storage.ts';

/* The latest assignment ID that a teacher has shared for each homework, so that they can send the same link again. */

const STORAGE_NAME = 'shared-assignments';
const ENTRIES_MAX = 100;

const SharedAssignment = v.object({
  /** What was set: the fragment of its link, or the ID and title of a teacher's own lesson. */
  subject: v.string(),
  id: v.string(),
  /** A digest of the link, which changes when a teacher corrects their own lesson. */
  content: v.string(),
});
export type SharedAssignment = v.InferOutput<typeof SharedAssignment>;

const StoredList = v.pipe(v.string(), v.parseJson(), v.array(SharedAssignment));

/** It has the day in the teacher's time zone. */
export function newAssignmentId(): string {
  const localTime = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000);
  return assignmentIdOf(localTime.toISOString(), crypto.getRandomValues(new Uint8Array(4)));
}

export function lastSharedAssignment(subject: string): SharedAssignment | undefined {
  return readAll().find((shared) => shared.subject === subject);
}

export function rememberSharedAssignment(shared: SharedAssignment): void {
  const others = readAll().filter(({ subject }) => subject !== shared.subject);
  writeStorage(STORAGE_NAME, JSON.stringify([shared, ...others].slice(0, ENTRIES_MAX)));
}

function readAll(): SharedAssignment[] {
  const stored = v.safeParse(StoredList, readStorage(STORAGE_NAME));
  return stored.success ? stored.output : [];
}
