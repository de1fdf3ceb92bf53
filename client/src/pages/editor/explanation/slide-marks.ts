import { keysOf, lookUp } from '#shared/base/table.ts';
import { paragraphsOf } from '#shared/teaching/explanation.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { slideId, type TermMark } from '#shared/teaching/slide-spec.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { splitAtTerms, type TermId } from '#shared/teaching/terms/terms.ts';
import { slideWords } from '../edits.ts';
import { writtenSlides } from '../slides/outline.ts';

/** A word that opens the definition of `term`. */
export type Mark = { readonly term: TermId; readonly text: string };
type MarkChange = { readonly term: TermId; readonly isOn: boolean; readonly language: string | undefined };

/** By slide ID, the texts in which terms are marked: its own or its default explanation, and its answers for students. */
export function markedTexts(lesson: Lesson): Map<string, string[]> {
  const defaults = new Map(
    writtenSlides(lesson).map((spec) => [slideId(spec), slideKind(spec).defaultExplanation?.(lesson)]),
  );
  const { slides = {} } = lesson.words;
  return new Map(
    [...defaults.keys(), ...keysOf(slides)].map((id) => {
      const { explanation = defaults.get(id), faq = [] } = lookUp(slides, id) ?? {};
      const answers = faq.flatMap(({ answer, forStudents }) => (forStudents === true ? answer : []));
      return [id, explanation === undefined ? answers : [explanation, ...answers]];
    }),
  );
}

/** The first use of each term, in the active language, whether its mark is on or off. */
export function marksIn(texts: readonly string[]): Mark[] {
  return splitAtTerms(texts.flatMap(paragraphsOf))
    .flat()
    .flatMap(({ term, text }) => (term === null ? [] : { term, text }));
}

/** Changes the lesson in place: in the translation into `language`, or without one in every language. */
export function setMark(lesson: Lesson, id: string, { term, isOn, language }: MarkChange): void {
  const words = slideWords(lesson, id);
  const { [term]: before, ...others } = words.termMarks ?? {};
  const after = language === undefined ? (isOn ? undefined : false) : withLanguage(before, language, isOn);
  const termMarks = after === undefined ? others : { ...others, [term]: after };
  words.termMarks = keysOf(termMarks).length === 0 ? undefined : termMarks;
}

function withLanguage(mark: TermMark | undefined, language: string, isOn: boolean): TermMark | undefined {
  if (mark === false) return mark;
  const { [language]: _before, ...others } = mark ?? {};
  if (!isOn) return { ...others, [language]: false };
  return keysOf(others).length === 0 ? undefined : others;
}
