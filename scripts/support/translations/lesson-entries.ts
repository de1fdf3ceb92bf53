import * as v from 'valibot';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { allSlides } from '#shared/teaching/slides/outline.ts';
import { explain } from '#shared/simulate/explain.ts';
import { linesOf, SCRIPT_PLACE, type Line } from '#shared/teaching/translation/lines.ts';
import type { TranslationFile } from '#server/platform/translations/translation-files.ts';
import { TRANSLATED_LESSONS } from './policy.ts';
import { mergeEntries, type SourceEntry } from './source-entry.ts';

/** The lesson's own words that a slide shows, by the slide's ID. */
const WORDS_OF_SLIDE: Readonly<Record<string, readonly string[]>> = {
  lobby: ['title'],
  question: ['question', 'choices', 'unit'],
  result: ['headline', 'solution', 'explains', 'decides', 'term.name', 'term'],
  apply: ['apply.question', 'apply.choices'],
  'apply-result': ['apply.explains'],
};
/** The empty field takes whatever is left of the slide. */
const SLIDE_FIELDS = [
  'caption',
  'reason',
  'given',
  'options',
  'cards',
  'outcome',
  'takeaway',
  'explanation',
  'say',
  '',
];

/** A built-in lesson in full, and as it is given after a live round. Empty if there is no such lesson. */
export function versionsOf(id: string): Lesson[] {
  const facts = LESSONS.find((lesson) => lesson.id === id);
  if (facts === undefined) return [];
  const parsed = v.safeParse(Lesson, { ...facts, words: english[facts.id] });
  if (!parsed.success) throw new Error(`${id}: ${explain(parsed.issues[0])}`);
  return [parsed.output, afterLiveRound(parsed.output)];
}

/** The lines of the lessons that every language has, and of any other lesson that this file already has. */
export function lessonEntries(file: TranslationFile): SourceEntry[] {
  return [...new Set([...TRANSLATED_LESSONS, ...Object.keys(file.translations)])].flatMap((msgctxt) => {
    const lines = versionsOf(msgctxt).flatMap((lesson, version) =>
      linesInSlideOrder(lesson).map(({ text, place }) => ({
        msgctxt,
        msgid: text,
        comment: version === 0 || place === SCRIPT_PLACE ? place : `${place}, after the live round`,
      })),
    );
    return lines.filter(({ msgid }, index) => lines.findIndex((line) => line.msgid === msgid) === index);
  });
}

/** A line whose English has changed keeps the translation of the line that was in its place, marked for review. */
export function updateLessons(earlier: TranslationFile, sources: readonly SourceEntry[]): TranslationFile {
  return mergeEntries(earlier, sources, ({ msgctxt, comment }) =>
    comment === SCRIPT_PLACE
      ? undefined
      : Object.values(earlier.translations[msgctxt] ?? {}).find(
          ({ comments }) => comments?.extracted === comment,
        ),
  );
}

function linesInSlideOrder(lesson: Lesson): Line[] {
  const prefixes = allSlides(lesson, lesson.slides ?? [{ kind: 'question' }, { kind: 'result' }])
    .map(slideId)
    .flatMap((id) => [...(WORDS_OF_SLIDE[id] ?? []), ...SLIDE_FIELDS.map((field) => `slides.${id}.${field}`)])
    .map((field) => `words.${field}`);
  const rankOf = ({ place }: Line): number =>
    [...prefixes, ''].findIndex((prefix) => place.startsWith(prefix));
  // A lesson counts as translated once the line in the title's place is, even if that text also occurs elsewhere.
  const title = { text: lesson.words.title, place: 'words.title' };
  return [title, ...linesOf(lesson).sort((a, b) => rankOf(a) - rankOf(b))];
}
