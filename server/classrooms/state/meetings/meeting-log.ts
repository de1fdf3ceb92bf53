import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ClassroomFile } from '../classroom-file.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { openGoals, unlistedGoals, withoutPeople, withSeats, type SeatsByCluster } from './goal-seats.ts';
import { isInRecess, isUnderWay, type Meeting, type Recess } from './meeting.ts';
import { memberSetOf } from './member-set.ts';

/** Later meetings count as the last one. */
const MEETINGS_MAX = 500;
/** A busy class would otherwise write with every tap. */
export const ACTIVITY_PRECISION_MS = 60_000;

/** What has happened since the last write. Times are milliseconds since 1970. */
export type MeetingUpdate = {
  readonly at: number;
  /** The acts in which students answered or played, or were set a goal. Without any, no meeting begins or lasts longer. */
  readonly acts: readonly number[];
  readonly people: readonly PersonId[];
  /** Those of `people` who have sent their node a request. */
  readonly requesters: readonly PersonId[];
  /** Everybody who is there. It is called only if a meeting begins, with the one before it. */
  readonly peopleThere: (previous: Meeting | undefined) => readonly PersonId[];
};

/** When a class met, who was there, and what it played. */
export class MeetingLog {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get all(): readonly Meeting[] {
    return this.#file.state.meetings;
  }

  /** Each time that a goal was open, oldest first. `began`: of its meeting, or null before meetings were stored. */
  triesAtGoal(index: number): { readonly began: number | null; readonly seats: SeatsByCluster }[] {
    const { meetings, earlierGoals } = this.#file.state;
    return [{ began: null, goals: earlierGoals }, ...meetings].flatMap(({ began, goals }) => {
      const seats = goals[index];
      return seats === undefined ? [] : { began, seats };
    });
  }

  get hasUnlistedGoal(): boolean {
    return unlistedGoals(this.#file.state).length > 0;
  }

  get recess(): Recess | undefined {
    return this.#file.state.recess;
  }

  /** From Finish for today until the teacher teaches on. */
  get isInRecess(): boolean {
    return isInRecess(this.#file.state);
  }

  /** Throws StoreError. */
  beginRecess(): Promise<void> {
    return this.#file.append((state) =>
      isInRecess(state) ? state : { ...state, recess: { endedAt: null } },
    );
  }

  /** If the last meeting is still under way, those who are `connected` join it. Throws StoreError. */
  endRecess(at: number, connected: readonly PersonId[]): Promise<void> {
    const arrivals = { at, acts: [], people: connected, requesters: [], peopleThere: () => [] };
    return this.#file.append((state) =>
      isInRecess(state) ? withUpdate({ ...state, recess: { endedAt: at } }, arrivals) : state,
    );
  }

  /** No screen of a running class shows attendance, so no view is rebuilt. Throws StoreError. */
  record(takeUpdate: () => MeetingUpdate): Promise<void> {
    return this.#file.appendSilently((state) => withUpdate(state, takeUpdate()));
  }
}

function withUpdate(state: ClassroomState, update: MeetingUpdate): ClassroomState {
  const { meetings } = state;
  const last = meetings.at(-1);
  const isActive = update.acts.length > 0;
  const hasClassEnded = state.acts.at(-1)?.results !== null;
  if (isInRecess(state) || (hasClassEnded && !isActive)) return state;
  if (last !== undefined && (isUnderWay(last, update.at) || (isActive && meetings.length >= MEETINGS_MAX))) {
    const next = updated(state, last, update);
    return next === last ? state : { ...state, meetings: meetings.with(-1, next) };
  }
  if (!isActive) return state;
  const goals = Object.fromEntries(openGoals(state).map((index) => [index, {}]));
  const begun: Meeting = { began: update.at, lastActive: update.at, acts: [], people: [], goals };
  const people = [...update.peopleThere(last), ...update.people];
  const next = updated({ ...state, meetings: [...meetings, begun] }, begun, { ...update, people });
  return { ...state, meetings: [...meetings, next] };
}

/** Returns `meeting` itself if nothing is new. */
function updated(state: ClassroomState, meeting: Meeting, update: MeetingUpdate): Meeting {
  const known = update.people.filter((person) => state.students.has(person));
  const people = withAdded(meeting.people, known);
  const acts = withAdded(meeting.acts, update.acts);
  const isLater = update.acts.length > 0 && update.at - meeting.lastActive >= ACTIVITY_PRECISION_MS;
  const added = unlistedGoals(state);
  const triedIn = new Set(
    update.requesters.flatMap((person) => state.students.get(person)?.places.at(-1)?.cluster ?? []),
  );
  let { goals } = meeting;
  for (const index of [...Object.keys(goals).map(Number), ...added]) {
    // A poll's goal can outlast its act, and then everybody has another seat.
    const mayHaveMoved = added.includes(index) || acts !== meeting.acts;
    const before = goals[index] ?? {};
    const hasNewTry = [...triedIn].some((cluster) => !(cluster in before));
    const seats = withSeats(state, index, before, mayHaveMoved || hasNewTry ? people : known, triedIn);
    if (seats !== goals[index]) goals = { ...goals, [index]: seats };
  }
  const isSame = people === meeting.people && acts === meeting.acts && goals === meeting.goals;
  if (isSame && !isLater) return meeting;
  return { ...meeting, lastActive: isLater ? update.at : meeting.lastActive, acts, people, goals };
}

function withAdded<T>(items: T[], added: readonly T[]): T[] {
  const members = memberSetOf(items);
  return added.every((item) => members.has(item)) ? items : [...new Set([...items, ...added])];
}

/** Removes people from every meeting. When and how far the class met stays. */
export function eraseAttendance(
  state: ClassroomState,
  isErased: (person: PersonId) => boolean,
): ClassroomState {
  const meetings = state.meetings.map((meeting) => ({
    ...meeting,
    people: meeting.people.filter((person) => !isErased(person)),
    goals: withoutPeople(meeting.goals, isErased),
  }));
  return { ...state, meetings, earlierGoals: withoutPeople(state.earlierGoals, isErased) };
}
