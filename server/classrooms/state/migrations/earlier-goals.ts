import type { Version5 } from '../file-versions.ts';
import type { GoalSeats } from '../meetings/meeting.ts';

/**
 * Whom the goals of a class without meetings have marked. Releases up to 1.1.0 marked everybody who has had a seat in a
 * cluster, unless they had noted that the student was away.
 */
export function earlierGoalsOf({ asked, acts, people, former = [] }: Version5): GoalSeats {
  const students = [...people, ...former.map((one) => ({ ...one, awaySince: one.questionsAsked }))];
  const goals: GoalSeats = {};
  for (const [index, { question, role, askedAt, grades }] of asked.entries()) {
    if (question.goal === undefined) continue;
    const ownAct = acts[(role?.act ?? 0) - 1]?.clusters ?? [];
    const seats: GoalSeats[string] = {};
    for (const cluster of [...ownAct, ...Object.keys({ ...askedAt, ...grades })]) seats[cluster] = [];
    for (const { id, places, missedGoals = [], awaySince = Infinity } of students) {
      if (index >= awaySince || missedGoals.includes(index)) continue;
      for (const { cluster } of places) seats[cluster]?.push(id);
    }
    goals[index] = seats;
  }
  return goals;
}
