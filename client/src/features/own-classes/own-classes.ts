import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { fetchProgress } from '#client/src/net/progress.ts';
import { HttpError } from '#client/src/net/reply.ts';
import { lastUseOf, recentClassrooms, saveRecentClassroom, type RecentClassroom } from './recent.ts';

/**
 * A class of this browser, and what the server says of it. `gone`: it has expired or was deleted, or this is another
 * server. `locked`: the browser has no valid private link. `unknown`: the server did not answer.
 */
export type OwnClass = RecentClassroom &
  (
    | { readonly state: 'found'; readonly progress: ClassProgress }
    | { readonly state: 'gone' | 'locked' | 'unknown' }
  );
export type FoundClass = Extract<OwnClass, { readonly state: 'found' }>;

/** `continues`: the class is in the middle of the plan, and the teacher wants it to keep its place. */
export type ChosenClass = FoundClass & { readonly continues: boolean };

/** The last used comes first. It never rejects. */
export async function loadOwnClasses(classes = recentClassrooms()): Promise<OwnClass[]> {
  const loaded = await Promise.all(classes.map(lookUp));
  return loaded.sort((a, b) => lastUseOf(b) - lastUseOf(a));
}

/** Whether a teacher can go on with it. A class without students, or with only bots, was a trial. */
export function canContinue(own: OwnClass): own is FoundClass {
  return own.state === 'found' && !own.progress.isOver && own.progress.students > 0;
}

async function lookUp(recent: RecentClassroom): Promise<OwnClass> {
  const { code } = recent;
  const secret = new InstructorKey(code).known;
  if (secret === null) return { ...recent, state: 'locked' };
  try {
    const progress = await fetchProgress(code, secret);
    const { id, name, students, lastTaught } = progress;
    // It may have been taught from another device since.
    const usedAt = Math.max(lastUseOf(recent), lastTaught === null ? 0 : Date.parse(lastTaught));
    const isStillListed = recentClassrooms().some((one) => one.code === code);
    if (isStillListed) saveRecentClassroom({ code, id, name, students, usedAt });
    return { ...recent, id, name, students, usedAt, state: 'found', progress };
  } catch (error) {
    const refusal = error instanceof HttpError ? error.code : undefined;
    if (refusal === 'no-room') return { ...recent, state: 'gone' };
    return { ...recent, state: refusal === 'not-allowed' ? 'locked' : 'unknown' };
  }
}
