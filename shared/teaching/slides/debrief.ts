import { LessonError } from '../checks/lesson-error.ts';
import type { SlideOf } from '../slide-spec.ts';
import { isOwnScene } from './builder.ts';
import { checkAfterDebrief, checkByHand, checkKnown, isAfterResult } from './checks.ts';
import type { SlideKind } from './kind.ts';
import { captionText } from './text.ts';

/* The slides that look back at a round of decisions by hand. */

export const debrief: SlideKind<SlideOf<'debrief'>> = {
  reviewsRound: true,
  announces: () => 'debrief',
  check({ from = 0 }, at) {
    checkByHand(at);
    const played = at.before.findLast(isOwnScene);
    if (played === undefined || isAfterResult(at))
      throw new LessonError(
        at.place,
        "must come after a scene of the class's own run, and before the result",
      );
    if (from >= played.until)
      throw new LessonError(`${at.place}.from`, `must be before ${played.until}`, {
        code: 'too-large',
        value: from,
        max: played.until - 1,
      });
  },
  plan(spec, builder) {
    const slide = builder.slide(spec);
    const previous = builder.slides.findLast((earlier) => earlier.spec.kind === 'debrief');
    return { ...slide, picture: { ...slide.picture, since: spec.from ?? previous?.until ?? 0 } };
  },
  text: captionText,
  print: () => null,
};

export const seats: SlideKind<SlideOf<'seats'>> = {
  reviewsRound: true,
  announces: () => 'debrief',
  check: (_, at) => checkAfterDebrief(at),
  text: captionText,
  print: () => null,
};

export const moment: SlideKind<SlideOf<'moment'>> = {
  reviewsRound: true,
  announces: () => 'moment',
  check: (_, at) => checkAfterDebrief(at),
  text: captionText,
  print: () => null,
};

export const plot: SlideKind<SlideOf<'plot'>> = {
  reviewsRound: true,
  announces: () => 'plot',
  check({ runs, points }, at) {
    checkKnown(at.lesson, runs, `${at.place}.runs`);
    checkAfterDebrief(at);
    if (points !== undefined && at.before.some((one) => one.kind === 'debrief' && one.stakes === undefined))
      throw new LessonError(`${at.place}.points`, 'needs `stakes` in every debrief before it');
  },
  runs: ({ runs }) => runs,
  text: captionText,
  print: () => null,
  withoutRun: (spec, run) => ({ ...spec, runs: spec.runs.filter((one) => one !== run) }),
};
