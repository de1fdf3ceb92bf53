import { openLesson } from '../../net/lessons.ts';
import { goToConsole } from './go-to-console.ts';
import type { LessonSource } from './links.ts';
import { saveRecentClassroom } from './recent.ts';

/** Opens a class with a lesson and goes to its console. Throws HttpError. */
export async function openClass(lesson: LessonSource, title: string): Promise<void> {
  const opened = await openLesson(lesson);
  saveRecentClassroom({ id: opened.id, code: opened.code, title, openedAt: Date.now() });
  goToConsole(opened);
}
