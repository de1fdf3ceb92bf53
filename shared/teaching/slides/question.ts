import { keysOf } from '#shared/base/table.ts';
import { BESIDE_PICTURE_WORDS_MAX } from '../checks/legibility.ts';
import { LessonError } from '../checks/lesson-error.ts';
import { predictionOf } from '../questions/lesson-questions.ts';
import { compileRun, MAIN_RUN } from '../planning/scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { isOwnScene } from './builder.ts';
import { playedUntil } from './checks.ts';
import { askQuestion } from './events.ts';
import type { SlideKind } from './kind.ts';
import { printQuestion } from './print.ts';
import { withoutQuestionPicture } from './without-run.ts';

export const question: SlideKind<SlideOf<'question'>> = {
  allowsSecondVote: true,
  announces: () => 'question',
  check({ until, standIns = {} }, { lesson, place, before, after }) {
    if (lesson.goal === undefined) return;
    const [from, end] = [playedUntil(before), after.find(isOwnScene)?.until ?? lesson.script.until];
    if (until !== undefined && (until <= from || until > end))
      throw new LessonError(`${place}.until`, `must be after ${from} and at most ${end}, not ${until}`);
    for (const node of keysOf(standIns)) {
      const { nodes } = compileRun(lesson, MAIN_RUN).header;
      if (!nodes.includes(node))
        throw new LessonError(`${place}.standIns`, `there is no node ${node}, only ${nodes.join(', ')}`);
    }
  },
  runs: ({ about }) => [about?.run ?? MAIN_RUN],
  plan(spec, builder) {
    builder.finishSetup();
    if (builder.lesson.goal !== undefined && spec.until !== undefined) builder.playFaults(spec.until);
    return { ...builder.withQuestionPicture(builder.slide(spec, spec.about?.run), spec), section: 'predict' };
  },
  onEnter: (entry) => askQuestion(entry, 'prediction', predictionOf(entry.plan.lesson)),
  text: ({ given }, _, { words }) => ({
    texts: [words.question, given, ...words.choices],
    max: BESIDE_PICTURE_WORDS_MAX,
  }),
  fields: () => [{ field: 'given' }],
  print: (_, source) => printQuestion(source, predictionOf(source.plan.lesson)),
  givesAnswer: () => false,
  withoutRun: withoutQuestionPicture,
};
