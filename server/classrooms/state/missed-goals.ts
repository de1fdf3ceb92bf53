/*
 * Nobody votes on a goal, so it marks everybody who has had a seat in a cluster. That must not include students who were
 * absent that day, although they keep their place, or get one while the finished lesson is still on the wall.
 */
import type { AskedQuestion, Questions } from '#shared/teaching/questions/asked-question.ts';
import { isFromEarlierSitting } from '#shared/teaching/questions/sittings.ts';
import type { NodeAddress, Student } from './classroom-state.ts';

type Absence = Pick<Student, 'missedGoals' | 'awaySince'>;

export function hasMissedGoal({ missedGoals, awaySince = Infinity }: Absence, index: number): boolean {
  return index >= awaySince || missedGoals?.includes(index) === true;
}

/** The indexes of the goals that were graded before the class's current meeting. `now`: milliseconds since 1970. */
export function pastGoals({ asked: all }: Questions, now: number): number[] {
  return all.flatMap((asked, index) => {
    if (asked.question.goal === undefined || asked.is !== 'graded') return [];
    const gradedAt = asked.gradedAt ?? lastVoteInLesson(asked, all);
    return gradedAt !== null && isFromEarlierSitting(gradedAt, now) ? index : [];
  });
}

/** A returning student's missed goals: the earlier ones, and those that their new seat would otherwise earn them. */
export function missedOnReturn(
  questions: Questions,
  student: Student,
  seat: NodeAddress,
  now: number,
): Student['missedGoals'] {
  const missed = pastGoals(questions, now).filter((index) => {
    const isGraded = ({ cluster }: NodeAddress): boolean =>
      questions.asked[index]?.grades[cluster] !== undefined;
    return student.places.some(isGraded) ? hasMissedGoal(student, index) : isGraded(seat);
  });
  const all = new Set([...(student.missedGoals ?? []), ...missed]);
  return all.size === 0 ? undefined : [...all];
}

/** Dates a goal that release 1.0.0 or an earlier one has graded. Null if its lesson has no dated vote. */
function lastVoteInLesson({ role }: AskedQuestion, all: readonly AskedQuestion[]): number | null {
  const times = all
    .filter((other) => role !== null && other.role?.act === role.act)
    .flatMap(({ sittings = [] }) => sittings.map(({ at }) => at));
  return times.length === 0 ? null : Math.max(...times);
}
