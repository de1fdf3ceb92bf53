import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { UNITS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import { linesOf, type Line } from '#shared/teaching/translation/lines.ts';
import { markForReview, type TranslationFile } from './translation-files.ts';

/**
 * Gives the file one entry for each line of the core lessons, and of any other lesson that it already has. A line whose
 * English has changed keeps its translation, marked for review.
 */
export function updateLessonTranslation(earlier: TranslationFile): TranslationFile {
  const translations: TranslationFile['translations'] = {};
  for (const msgctxt of new Set([...UNITS.core, ...Object.keys(earlier.translations)])) {
    const known = earlier.translations[msgctxt] ?? {};
    const entries = linesOfBuiltIn(msgctxt).map(({ text: msgid, place }) => {
      const outdated = Object.values(known).find(({ comments }) => comments?.extracted === place);
      const entry = known[msgid] ?? markForReview(place === 'script' ? undefined : outdated);
      return [
        msgid,
        { ...entry, msgctxt, msgid, comments: { ...entry.comments, extracted: place } },
      ] as const;
    });
    if (entries.length > 0) translations[msgctxt] = Object.fromEntries(entries);
  }
  return { charset: earlier.charset, headers: earlier.headers, translations };
}

/** The title first, and last what only a class that has played the live round gets. */
function linesOfBuiltIn(id: string): Line[] {
  const facts = LESSONS.find((lesson) => lesson.id === id);
  if (facts === undefined) return [];
  const full = validateLesson({ ...facts, words: english[id] }, Infinity);
  const shortened = linesOf(afterLiveRound(full)).map(({ text, place }) => ({
    text,
    place: place === 'script' ? place : `${place}, after the live round`,
  }));
  const lines = [{ text: full.words.title, place: 'words.title' }, ...linesOf(full), ...shortened];
  return lines.filter(({ text }, index) => lines.findIndex((line) => line.text === text) === index);
}
