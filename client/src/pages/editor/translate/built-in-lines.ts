import type { Lesson } from '#shared/teaching/lesson.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';

/** Unrelated lessons have a few lines in common too, such as `blue`. */
const COMMON_SHARE_MIN = 0.25;

/**
 * The translations of the lines that a draft has kept from a built-in lesson. That lesson is recognised by its lines,
 * because a copy has an ID of its own. Rejects if the translation does not arrive.
 */
export async function builtInLines(lesson: Lesson, language: string): Promise<Map<string, string>> {
  const builtIn = builtInLanguageFor(language);
  if (builtIn === undefined) return new Map();
  const lessons = await Promise.all(Object.keys(builtIn.lessonTitles).map((id) => builtIn.loadLesson(id)));
  const own = new Set(linesOf(lesson).map(({ text }) => text));
  const [closest = []] = lessons
    .map((lines = {}) => Object.entries(lines).filter(([line]) => own.has(line)))
    .sort((a, b) => b.length - a.length);
  return new Map(closest.length >= own.size * COMMON_SHARE_MIN ? closest : []);
}
