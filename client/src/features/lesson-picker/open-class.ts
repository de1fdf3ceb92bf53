import { openLesson } from '../../net/lessons.ts';
import { goToConsole } from './go-to-console.ts';
import { PAGE_LANGUAGES, startingLanguage } from './lesson-languages.ts';
import type { LessonSource } from './links.ts';
import { saveRecentClassroom } from './recent.ts';

/** Opens a class with a lesson, by default in the teacher's language, and goes to its console. Throws HttpError. */
export async function openClass(
  lesson: LessonSource,
  title: string,
  language = startingLanguage(lesson, PAGE_LANGUAGES),
): Promise<void> {
  const opened = await openLesson(lesson, language);
  saveRecentClassroom({ id: opened.id, code: opened.code, title, openedAt: Date.now() });
  goToConsole(opened);
}
