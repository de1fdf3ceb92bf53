import { optionsOf } from '#shared/teaching/questions/answers.ts';
import { forkCounts, leadingOption, optionOf } from '#shared/teaching/planning/forks.ts';
import type { ForkView } from '#shared/teaching/slide.ts';
import type { Roster } from '../state/roster.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import { turnout } from '../teaching/turnout.ts';

/** The fork that the slide on the wall is, or belongs to; null for any other slide. */
export function forkView({ fork, position }: LessonDriver, roster: Roster): ForkView | null {
  if (fork === null) return null;
  const { question, fork: { chosen = null, played = [] } = {} } = fork.asked;
  const counts = forkCounts({ question, votes: turnout(fork.asked, roster).votes });
  const option = chosen ?? leadingOption(counts);
  return {
    options: optionsOf(question).map(({ text }, i) => ({
      text,
      votes: counts[i] ?? 0,
      isPlayed: played.includes(i),
    })),
    option,
    isDecided: chosen !== null,
    at:
      optionOf(fork, position.shown) === -1
        ? 'fork'
        : fork.branches[option]?.at(-1) === position.shown
          ? 'end'
          : 'branch',
  };
}
