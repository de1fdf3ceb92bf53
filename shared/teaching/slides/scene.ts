import { ballotAt } from '../questions/ballots.ts';
import { LessonError } from '../checks/lesson-error.ts';
import { MAIN_RUN, scriptOf } from '../planning/scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { isOwnScene } from './builder.ts';
import { checkByHand, checkKnown, isAfterResult, playedUntil } from './checks.ts';
import { closeQuestion, gradeQuestion } from './events.ts';
import type { CreatableSlideKind } from './kind.ts';
import { captionText } from './text.ts';
import { unlessShowing } from './without-run.ts';

export const scene: CreatableSlideKind<SlideOf<'scene'>> = {
  announces: ({ hidden }) => (hidden === true ? 'round' : 'scene'),
  check({ run = MAIN_RUN, hidden, until }, at) {
    const { lesson, place, before } = at;
    checkKnown(lesson, [run], `${place}.run`);
    if (hidden === true) checkByHand(at);
    if (hidden === true && run !== MAIN_RUN)
      throw new LessonError(`${place}.hidden`, "only a scene of the class's own run can be hidden");
    if (run === MAIN_RUN && isAfterResult(at))
      throw new LessonError(place, "the class's own run must end before the result");
    const [from, end] = [playedUntil(before, run), scriptOf(lesson, run).until];
    if (until <= from || until > end)
      throw new LessonError(`${place}.until`, `must be after ${from} and at most ${end}, not ${until}`, {
        code: 'scene-end',
        value: until,
        after: from,
        max: end,
      });
  },
  runs: ({ run = MAIN_RUN }) => [run],
  plan: (spec, builder) => builder.play(spec),
  onEnter: (entry) => [
    ...closeQuestion(entry, 'prediction'),
    ...(entry.index === entry.plan.gradingSlide ? gradeQuestion(entry, 'prediction', entry.graded) : []),
    ...(ballotAt(entry.plan, entry.index - 1) === null ? [] : closeQuestion(entry, 'ballot')),
  ],
  text: captionText,
  fields: (spec) => [
    { field: 'end', of: spec },
    { field: 'outcome', of: spec },
  ],
  print(spec, { plan, index, still }) {
    if (!isOwnScene(spec)) return { content: still, namesRun: true };
    // From the first round of decisions by hand, the class's own run differs from what bots play.
    if (
      plan.slides
        .slice(0, index + 1)
        .some((slide) => slide.spec.kind === 'scene' && slide.spec.hidden === true)
    )
      return null;
    // In a lesson played by hand, the main run is named after the class.
    return { content: still, namesRun: !plan.isByHand };
  },
  givesAnswer: ({ branch }, isAfterPrediction) => isAfterPrediction || branch !== undefined,
  create: (id, { run, until }, lesson) => ({
    kind: 'scene',
    id,
    until: until ?? scriptOf(lesson, run ?? MAIN_RUN).until,
    run,
  }),
  // A new scene takes over the first half of its time.
  split(spec, { before, create }) {
    const { run, branch } = spec;
    const until = Math.round((playedUntil(before, run) + spec.until) / 2);
    return [{ ...create('scene', { run, until }), ...(branch === undefined ? {} : { branch }) }, spec];
  },
  withoutRun: unlessShowing,
};
