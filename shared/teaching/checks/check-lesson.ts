import * as v from 'valibot';
import { RUN_ANOMALY_KINDS } from '#shared/analysis/judge.ts';
import { isDeeper } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { describeIssue } from '#shared/simulate/explain.ts';
import { findLookalikeKey } from '#shared/simulate/lookalike-keys.ts';
import { checkSlides } from './check-slides.ts';
import { checkLanguages, checkTranslations } from './check-translations.ts';
import type { RunPredicate, OperationFilter } from '../grading/fact.ts';
import { find, runOf, type Runs } from '../grading/facts.ts';
import { LessonError } from './lesson-error.ts';
import { placeOfClosingRun } from '../questions/lesson-questions.ts';
import { refuseNewerLesson } from '../lesson-version.ts';
import { Lesson } from '../lesson.ts';
import { checkLimits, LESSON_LIMITS, withinLimit } from './limits.ts';
import type { Measure } from '../grading/measure.ts';
import { planOf } from '../planning/plan.ts';
import { rehearse, type Rehearsal } from '../rehearsal/rehearsal.ts';
import { sourceOf } from '../translation/translate.ts';

const DEPTH_MAX = 32;

/** Everything that can be checked without rehearsing the lesson. Throws LessonError. */
export function parseLesson(given: unknown, nodesMax = Infinity): Lesson {
  const lesson = validateLesson(given, nodesMax);
  withinLimit(LESSON_LIMITS.planningWork, () => planOf(lesson));
  return lesson;
}

/** Checks the fields and the stated limits, in time proportional to the file's size. Throws LessonError. */
export function validateLesson(given: unknown, nodesMax: number): Lesson {
  if (isDeeper(given, DEPTH_MAX)) throw new LessonError('', `maximum nesting depth: ${DEPTH_MAX}`);
  refuseNewerLesson(given);
  checkLanguages(given);
  const parsed = v.safeParse(Lesson, given, { abortEarly: true });
  if (!parsed.success) throw new LessonError(...describeIssue(parsed.issues[0]));
  const lesson = parsed.output;
  checkLimits(lesson, nodesMax);
  checkNodes(lesson);
  checkAnswer(lesson);
  checkSlides(lesson);
  checkTranslations(lesson);
  if (lesson.source !== undefined) validateLesson(sourceOf(lesson), nodesMax);
  return lesson;
}

/**
 * Rehearses a valid lesson within the work limits, and checks that it gives the expected answer. A server and the editor
 * both call this, so they refuse the same files. `onPlayed` sees the rehearsal even if its answer is wrong. Throws
 * LessonError.
 */
export function checkLesson(lesson: Lesson, onPlayed?: (rehearsal: Rehearsal) => void): Rehearsal {
  const plan = withinLimit(LESSON_LIMITS.planningWork, () => planOf(lesson));
  const rehearsal = withinLimit(LESSON_LIMITS.work, () => rehearse(plan));
  onPlayed?.(rehearsal);
  try {
    checkRehearsal(lesson, rehearsal);
  } catch (error) {
    // Keys that only look alike are the likelier cause. They are accepted in a lesson that works regardless.
    const lookalike = error instanceof LessonError ? findLookalikeKey(lesson.script.steps) : null;
    throw lookalike === null ? error : new LessonError(`script.${lookalike.place}`, lookalike.problem);
  }
  return rehearsal;
}

/**
 * Refuses a lesson whose rehearsal does not give the expected answer. A misspelt name is only looked for then: in a wrong
 * choice it does no harm, and files that have always worked must continue to. Throws LessonError.
 */
function checkRehearsal(lesson: Lesson, { answer, runs, stills }: Rehearsal): void {
  const { choices, number, goal, expected, teacherAnswer } = lesson;
  if (choices !== undefined && teacherAnswer === undefined && answer !== expected) {
    // The choice that should have come true is the likeliest place of the mistake.
    const indexes = [...choices.keys()].sort((a, b) => Number(b === expected) - Number(a === expected));
    for (const i of indexes) checkNames(choices[i], `choices[${i}]`, runs);
    throw choiceError(choices, runs, expected);
  }
  if (number?.of !== undefined && answer === null) {
    checkNames(number.of, 'number.of', runs);
    throw new LessonError('number.of', 'gives no number when bots play the script');
  }
  // Students may reach a goal with keys and values of their own.
  if (goal !== undefined && answer === null) checkNames(goal, 'goal', runs, false);
  planOf(lesson).slides.forEach(({ spec, section, run }, i) => {
    if (!('when' in spec) || spec.when === undefined || stills[i]?.holds === true) return;
    const place = section === 'apply' ? `${placeOfClosingRun(lesson)}.when` : `slides[${i - 1}].when`;
    checkNames(spec.when, place, spec.kind === 'compare' ? runs : { main: runOf(runs, run) ?? runs.main });
    throw new LessonError(place, 'is not true at the end of this slide when bots play the script');
  });
}

function checkAnswer({ number, goal, teacherAnswer }: Lesson): void {
  if (teacherAnswer === undefined) {
    if (number !== undefined && number.of === undefined)
      throw new LessonError('number.of', 'is missing: say which number of the run is the answer');
  } else if (goal !== undefined) {
    throw new LessonError(
      'teacherAnswer',
      'leave it out: each cluster is graded on whether it reaches the goal',
    );
  } else if (number !== undefined && (teacherAnswer < number.min || teacherAnswer > number.max)) {
    throw new LessonError(
      'teacherAnswer',
      `must be from ${number.min} to ${number.max}, because students can enter nothing else`,
    );
  }
}

function checkNodes({ script: { nodes, spares = [] } }: Lesson): void {
  if (typeof nodes !== 'number') {
    throw new LessonError('script.nodes', 'must be a number, because students sit at n1, n2 and so on');
  }
  const last = spares.map((_, i) => `n${nodes - spares.length + i + 1}`);
  if (spares.some((node) => !last.includes(node))) {
    throw new LessonError('script.spares', `must be the last nodes: ${last.join(', ')}`);
  }
}

function choiceError(
  choices: readonly RunPredicate[],
  runs: Runs,
  expected: number | undefined,
): LessonError {
  const right = choices.flatMap((fact, i) => (find(fact, runs).is === true ? [i] : []));
  if (right.length === 0)
    return new LessonError('choices', 'none of them comes true when bots play the script');
  if (right.length === 1) {
    return new LessonError(
      'expected',
      `is ${expected ?? ''}, but choice ${right.join()} comes true when bots play the script`,
    );
  }
  const all = right.length === 2 ? 'both' : 'all';
  return new LessonError(
    'choices',
    `${right.join(' and ')} ${all} come true when bots play the script, and only one may`,
  );
}

/** Throws LessonError for the first thing that a fact names and its run does not have. */
function checkNames(
  fact: RunPredicate | Measure | undefined,
  place: string,
  runs: Runs,
  isScripted = true,
): void {
  if (fact === undefined) return;
  const inner = (one: RunPredicate | Measure, field: string): void =>
    checkNames(one, `${place}.${field}`, runs, isScripted);
  if ('all' in fact) return fact.all.forEach((one, i) => inner(one, `all[${i}]`));
  if ('any' in fact) return fact.any.forEach((one, i) => inner(one, `any[${i}]`));
  if ('greater' in fact) return fact.greater.forEach((one, i) => inner(one, `greater[${i}]`));
  if ('not' in fact) return inner(fact.not, 'not');
  if ('none' in fact) return inner(fact.none, 'none');
  const oneOf = (field: string, what: string, given: unknown, known: readonly unknown[]): void => {
    const unknown = [given].flat().find((one) => one !== undefined && !known.includes(one));
    if (unknown === undefined) return;
    // Quotes show a space that would otherwise make two values look the same.
    const shown = (one: unknown): unknown =>
      typeof one === 'string' && one !== one.trim() ? JSON.stringify(one) : one;
    const allowed = [...new Set(known)].slice(0, 20).map(shown).join(', ');
    throw new LessonError(
      `${place}.${field}`,
      `there is no ${what} ${JSON.stringify(unknown)}, only ${allowed}`,
    );
  };
  oneOf('run', 'run', fact.run, keysOf(runs));
  if ('mishap' in fact) oneOf('mishap', 'mishap', fact.mishap, RUN_ANOMALY_KINDS);
  for (const end of ['min', 'max'] as const) {
    const share = 'share' in fact && end in fact ? (fact as Record<string, unknown>)[end] : undefined;
    if (typeof share === 'number' && share > 1)
      throw new LessonError(`${place}.${end}`, `a share is from 0 to 1, not ${share}`);
  }
  const { operations, groups, held } = runOf(runs, fact.run) ?? runs.main;
  if (!isScripted) return;
  const keys = [...operations.map(({ key }) => key), ...keysOf(held)];
  if ('held' in fact) oneOf('held', 'key', fact.held, keys);
  for (const field of ['ops', 'share', 'took', 'got'] as const) {
    const which = (fact as Partial<Record<typeof field, OperationFilter>>)[field];
    if (which === undefined) continue;
    oneOf(`${field}.at`, 'group or node with a request', which.at, [
      ...keysOf(groups),
      ...operations.map(({ node }) => node),
    ]);
    oneOf(`${field}.key`, 'key', which.key, keys);
    oneOf(
      `${field}.kind`,
      'request of kind',
      which.kind,
      operations.map(({ kind }) => kind),
    );
    const values = operations.flatMap(({ value }) => (value === null ? [] : [value]));
    oneOf(`${field}.value`, 'value', which.value ?? undefined, values);
    if (typeof which.got === 'string') oneOf(`${field}.got`, 'value', which.got, values);
  }
}
