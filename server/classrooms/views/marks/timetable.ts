import { failInvariant } from '#shared/base/assert.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { ClassPart, GradebookScope } from '#shared/wire/gradebook.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Attempt, ClassAnswers } from '../../state/marks/columns.ts';
import type { StudentRows } from '../../state/marks/rows.ts';
import { meetingStartsOf, type MeetingStarts } from './meeting-starts.ts';
import { Occasions, type ActTimes, type Occasion } from './occasions.ts';

/** Which rows were at a meeting, or took part in a lesson or round, by their index. */
type Participation = { readonly rows: ReadonlySet<number> };

/** When a class answered and played, within a scope. */
export type Timetable = {
  /** Oldest first. `began` is null for whatever has no time. */
  readonly meetings: readonly (Participation & { readonly began: number | null })[];
  /** In the order in which they were first given. */
  readonly parts: readonly (Participation & { readonly part: ClassPart })[];
  /** By number, the questions in the scope. `meeting` is an index. */
  readonly questions: ReadonlyMap<number, { readonly meeting: number; readonly part: string }>;
  readonly occasions: readonly Occasion[];
  readonly meetingStartOf: MeetingStarts;
};

type Sources = {
  readonly stored: ClassAnswers;
  readonly actTimes: ActTimes;
  readonly attempts: readonly Attempt[];
  readonly rows: StudentRows;
};

export function timetableOf({ stored, actTimes, attempts, rows }: Sources, scope: GradebookScope): Timetable {
  const finder = new Occasions(stored, actTimes);
  const hasStudents = ({ people }: Pick<Occasion, 'people'>): boolean =>
    people.some((person) => rows.byRecord.has(person));
  const asked = attempts.map((attempt) => ({ attempt, occasions: finder.ofQuestion(attempt) }));
  const rounds = finder.ofRounds.filter(hasStudents);
  const all = [...asked.flatMap(({ occasions }) => occasions), ...rounds];
  const meetingStartOf = meetingStartsOf(
    stored.meetings.all,
    all.flatMap(({ happenedAt }) => happenedAt ?? []),
  );
  const meetingOf = ({ happenedAt }: Pick<Occasion, 'happenedAt'>): number | null =>
    happenedAt === null ? null : meetingStartOf(happenedAt);
  const isMeetingCovered = (began: number | null): boolean =>
    isWithin(began, scope.meetingsFrom, scope.meetingsUntil);
  const isCovered = (occasion: Occasion): boolean =>
    scope.parts?.includes(occasion.part.id) !== false &&
    isWithin(occasion.at, scope.from, scope.until) &&
    isMeetingCovered(meetingOf(occasion));

  const homes = asked
    .map(({ attempt, occasions }) => ({ number: attempt.number, home: homeOf(occasions) }))
    .filter(({ home }) => isCovered(home));
  const occasions = all.filter(isCovered);
  const storedMeetings = stored.meetings.all
    .filter(hasStudents)
    .map(({ began, people }) => ({ happenedAt: began, people }));
  // A meeting belongs to a chosen part only if the part was given in it.
  const withoutOccasions = storedMeetings.filter(
    ({ happenedAt }) => scope.parts === undefined && isWithin(happenedAt, scope.from, scope.until),
  );
  const starts = [...new Set([...occasions, ...withoutOccasions].map(meetingOf))]
    .filter(isMeetingCovered)
    .sort((a, b) => (a ?? 0) - (b ?? 0));
  const presence = groupBy([...all, ...storedMeetings], meetingOf);
  const inParts = asked.filter(({ attempt }) => isPartOfCourse(attempt)).flatMap((one) => one.occasions);
  return {
    meetings: starts.map((began) => ({ began, rows: rowsIn(presence.get(began) ?? [], rows) })),
    parts: partsOf([...inParts, ...rounds].filter(isCovered), meetingStartOf, rows),
    questions: new Map(
      homes.map(({ number, home }) => [
        number,
        { meeting: starts.indexOf(meetingOf(home)), part: home.part.id },
      ]),
    ),
    occasions,
    meetingStartOf,
  };
}

/** A column lies where its question was first answered. A goal lies where most of its marks come from. */
function homeOf(occasions: readonly Occasion[]): Occasion {
  const [home] = occasions.toSorted((a, b) => (b.marked ?? 0) - (a.marked ?? 0));
  return home ?? failInvariant('an answered question has an occasion');
}

/** Any answer shows that a student was there, but these do not yet, or never, show that they took part in a lesson or round. */
function isPartOfCourse({ asked: { question, repeats, role, is } }: Attempt): boolean {
  const isUnfinished = question.goal === undefined ? role !== null && is === 'open' : is !== 'graded';
  return !isUnfinished && question.topic?.kind !== 'what-if' && repeats === undefined;
}

function isWithin(at: number | null, from: number | undefined, until: number | undefined): boolean {
  if (from === undefined && until === undefined) return true;
  return at !== null && at >= (from ?? -Infinity) && at < (until ?? Infinity);
}

/** The indexes of the rows that have one of these records. */
export function rowsIn(
  occasions: readonly { readonly people: readonly PersonId[] }[],
  { all, byRecord }: StudentRows,
): Set<number> {
  const indexes = new Set<number>();
  for (const { people } of occasions) {
    if (indexes.size === all.length) break;
    for (const person of people) {
      const row = byRecord.get(person);
      if (row !== undefined) indexes.add(row.index);
    }
  }
  return indexes;
}

function partsOf(
  occasions: readonly Occasion[],
  meetingStartOf: MeetingStarts,
  rows: StudentRows,
): Timetable['parts'] {
  const sorted = occasions.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return [...new Map(sorted.map(({ part }) => [part.id, part])).values()].map((part) => {
    const own = sorted.filter((occasion) => occasion.part.id === part.id);
    const times = [...new Set(own.flatMap(({ at }) => at ?? []))];
    const starts = own.flatMap(({ happenedAt }) => happenedAt ?? []).map(meetingStartOf);
    const meetings = [...new Set(starts)].sort((a, b) => a - b);
    return { part: { ...part, times, meetings }, rows: rowsIn(own, rows) };
  });
}
