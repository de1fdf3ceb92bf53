import { PersonName } from '#shared/classroom/person-name.ts';
import type { Gradebook, Mark } from '#shared/wire/gradebook.ts';
import { answersOf } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { groupByStudent, hasId, type IdentityClaim } from '../../state/same-student.ts';
import type { Attempt } from './marks.ts';

/** A mark, with what tells the later of two answers to a question. `attempt`: its question's number. */
export type RankedMark = {
  readonly mark: Mark;
  readonly attempt: number;
  readonly isTallied: boolean;
  /** The vote that `mark.first` judges. */
  readonly firstVote?: number | undefined;
};

/** What one browser has earned. */
export type Row = IdentityClaim & {
  readonly marks: readonly (RankedMark | null)[];
  readonly unmarked?: readonly number[];
  readonly tookPart?: readonly string[];
};
type Group = readonly Row[];

export function rankedMark(mark: Mark, { number, asked }: Attempt, person: PersonId): RankedMark {
  const voted = votedQuestion(asked);
  const isTallied = voted.votes.some((round) => person in round);
  return { mark, attempt: number, isTallied, firstVote: answersOf(voted, person)[0] };
}

/**
 * Gives one row to a student who joined several times. Anybody can type a name or an ID, so combining never lowers a
 * mark or picks between two simultaneous answers: such rows stay apart for the instructor to judge.
 */
export function combineRows(rows: readonly Row[]): Gradebook['students'] {
  return groupRows(rows).map((group) => {
    const { name, studentId, marks, unmarked = [], tookPart = [] } = group.reduce(combine);
    return {
      name,
      ...(studentId === undefined ? {} : { studentId }),
      marks: marks.map((ranked) => ranked?.mark ?? null),
      ...(unmarked.length === 0 ? {} : { unmarked: [...unmarked] }),
      ...(tookPart.length === 0 ? {} : { tookPart: [...tookPart] }),
      ...(group.length > 1 && !group.every(hasId) ? { isCombinedByName: true } : {}),
    };
  });
}

/** The rows of `combineRows`, with the votes behind their marks. */
export function rowPerStudent(rows: readonly Row[]): Row[] {
  return groupRows(rows).map(combinedRow);
}

/** The rows that `combineRows` combines, in its order. */
export function groupRows<T extends Row>(rows: readonly T[]): (readonly T[])[] {
  return groupByStudent(rows, agree);
}

/** One student's rows as one, whether or not their marks agree. */
export function combinedRow(group: Group): Row {
  return group.reduce(combine);
}

/** Whether each mark equals the one that counts, or was put right later. */
function agree(group: Group): boolean {
  const latest = group.reduce(combine).marks;
  return group.every(({ marks }) =>
    marks.every((own, i) => {
      const counted = latest[i];
      if (!own || !counted || own.mark.final === counted.mark.final) return true;
      return counted.mark.final && isLater(counted, own);
    }),
  );
}

function combine(earlier: Row, later: Row): Row {
  return {
    // The fuller name is the one that can reveal a mistyped ID.
    name: new PersonName(later.name).isShortFor(new PersonName(earlier.name)) ? earlier.name : later.name,
    studentId: hasId(earlier) ? earlier.studentId : (later.studentId ?? earlier.studentId),
    marks: earlier.marks.map((own, i) => laterOf(own, later.marks[i] ?? null)),
    unmarked: [...new Set([...(earlier.unmarked ?? []), ...(later.unmarked ?? [])])],
    tookPart: [...new Set([...(earlier.tookPart ?? []), ...(later.tookPart ?? [])])],
  };
}

/** A vote is left out of the tally if its browser lost its seat, so a tallied one came later. */
function isLater(one: RankedMark, other: RankedMark): boolean {
  return one.attempt === other.attempt ? one.isTallied && !other.isTallied : one.attempt > other.attempt;
}

function laterOf(own: RankedMark | null, other: RankedMark | null): RankedMark | null {
  if (own === null || other === null) return own ?? other;
  if (!isLater(other, own)) return own;
  // They may have changed devices between the first vote and the one after the discussion.
  const { mark, firstVote } = other.mark.first === null && own.attempt === other.attempt ? own : other;
  return { ...other, firstVote, mark: { ...other.mark, first: mark.first } };
}
