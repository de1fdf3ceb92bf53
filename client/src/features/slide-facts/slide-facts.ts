import { lookUp } from '#shared/base/table.ts';
import type { Scene, SceneOptions } from '#shared/scene/model.ts';
import { exerciseAround } from '#shared/teaching/exercises/exercise.ts';
import { kindOf } from '#shared/teaching/exercises/kinds.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import type { LessonPlan, PlannedSlide } from '#shared/teaching/planning/plan.ts';
import { MAIN_RUN, scriptOf } from '#shared/teaching/planning/scripts.ts';
import { closingRun, predictionOf } from '#shared/teaching/questions/lesson-questions.ts';
import { answerText } from '#shared/teaching/questions/question-results.ts';
import { runsOf } from '#shared/teaching/rehearsal/compared-runs.ts';
import type { Rehearsal, Still } from '#shared/teaching/rehearsal/rehearsal.ts';
import type { SlideOf } from '#shared/teaching/slide-spec.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { mapTexts } from '#shared/teaching/translation/lines.ts';
import type { Fact } from './fact.ts';
import { t } from './messages.ts';
import { stepsIn, type Span } from './played-steps.ts';
import {
  drawnSteps,
  fingerprint,
  nodesFact,
  outcomeFacts,
  pictureFacts,
  setupFacts,
  stepFacts,
  systemFact,
} from './run-facts.ts';

/** What the words of the slide at `index` may rest on: settings, requests and their outcomes, copies, and the answer. */
export function factsOfSlide(plan: LessonPlan, rehearsal: Rehearsal, index: number): Fact[] {
  const { lesson } = plan;
  const [slide, still] = [plan.slides[index], rehearsal.stills[index]];
  if (slide === undefined || still === undefined) return [];
  const spans = spansOf(plan, slide, still);
  const outlined = new Set(mentionedRuns(plan, slide, index));
  for (const { run } of spans) outlined.delete(run);
  // A slide that shows no run speaks of the lesson's system. An exercise has clusters of its own.
  const showsNoRun = spans.length + outlined.size === 0 && exerciseAround(plan, index) === null;
  const isAboutLesson = showsNoRun || ['term', 'summary'].includes(slide.spec.kind);
  return [
    ...(isAboutLesson ? [systemFact(lesson.script, 'lessonSystem')] : []),
    ...(slide.spec.kind === 'summary' ? [closingFact(lesson)] : []),
    ...(slide.spec.kind === 'lobby' || (slide.spec.kind === 'plain' && showsNoRun)
      ? [nodesFact(lesson.script)]
      : []),
    ...spans.flatMap((span) => spanFacts(lesson, rehearsal, span, still.scenes.get(span.run), slide.picture)),
    // A table of fifty runs would otherwise fill the browser's storage.
    ...[...outlined].flatMap((run) =>
      ofRun(run, [
        systemFact(scriptOf(lesson, run), 'system'),
        { kind: 'script', value: fingerprint(scriptOf(lesson, run)) },
      ]),
    ),
    ...(slide.spec.kind === 'compare' ? checkFacts(slide.spec, slide, still) : []),
    ...answerFacts(lesson, slide, rehearsal.answer),
  ];
}

/** The part of its run that a slide tells of; null if it has none. A question tells of what is to come. */
export function spanOf({ lesson, askedAt }: LessonPlan, slide: PlannedSlide): Span | null {
  const { spec, run, picture, pictureAt, isPictured } = slide;
  const end = scriptOf(lesson, run).until;
  if (picture.isQuestion === true) return { run, from: pictureAt, until: end };
  if (spec.kind === 'result' && run === MAIN_RUN)
    return { run, from: Math.min(picture.since, askedAt), until: end };
  const showsRun = spec.kind !== 'lobby' && (isPictured || slideKind(spec).reviewsRound === true);
  return showsRun ? { run, from: picture.since, until: pictureAt } : null;
}

function spansOf(plan: LessonPlan, slide: PlannedSlide, still: Still): Span[] {
  const { spec } = slide;
  if (spec.kind !== 'compare') return [spanOf(plan, slide) ?? []].flat();
  return [...still.scenes.keys()].map((run) => {
    return { run, from: 0, until: spec.at ?? scriptOf(plan.lesson, run).until };
  });
}

/** The runs that a slide speaks of, perhaps without a picture. */
function mentionedRuns(plan: LessonPlan, { spec }: PlannedSlide, index: number): readonly string[] {
  const task = exerciseAround(plan, index)?.task;
  if (task !== undefined) return kindOf(task).runs(task);
  if (spec.kind === 'compare' || spec.kind === 'plot') return runsOf(spec);
  if (spec.kind === 'ballot') return [MAIN_RUN];
  return spec.kind === 'question' || spec.kind === 'result' ? runsInRules(plan.lesson) : [];
}

function runsInRules({ choices, number, goal }: Lesson): string[] {
  const runs = [MAIN_RUN];
  mapTexts(
    { choices, number, goal },
    (text, place) => {
      if (place.endsWith('.run')) runs.push(text);
      return text;
    },
    '',
  );
  return runs;
}

function spanFacts(
  lesson: Lesson,
  { runs }: Rehearsal,
  span: Span,
  scene: Scene | undefined,
  options: SceneOptions,
): Fact[] {
  const steps = stepsIn(lesson, runs, span);
  // A chart can reach back beyond its slide.
  const stepsSoFar = stepsIn(lesson, runs, { ...span, from: 0 });
  return ofRun(span.run, [
    ...setupFacts(scriptOf(lesson, span.run)),
    ...stepFacts(steps.filter(({ at }) => at >= span.from)),
    ...(options.isQuestion === true ? [] : outcomeFacts(steps, scene)),
    ...(scene === undefined ? [] : pictureFacts(scene, stepsSoFar, drawnSteps(stepsSoFar, scene, options))),
  ]);
}

/** A summary often repeats what the closing question's run has shown. */
function closingFact(lesson: Lesson): Fact {
  return { kind: 'closing', value: closingRun(lesson)?.id ?? '' };
}

function ofRun(run: string, facts: readonly Fact[]): Fact[] {
  return [{ kind: 'run', value: '' } as const, ...facts].map((fact) => ({ ...fact, run }));
}

function checkFacts({ runs, checks }: SlideOf<'compare'>, { words }: PlannedSlide, still: Still): Fact[] {
  return runs.flatMap((run) =>
    checks.map(({ id }, i): Fact => {
      const { label = id, yes = '', no = '' } = lookUp(words.checks ?? {}, id) ?? {};
      const holds = still.checks.get(run)?.[i] ?? null;
      const text = holds === null ? t('untested') : t('quoted', { text: holds ? yes : no });
      return { kind: 'check', run, id, value: String(holds), subject: t('quoted', { text: label }), text };
    }),
  );
}

/**
 * A choice is known by its rule, so that removing another choice changes nothing. A teacher who states the answer may
 * leave several choices with the same rule.
 */
function choiceIdentity(choices: NonNullable<Lesson['choices']>, index: number): string {
  const rules = choices.map(fingerprint);
  const rule = rules[index] ?? '';
  const earlierTwins = rules.slice(0, index).filter((other) => other === rule).length;
  return earlierTwins === 0 ? rule : `${rule} ${earlierTwins}`;
}

function answerFacts(lesson: Lesson, { spec, section }: PlannedSlide, answer: number | null): Fact[] {
  const { choices, goal, apply, words } = lesson;
  if (section === 'apply') {
    if (spec.kind === 'apply' || apply === undefined) return [];
    const text = t('quoted', { text: words.apply?.choices[apply.expected] ?? '' });
    return [{ kind: 'answer', value: String(apply.expected), text }];
  }
  if (!['question', 'result', 'term', 'summary'].includes(spec.kind)) return [];
  if (goal !== undefined) {
    const text = t(answer === null ? 'goal.missed' : 'goal.reached');
    return [{ kind: 'answer', id: 'goal', value: fingerprint([goal, answer]), text }];
  }
  if (answer === null) return [{ kind: 'answer', value: '', text: t('undecided') }];
  const value = choices === undefined ? fingerprint(answer) : choiceIdentity(choices, answer);
  return [{ kind: 'answer', value, text: t('quoted', { text: answerText(predictionOf(lesson), answer) }) }];
}
