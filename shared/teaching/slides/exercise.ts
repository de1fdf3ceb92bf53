import { exerciseAround, openExercise } from '../exercises/exercise.ts';
import { kindOf } from '../exercises/kinds.ts';
import { LessonError } from '../checks/lesson-error.ts';
import { MAIN_RUN } from '../planning/scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { checkDistinct, checkKnown, checkOutsideGoal } from './checks.ts';
import { closeQuestion } from './events.ts';
import type { SlideKind } from './kind.ts';
import { printQuestion, unansweredExercise } from './print.ts';
import { optionsText } from './text.ts';
import { withoutQuestionPicture } from './without-run.ts';

export const exercise: SlideKind<SlideOf<'exercise'>> = {
  announces: () => 'question',
  check({ task }, at) {
    const { lesson, place, before, after } = at;
    if (after[0]?.kind !== 'reveal') throw new LessonError(place, 'needs a slide of kind reveal after it');
    checkOutsideGoal(at);
    const designs = before.flatMap((one) =>
      one.kind === 'exercise' && one.task.kind === 'quorum-design' ? [one.id] : [],
    );
    if (task.kind === 'quorum-attack' && !designs.includes(task.design))
      throw new LessonError(`${place}.task.design`, 'must be the ID of an earlier quorum-design exercise');
    if ('options' in task)
      checkDistinct(
        task.options.map(({ id }) => id),
        `${place}.task.options`,
      );
    if ('cases' in task)
      checkDistinct(
        task.cases.map(({ id }) => id),
        `${place}.task.cases`,
      );
    checkKnown(lesson, kindOf(task).runs(task), `${place}.task`);
  },
  runs: ({ about, task }) => [about?.run ?? MAIN_RUN, ...kindOf(task).runs(task)],
  plan(spec, builder) {
    const slide = builder.slide(spec, spec.about?.run);
    return spec.about === undefined ? slide : builder.withQuestionPicture(slide, spec);
  },
  onEnter(entry) {
    const found = exerciseAround(entry.plan, entry.index);
    return found === null ? [] : [...closeQuestion(entry, 'prediction'), openExercise(entry, found)];
  },
  text: optionsText,
  fields: ({ task }) => [
    { field: 'given' },
    { field: 'options', ids: 'options' in task ? task.options.map(({ id }) => id) : [] },
  ],
  print({ task }, source) {
    const { plan, index, slide, still } = source;
    const found = exerciseAround(plan, index);
    const { choices } = kindOf(task).form(task, slide.words.options ?? {}, plan.lesson);
    const question = { text: still.caption, choices: choices.map((text) => ({ text })) };
    return found && printQuestion(source, question, unansweredExercise(source, found));
  },
  givesAnswer: (_, isAfterPrediction) => isAfterPrediction,
  withoutRun: withoutQuestionPicture,
};
