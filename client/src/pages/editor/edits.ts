import { parseLesson } from '../../../../shared/teaching/check-lesson.ts';
import type { Lesson } from '../../../../shared/teaching/lesson.ts';
import { planOf } from '../../../../shared/teaching/plan.ts';
import { MAIN } from '../../../../shared/teaching/scripts.ts';
import type { SlideSpec, SlideWords } from '../../../../shared/teaching/slide-spec.ts';
import type { Step } from '../../../../shared/simulate/script.ts';
import { requestCondition } from './conditions.ts';
import { defaults } from './words.ts';

/* Edits that touch several parts of a lesson. Each changes the lesson in place. */

export type QuestionKind = 'choices' | 'number' | 'goal';

/** Virtual milliseconds that a request is given to finish when the script has to be extended for it. */
const TIME_TO_FINISH = 10_000;

export function questionKindOf({ number, goal }: Lesson): QuestionKind {
  return number !== undefined ? 'number' : goal !== undefined ? 'goal' : 'choices';
}

export function setQuestionKind(lesson: Lesson, kind: QuestionKind): void {
  const choices = [requestCondition('every'), requestCondition('none')];
  const number = { min: 0, max: 10, within: 0, of: { ops: { class: 'ok' as const } } };
  lesson.choices = kind === 'choices' ? choices : undefined;
  lesson.words.choices = kind === 'choices' ? [...defaults.choices] : [];
  lesson.number = kind === 'number' ? number : undefined;
  lesson.words.unit = kind === 'number' ? defaults.unit : undefined;
  lesson.goal = kind === 'goal' ? { mishap: 'stale read' } : undefined;
  lesson.expected = kind === 'goal' ? undefined : 0;
}

export function addChoice(lesson: Lesson): void {
  lesson.choices?.push({ mishap: 'lost acknowledged write' });
  lesson.words.choices.push(defaults.choice);
}

export function removeChoice(lesson: Lesson, index: number): void {
  lesson.choices?.splice(index, 1);
  lesson.words.choices.splice(index, 1);
  lesson.expected = indexAfterRemoval(lesson.expected ?? 0, index);
}

/** Where an item of a list is once another one has been removed; the first place if it was removed itself. */
export function indexAfterRemoval(index: number, removed: number): number {
  return index === removed ? 0 : index > removed ? index - 1 : index;
}

export function setSystem(lesson: Lesson, system: string): void {
  const { script } = lesson;
  for (const run of Object.values(lesson.runs ?? {})) {
    // Settings belong to one system, so a comparison run that changes settings stays with it.
    if (run.knobs !== undefined) run.system ??= script.system;
  }
  setSettings(lesson, undefined);
  script.system = system;
}

export function setSettings({ script, runs = {} }: Lesson, knobs: Lesson['script']['knobs']): void {
  for (const run of Object.values(runs)) {
    // A run of another system must not inherit them.
    if (run.system !== undefined) run.knobs ??= { ...script.knobs };
  }
  script.knobs = knobs;
}

export function nodesOf({ nodes }: Lesson['script']): readonly string[] {
  return typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => `n${i + 1}`) : nodes;
}

/** New nodes join the group of the last node. */
export function setNodeCount(lesson: Lesson, count: number): void {
  const { script } = lesson;
  const before = nodesOf(script);
  const last = groupOf(script, before.at(-1) ?? '');
  script.nodes = count;
  const after = nodesOf(script);
  for (const node of before) if (!after.includes(node)) setGroup(lesson, node, undefined);
  for (const node of after) if (!before.includes(node)) setGroup(lesson, node, last);
  const spares = script.spares?.length ?? 0;
  if (spares > 0) script.spares = after.slice(-spares);
}

export function groupOf({ groups = {} }: Lesson['script'], node: string): string | undefined {
  return Object.keys(groups).find((name) => groups[name]?.includes(node));
}

export function setGroup({ script }: Lesson, node: string, group: string | undefined): void {
  const groups = new Map(
    Object.entries(script.groups ?? {}).map(([name, nodes]) => [name, nodes.filter((one) => one !== node)]),
  );
  if (group !== undefined) groups.set(group, [...(groups.get(group) ?? []), node]);
  const left = [...groups].filter(([, nodes]) => nodes.length > 0);
  script.groups = left.length === 0 ? undefined : Object.fromEntries(left);
}

/** Replaces a step, or appends one. */
export function setStep(lesson: Lesson, index: number, step: Step): void {
  const { script } = lesson;
  const old = script.steps[index];
  script.steps[index] = step;
  if (step.at > script.until) script.until = step.at + TIME_TO_FINISH;
  if (old === undefined || !('key' in old) || script.steps.some((one) => 'key' in one && one.key === old.key))
    return;
  // A picture of a key that no request names any more would be empty.
  for (const view of [
    lesson.view,
    ...[lesson.apply, lesson.apply?.recap, lesson.summary].map((pictured) => pictured?.view),
    ...(lesson.slides ?? []).map((slide) => ('view' in slide ? slide.view : undefined)),
  ])
    if (view?.keys?.includes(old.key) === true) view.keys = undefined;
}

/** The texts of a slide, created if it has none yet. */
export function slideWords({ words }: Lesson, id: string): SlideWords {
  words.slides ??= {};
  if (!Object.hasOwn(words.slides, id)) words.slides[id] = {};
  return words.slides[id] ?? {};
}

export function removeOutcome(lesson: Lesson, id: string): void {
  const slide = lesson.slides?.find((one) => 'id' in one && one.id === id);
  if (slide !== undefined && 'when' in slide) slide.when = undefined;
  if (lesson.apply?.recap?.id === id) lesson.apply.recap.when = undefined;
  slideWords(lesson, id).outcome = undefined;
}

export function removeSlides(lesson: Lesson, isRemoved: (slide: SlideSpec) => boolean): void {
  for (const slide of lesson.slides ?? []) {
    if (isRemoved(slide) && 'id' in slide) delete lesson.words.slides?.[slide.id];
  }
  lesson.slides = lesson.slides?.filter((slide) => !isRemoved(slide));
}

/** Inserts a scene before another, which takes over the first half of its time. */
export function splitScene(lesson: Lesson, index: number): void {
  const slide = lesson.slides?.[index];
  if (slide?.kind !== 'scene') return;
  const id = unusedName('slide', Object.keys(lesson.words.slides ?? {}));
  const until = Math.round((sceneStart(lesson, index) + slide.until) / 2);
  lesson.slides?.splice(index, 0, { kind: 'scene', id, until, run: slide.run });
  slideWords(lesson, id).caption = defaults.caption;
}

/** Reveals the result in beats: the votes, what happened, and the term if the lesson has one. */
export function splitResult(lesson: Lesson): void {
  const { slides = [], words } = lesson;
  const index = slides.findIndex(({ kind }) => kind === 'result');
  const result = slides[index];
  if (result?.kind !== 'result') return;
  const captioned = (stem: string, caption: string): string => {
    const id = unusedName(stem, Object.keys(words.slides ?? {}));
    slideWords(lesson, id).caption = caption;
    return id;
  };
  const { at: until, view, focus } = result;
  const beats: SlideSpec[] = [{ kind: 'recap', id: captioned('recap', defaults.recap), until, view, focus }];
  if (words.term !== undefined) beats.push({ kind: 'term', id: captioned('term', defaults.why) });
  result.votesOnly = true;
  slides.splice(index + 1, 0, ...beats);
}

export function setClosingAnswer(lesson: Lesson, expected: number): void {
  lesson.apply = { ...lesson.apply, expected };
}

export function removeClosingQuestion(lesson: Lesson): void {
  removeClosingRecap(lesson);
  lesson.apply = lesson.words.apply = undefined;
}

function removeClosingRecap({ apply, words }: Lesson): void {
  if (apply?.recap === undefined) return;
  delete words.slides?.[apply.recap.id];
  apply.recap = undefined;
}

/** The script time at which the scene at this index begins. */
export function sceneStart({ slides = [] }: Lesson, index: number): number {
  const scenes = slides.slice(0, index + 1).filter((slide) => slide.kind === 'scene');
  const run = scenes.pop()?.run ?? MAIN;
  return scenes.findLast((scene) => (scene.run ?? MAIN) === run)?.until ?? 0;
}

/** The question stays where it was. */
export function useAutomaticSlides(lesson: Lesson): void {
  const before =
    lesson.slides?.slice(
      0,
      lesson.slides.findIndex(({ kind }) => kind === 'question'),
    ) ?? [];
  const scenes = before.filter((slide) => slide.kind === 'scene');
  lesson.asks = scenes.findLast(({ run = MAIN }) => run === MAIN)?.until ?? 0;
  removeSlides(lesson, () => true);
  lesson.slides = undefined;
}

/** Turns the automatic slides into slides that can be edited. Throws LessonError. */
export function useOwnSlides(lesson: Lesson): void {
  const slides: SlideSpec[] = [];
  for (const { spec, words, section } of planOf(parseLesson(JSON.parse(JSON.stringify(lesson)))).slides) {
    if (spec.kind === 'question' || spec.kind === 'result') slides.push(spec);
    if (!('id' in spec) || section === 'apply') continue;
    slides.push(spec.kind === 'scene' ? { ...spec, until: Math.min(spec.until, lesson.script.until) } : spec);
    slideWords(lesson, spec.id).caption = words.caption;
  }
  lesson.slides = slides;
  lesson.asks = undefined;
}

/** Adds a run of the same steps on another system, and a slide that compares the two. */
export function addRun(lesson: Lesson, system: string, title: string): void {
  const name = unusedName('run', Object.keys(lesson.runs ?? {}));
  lesson.runs = { ...lesson.runs, [name]: { system, knobs: {} } };
  lesson.words.runs = { ...lesson.words.runs, [name]: title };
  if (lesson.slides === undefined) return;
  const id = unusedName('compare', Object.keys(lesson.words.slides ?? {}));
  lesson.slides.push({ kind: 'compare', id, runs: [MAIN, name], checks: [] });
  slideWords(lesson, id).caption = defaults.comparison;
}

/** Also removes the slides that show only this run. */
export function removeRun(lesson: Lesson, name: string): void {
  delete lesson.runs?.[name];
  delete lesson.words.runs?.[name];
  for (const slide of lesson.slides ?? []) {
    if ('runs' in slide) slide.runs = slide.runs.filter((run) => run !== name);
    if (slide.kind === 'question' && slide.about?.run === name) slide.about = slide.preview = undefined;
  }
  const { apply } = lesson;
  if (apply?.about?.run === name) apply.about = apply.preview = apply.view = apply.focus = undefined;
  if (apply?.recap?.run === name) removeClosingRecap(lesson);
  if (lesson.summary?.run === name) lesson.summary = undefined;
  removeSlides(lesson, (slide) =>
    'run' in slide ? slide.run === name : slide.kind === 'compare' && slide.runs.length < 2,
  );
}

function unusedName(stem: string, taken: readonly string[]): string {
  let number = 1;
  while (taken.includes(`${stem}-${number}`)) number++;
  return `${stem}-${number}`;
}
