import * as v from 'valibot';
import { readStorage, writeStorage } from '../../ui/storage.ts';

const Recent = v.array(
  v.object({ id: v.optional(v.string()), code: v.string(), title: v.string(), openedAt: v.number() }),
);
/** A classroom that was opened in this browser. Its secret is kept by the console, not here. Before release 0.9 it had no `id`. */
type RecentClassroom = v.InferOutput<typeof Recent>[number];

const NAME = 'recent';
const RECENT_MAX = 8;

/** Classrooms opened in this browser, newest first. */
export function recentClassrooms(): RecentClassroom[] {
  try {
    return v.parse(Recent, JSON.parse(readStorage(NAME) ?? '[]'));
  } catch {
    return [];
  }
}

export function saveRecentClassroom(classroom: RecentClassroom): void {
  const others = recentClassrooms().filter(({ code }) => code !== classroom.code);
  writeStorage(NAME, JSON.stringify([classroom, ...others].slice(0, RECENT_MAX)));
}

export function forgetClassroom(code: string): void {
  writeStorage(NAME, JSON.stringify(recentClassrooms().filter((one) => one.code !== code)));
}
