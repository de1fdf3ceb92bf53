import { unreachable } from '#shared/base/assert.ts';
import { findLookalikeKey, visibleForm } from '#shared/simulate/lookalike-keys.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import type { DryRun, Problem } from '../../features/lesson-picker/dry-run.ts';
import { systemOf } from '../../features/lesson-from-run/system-of.ts';
import { UNMARKED } from './answers.ts';
import { actionLabel } from './steps.ts';
import { fieldLabels, problemWords as t } from './words.ts';

/** A problem in the terms of the forms. `anchor`: the `Place` that shows it; null if none does. */
export type LocatedProblem = {
  readonly anchor: string | null;
  readonly where: string;
  readonly text: string;
};

/** A mistake that bots cannot find. A server accepts look-alike texts, so that existing lesson files keep working. */
export function findAuthoringProblem(lesson: Lesson): LocatedProblem | null {
  const { choices, expected, apply, words, script } = lesson;
  const questions = [
    { anchor: 'choices', texts: words.choices, right: choices === undefined ? undefined : expected },
    { anchor: 'words.apply', texts: words.apply?.choices ?? [], right: apply?.expected },
  ] as const;
  for (const { anchor, texts, right } of questions) {
    const text = right === UNMARKED ? t.unmarked : describeDuplicate(texts);
    if (text !== null) return { anchor, where: fieldLabels[anchor], text };
  }
  const lookalike = findLookalikeKey(script.steps);
  if (lookalike === null) return null;
  const { place, key, earlier, differsIn } = lookalike;
  const problem = {
    place: `script.${place}`,
    text: t.lookalike[differsIn](key, earlier.key, earlier.step + 1),
  };
  return locateProblem({ problem, played: null }, lesson);
}

function describeDuplicate(texts: readonly string[]): string | null {
  const seen = texts.map((text) => visibleForm(text).toLowerCase());
  const second = seen.findIndex((text, i) => text !== '' && seen.indexOf(text) < i);
  return second === -1 ? null : t.sameText(letterOf(seen.indexOf(seen[second] ?? '')), letterOf(second));
}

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
  const field = isUntrue ? '' : fieldName(place, rest.replace(/^\./, ''));
  return {
    anchor,
    where: field === '' ? where : `${where} (${field})`,
    text: isUntrue ? t.untrue : reword(problem),
  };
}

export function letterOf(index: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + index);
}

/** The forms' name for a field of the file. */
function fieldName(place: string, field: string): string {
  const isInRule = /^(?:choices\[|goal|number\.of)|\.when\b/.test(place);
  return isInRule && field !== '' ? t.rule : (t.fields[field] ?? field);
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

  if (place === 'expected') return ['number', fieldLabels.number, `.${place}`];
  if (/^apply\b/.test(place)) return ['words.apply', fieldLabels['words.apply'], place.slice('apply'.length)];
  const labelled = Object.entries(fieldLabels).filter(
    ([one]) => place === one || place.startsWith(`${one}.`),
  );
  const [anchor, label] = labelled.sort(([a], [b]) => b.length - a.length)[0] ?? [null, t.lesson];
  return [anchor, label, place.slice(anchor?.length ?? 0)];
}

/** Servers speak of the file, with its lengths, IDs and milliseconds; the forms have texts, titles and seconds. */
function reword({ place, text, detail }: Problem): string {
  if (detail === undefined) return text;
  const isTime = /(?:^asks|\.(?:at|until|from|offset))$/.test(place);
  switch (detail.code) {
    case 'empty':
      return t.empty;
    case 'empty-list':
      return t.emptyList;
    case 'too-long':
      return t.tooLong(detail.length, detail.max);
    case 'too-small':
      return isTime ? t.tooEarly(detail.value / 1000, detail.min / 1000) : text;
    case 'too-large':
      return isTime ? t.tooLate(detail.value / 1000, detail.max / 1000) : text;
    case 'unsupported-action':
      return t.unsupported(
        systemOf({ system: detail.system })?.title ?? detail.system,
        actionLabel(detail.action),
      );
    case 'after-end':
      return t.afterEnd(detail.end / 1000);
    case 'scene-end':
      return t.sceneEnd(detail.value / 1000, detail.after / 1000, detail.max / 1000);
    case 'not-played-yet':
      return t.notPlayedYet(detail.played / 1000);
    case 'step-not-shown':
      return t.stepNotShown(detail.step + 1);
    default:
      return unreachable(detail);
  }
}
