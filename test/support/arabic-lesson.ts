import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';

const ARABIC_LETTERS = 'ابتثجحخدذرزسشصضطظعغفقكلمنه';

/** Spells a line in Arabic letters. Names such as n4 and B stay, as they do in a real translation. */
export function inArabicLetters(line: string): string {
  return line
    .replace(/\b(?![A-Z]\b|\w*\d)[A-Za-z]+/g, (word) =>
      word.toLowerCase().replace(/./g, (letter) => ARABIC_LETTERS[letter.charCodeAt(0) - 97]),
    )
    .replaceAll('?', '؟');
}

/** A built-in lesson as a teacher's file, whose Arabic translation lacks the lines at places that match `untranslated`. */
export function withArabic(id: string, untranslated: RegExp): Lesson {
  const lesson = { ...LESSONS.find((one) => one.id === id), words: english[id] };
  const lines = linesOf(lesson).filter(({ place }) => !untranslated.test(place));
  const ar = Object.fromEntries(lines.map(({ text }) => [text, inArabicLetters(text)]));
  return { ...lesson, id: `arabic-${id}`, translations: { ar } };
}
