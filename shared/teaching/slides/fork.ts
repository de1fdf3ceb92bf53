import { keysOf, lookUp } from '#shared/base/table.ts';
import { branchOf, forkAround } from '../planning/forks.ts';
import { LessonError } from '../checks/lesson-error.ts';
import type { Lesson } from '../lesson.ts';
import { MAIN_RUN } from '../planning/scripts.ts';
import type { SlideOf, SlideSpec } from '../slide-spec.ts';
import { isOwnScene } from './builder.ts';
import { checkDistinct, checkOutsideGoal } from './checks.ts';
import { closeQuestion } from './events.ts';
import type { SlideKind, SlidePlace } from './kind.ts';
import { printQuestion } from './print.ts';
import { optionsText } from './text.ts';
import { withoutQuestionPicture } from './without-run.ts';

export const fork: SlideKind<SlideOf<'fork'>> = {
  announces: () => 'question',
  check(spec, at) {
    const branches = [...at.after.map(branchOf), undefined];
    checkOptions(at.lesson, spec, branches.slice(0, branches.indexOf(undefined)), `${at.place}.branches`);
    checkOutsideGoal(at);
  },
  runs: ({ about }) => [about?.run ?? MAIN_RUN],
  plan: (spec, builder) => builder.withQuestionPicture(builder.slide(spec, spec.about?.run), spec),
  onEnter(entry) {
    const { plan, act, index: slide } = entry;
    const question = forkAround(plan, slide)?.question;
    if (question === undefined) return [];
    const asking = { question, ref: `lesson-${act}-fork-${slide}`, askedAt: {} };
    return [
      ...closeQuestion(entry, 'prediction'),
      { kind: 'ask', ...asking, role: { act, kind: 'fork' }, fork: { slide, chosen: null, played: [] } },
    ];
  },
  text: optionsText,
  fields: ({ branches }) => [{ field: 'given' }, { field: 'options', ids: branches }],
  print: (_, source) => printQuestion(source, forkAround(source.plan, source.index)?.question ?? null),
  givesAnswer: (_, isAfterPrediction) => isAfterPrediction,
  withoutRun: withoutQuestionPicture,
};

/** Refuses a slide whose `branch` does not fit the fork before it. Throws LessonError. */
export function checkBranch(slide: SlideSpec, { before, place }: SlidePlace): void {
  const branch = branchOf(slide);
  if (branch === undefined) return;
  const parent = before.findLast((earlier) => branchOf(earlier) === undefined);
  if (parent?.kind !== 'fork')
    throw new LessonError(`${place}.branch`, 'the slides of a branch must directly follow their fork');
  if (!parent.branches.includes(branch))
    throw new LessonError(
      `${place}.branch`,
      `there is no branch ${branch}, only ${parent.branches.join(', ')}`,
    );
  // Grades rest on the class's own run, so no vote may change it.
  if (isOwnScene(slide)) {
    throw new LessonError(
      `${place}.run`,
      "a branch cannot play the class's own run: name one of the `runs`, or use a recap",
    );
  }
}

function checkOptions(
  { words }: Lesson,
  { id, branches }: SlideOf<'fork'>,
  used: readonly (string | undefined)[],
  place: string,
): void {
  const options = lookUp(words.slides ?? {}, id)?.options ?? {};
  checkDistinct(branches, place);
  branches.forEach((branch, i) => {
    if (!used.includes(branch))
      throw new LessonError(`${place}[${i}]`, `the branch ${branch} has no slides: add one after the fork`);
    if (lookUp(options, branch) === undefined)
      throw new LessonError(`words.slides.${id}.options.${branch}`, 'is missing');
  });
  const stray = keysOf(options).find((branch) => !branches.includes(branch));
  if (stray !== undefined)
    throw new LessonError(
      `words.slides.${id}.options.${stray}`,
      `there is no such branch, only ${branches.join(', ')}`,
    );
}
