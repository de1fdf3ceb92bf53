import { ballotAt } from '../ballots.ts';
import { LessonError } from '../lesson-error.ts';
import { MAIN, scriptOf } from '../scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { checkByHand, checkKnown, isAfterResult, playedUntil } from './checks.ts';
import { closeQuestion } from './events.ts';
import type { SlideKind } from './kind.ts';
import { captionText } from './text.ts';

export const scene: SlideKind<SlideOf<'scene'>> = {
  announces: ({ hidden }) => (hidden === true ? 'round' : 'scene'),
  check({ run = MAIN, hidden, until }, at) {
    const { lesson, place, before } = at;
    checkKnown(lesson, [run], `${place}.run`);
    if (hidden === true) checkByHand(at);
    if (hidden === true && run !== MAIN)
      throw new LessonError(`${place}.hidden`, "only a scene of the class's own run can be hidden");
    if (run === MAIN && isAfterResult(at))
      throw new LessonError(place, "the class's own run must end before the result");
    const [from, end] = [playedUntil(before, run), scriptOf(lesson, run).until];
    if (until <= from || until > end)
      throw new LessonError(`${place}.until`, `must be after ${from} and at most ${end}, not ${until}`);
  },
  runs: ({ run = MAIN }) => [run],
  plan: (spec, builder) => builder.play(spec),
  onEnter: (entry) => [
    ...closeQuestion(entry, 'prediction'),
    ...(ballotAt(entry.plan, entry.index - 1) === null ? [] : closeQuestion(entry, 'ballot')),
  ],
  text: captionText,
  fields: (spec) => [{ field: 'picture' }, { field: 'end', of: spec }, { field: 'outcome', of: spec }],
};
