import type { Lesson } from '../../../../shared/teaching/lesson.ts';
import type { DryRun } from '../../features/lesson-picker/dry-run.ts';
import { fieldLabels, problemWords as t } from './words.ts';

/** A problem in the terms of the forms. `anchor`: the `Place` that shows it; null if none does. */
export type LocatedProblem = {
  readonly anchor: string | null;
  readonly where: string;
  readonly text: string;
};

export function locateProblem({ problem, played }: DryRun, lesson: Lesson): LocatedProblem | null {
  if (problem === null) return null;
  const { place } = problem;
  if (played !== null && (place === 'choices' || place === 'expected')) {
    const letters = played.choices.flatMap((is, i) => (is === true ? letterOf(i) : []));
    return {
      anchor: 'choices',
      where: t.choices,
      text: t.wrongChoices(letters, letterOf(lesson.expected ?? 0)),
    };
  }
  const isUntrue = /^slides\[\d+\]\.when$/.test(place) && played !== null;
  const [anchor, where, rest] = anchorOf(place, lesson);
  const field = isUntrue ? '' : rest.replace(/^\./, '');
  return {
    anchor,
    where: field === '' ? where : `${where} (${field})`,
    text: isUntrue ? t.untrue : reword(problem.text),
  };
}

export function letterOf(index: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + index);
}

function anchorOf(
  place: string,
  { slides = [], words }: Lesson,
): [anchor: string | null, where: string, rest: string] {
  const [listed = '', list, digits] =
    /^(script\.steps|slides|choices|words\.choices)\[(\d+)\]/.exec(place) ?? [];
  const [index, rest] = [Number(digits), place.slice(listed.length)];
  if (list === 'script.steps') return [listed, t.step(index + 1), rest];
  if (list === 'slides') return [listed, t.slide(index + 1), rest];
  if (list !== undefined) return [`choices[${index}]`, t.choice(letterOf(index)), rest];

  const [named = '', table, name = ''] = /^(words\.slides|runs|words\.runs)\.([^.]+)/.exec(place) ?? [];
  const after = place.slice(named.length);
  if (table === 'words.slides') {
    const at = slides.findIndex((slide) => ('id' in slide ? slide.id : slide.kind) === name);
    return at === -1
      ? ['slides', fieldLabels.slides, `.${name}${after}`]
      : [`slides[${at}]`, t.slide(at + 1), after];
  }
  if (table !== undefined) return [`runs.${name}`, t.run(words.runs?.[name] ?? name), after];

  const labelled = Object.entries(fieldLabels).filter(
    ([one]) => place === one || place.startsWith(`${one}.`),
  );
  const [anchor, label] = labelled.sort(([a], [b]) => b.length - a.length)[0] ?? [null, t.lesson];
  return [anchor, label, place.slice(anchor?.length ?? 0)];
}

/** The schema speaks of lengths and the script of milliseconds; the forms have texts and seconds. */
function reword(text: string): string {
  if (text.startsWith('Invalid length: Expected >=1 ')) return t.empty;
  const tooLong = /^must have a length of at most (\d+), not (\d+)$/.exec(text);
  if (tooLong !== null) return t.tooLong(Number(tooLong[2]), Number(tooLong[1]));
  const isAboutTimes = /^must be after \d+ and at most|is after the end of the script/.test(text);
  return isAboutTimes ? text.replace(/\d+/g, (milliseconds) => `${Number(milliseconds) / 1000} s`) : text;
}
