import { lookUp } from '#shared/base/table.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ClassroomState } from '../classroom-state.ts';
import type { GoalSeats } from './meeting.ts';

export type SeatsByCluster = GoalSeats[string];
type Attendance = Pick<ClassroomState, 'meetings' | 'earlierGoals'>;

/** Each time that a goal was open, oldest first. The time before meetings were stored comes first. */
export function seatsOfGoal({ meetings, earlierGoals }: Attendance, index: number): SeatsByCluster[] {
  const all = [earlierGoals, ...meetings.map(({ goals }) => goals)];
  return all.map((goals) => goals[index]).filter((seats) => seats !== undefined);
}

/** The indexes of the goals that have been set, but are in no meeting yet. */
export function unlistedGoals(state: ClassroomState): number[] {
  return state.questions.asked.flatMap(({ question }, index) =>
    question.goal !== undefined && seatsOfGoal(state, index).length === 0 ? index : [],
  );
}

/** The indexes of the goals that a cluster can still reach. */
export function openGoals({ questions, acts }: ClassroomState): number[] {
  return questions.asked.flatMap(({ question, is, role }, index) => {
    const isCurrent = role === null ? index === questions.shown : role.act === acts.length;
    return question.goal !== undefined && is !== 'graded' && isCurrent ? index : [];
  });
}

/**
 * Adds these students' present seats to a goal of the last meeting. Returns `seats` itself if none is new. A cluster
 * that had the goal in an earlier meeting is added only once it is among `triedIn`, where students have sent requests.
 */
export function withSeats(
  state: ClassroomState,
  index: number,
  seats: SeatsByCluster,
  people: readonly PersonId[],
  triedIn: ReadonlySet<string>,
): SeatsByCluster {
  const asked = state.questions.asked[index];
  if (asked === undefined) return seats;
  const earlier = seatsOfGoal({ ...state, meetings: state.meetings.slice(0, -1) }, index);
  const seatedAnywhere = new Set(Object.values(seats).flat());
  let next = seats;
  for (const person of people) {
    const student = state.students.get(person);
    const cluster = student?.absent === true ? undefined : student?.places.at(-1)?.cluster;
    if (cluster === undefined || lookUp(next, cluster)?.includes(person) === true) continue;
    const hasOwnResult = asked.is === 'graded' && seatedAnywhere.has(person);
    const triesAgain = triedIn.has(cluster) && !(cluster in asked.grades);
    const wasPlayedEarlier = !(cluster in seats) && !triesAgain && earlier.some((other) => cluster in other);
    if (hasOwnResult || wasPlayedEarlier || !playsGoal(asked, cluster)) continue;
    if (next === seats) next = { ...seats };
    next[cluster] = [...(lookUp(next, cluster) ?? []), person];
  }
  return next;
}

function playsGoal({ is, grades }: AskedQuestion, cluster: string): boolean {
  return is !== 'graded' || cluster in grades;
}

export function withoutPeople(goals: GoalSeats, isErased: (person: PersonId) => boolean): GoalSeats {
  const remainingIn = (seats: SeatsByCluster): SeatsByCluster =>
    Object.fromEntries(
      Object.entries(seats).map(([cluster, people]) => [cluster, people.filter((one) => !isErased(one))]),
    );
  return Object.fromEntries(Object.entries(goals).map(([index, seats]) => [index, remainingIn(seats)]));
}
