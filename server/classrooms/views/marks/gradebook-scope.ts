import { findSetup, isNamedSetup } from '#shared/boards/setups.ts';
import type { ClassPart, GradebookScope } from '#shared/wire/gradebook.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { attemptsByQuestion, type Attempt } from './marks.ts';
import { meetingStartsOf, type MeetingStarts } from './meeting-starts.ts';
import {
  Occasions,
  type ActTimes,
  type MarkSources,
  type Occasion,
  type QuestionOccasion,
} from './occasions.ts';

export type CoveredAttempt = Attempt & { readonly occasions: readonly QuestionOccasion[] };

/** What a gradebook covers: each question's attempts, and the parts with everybody who took part in them. */
export type Coverage = {
  readonly questions: readonly (readonly CoveredAttempt[])[];
  /** Those of the questions, and then those of the rounds. */
  readonly occasions: readonly Occasion[];
  readonly parts: readonly { readonly part: ClassPart; readonly people: ReadonlySet<PersonId> }[];
  readonly meetingStartOf: MeetingStarts;
};

/** Leaves out whatever is outside the scope, and whatever no student took part in. */
export function coverageOf(stored: MarkSources, scope: GradebookScope, actTimes: ActTimes): Coverage {
  const all = new Occasions(stored, actTimes);
  // A what-if and a question that is asked again earn no marks, not even for taking part.
  const asked = attemptsByQuestion(stored)
    .filter(
      ([first]) => first?.asked.question.topic?.kind !== 'what-if' && first?.asked.repeats === undefined,
    )
    .map((attempts) => attempts.map((attempt) => ({ ...attempt, occasions: all.ofQuestion(attempt) })));
  const rounds = all.ofRounds;
  const times = [...occasionsOf(asked), ...rounds].flatMap(({ happenedAt }) => happenedAt ?? []);
  const meetingStartOf = meetingStartsOf(stored.meetings.all, times);

  const isCovered = ({ part, people, at, happenedAt }: Occasion): boolean =>
    people.length > 0 &&
    scope.parts?.includes(part.id) !== false &&
    isWithin(at, scope.from, scope.until) &&
    isWithin(
      happenedAt === null ? null : meetingStartOf(happenedAt),
      scope.meetingsFrom,
      scope.meetingsUntil,
    );
  const questions = narrowed(asked, isCovered);
  const occasions = [...occasionsOf(questions), ...rounds.filter(isCovered)];
  return { questions, occasions, parts: partsOf(occasions, meetingStartOf), meetingStartOf };
}

/** The attempts that have such an occasion, with only the marks that were earned on those. */
function narrowed(
  questions: Coverage['questions'],
  isCovered: (occasion: Occasion) => boolean,
): Coverage['questions'] {
  return questions.map((attempts) =>
    attempts.flatMap((attempt) => {
      const occasions = attempt.occasions.filter(isCovered);
      if (occasions.length === 0) return [];
      if (occasions.length === attempt.occasions.length) return attempt;
      return { ...attempt, occasions, only: new Set(occasions.flatMap(({ marked }) => marked)) };
    }),
  );
}

function occasionsOf(questions: Coverage['questions']): Occasion[] {
  return questions.flat().flatMap(({ occasions }) => occasions);
}

function isWithin(at: number | null, from: number | undefined, until: number | undefined): boolean {
  if (from === undefined && until === undefined) return true;
  return at !== null && at >= (from ?? -Infinity) && at < (until ?? Infinity);
}

/** In the order in which they were first given. */
function partsOf(occasions: readonly Occasion[], meetingStartOf: MeetingStarts): Coverage['parts'] {
  const sorted = occasions.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return [...new Map(sorted.map(({ part }) => [part.id, part])).values()].map((part) => {
    const own = sorted.filter((occasion) => occasion.part.id === part.id);
    const times = [...new Set(own.flatMap(({ at }) => at ?? []))];
    const starts = own.flatMap(({ happenedAt }) => happenedAt ?? []).map(meetingStartOf);
    const meetings = [...new Set(starts)].sort((a, b) => a - b);
    const setup = findSetup(part.setup);
    const countsAsAnswer = setup !== null && isNamedSetup(setup);
    return {
      part: { ...part, times, meetings, ...(countsAsAnswer && { countsAsAnswer }) },
      people: new Set(own.flatMap(({ people }) => people)),
    };
  });
}
