import { LessonError } from '../checks/lesson-error.ts';
import { MAIN_RUN } from '../planning/scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { checkExcerpt, isAfterResult, playedUntil } from './checks.ts';
import type { SlideKind } from './kind.ts';
import { captionText } from './text.ts';
import { unlessShowing } from './without-run.ts';

export const recap: SlideKind<SlideOf<'recap'>> = {
  announces: () => 'scene',
  check(spec, at) {
    const { lesson, place, before } = at;
    checkExcerpt(lesson, spec, place);
    const { run = MAIN_RUN, until = lesson.script.until } = spec;
    const played = playedUntil(before);
    if (run === MAIN_RUN && until > played && !isAfterResult(at))
      throw new LessonError(`${place}.until`, `must be at most ${played}: the class has played no further`, {
        code: 'not-played-yet',
        played,
      });
  },
  runs: ({ run = MAIN_RUN }) => [run],
  plan: (spec, builder) => ({
    ...builder.slideWithExcerpt(spec, spec),
    section: builder.followUpSection,
  }),
  text: captionText,
  fields: (spec) => [
    { field: 'excerpt', of: spec },
    { field: 'outcome', of: spec },
  ],
  print: (_, { still }) => ({ content: still, namesRun: true }),
  withoutRun: unlessShowing,
};
