/* Keeps the sequence in step with the class. It runs within every write, so the two can never disagree. */
import type { ClassroomState } from '../classroom-state.ts';
import { isInRecess, MEETING_GAP_MS, RESUMES_WITHIN_MS } from '../meetings/meeting.ts';
import { stepOf } from '../plan/plan-clock.ts';
import { actProgressOf, withShownEntries } from './new-entries.ts';
import { actEntryOf } from './present.ts';
import { currentMeetingOf, withEntry, type StoredSequence } from './stored-sequence.ts';
import { isUnplayed, withoutEntry, withoutUnusedEntries } from './unused-entries.ts';

/** `now`: milliseconds since 1970. */
export function followSequence(before: ClassroomState, after: ClassroomState, now: number): ClassroomState {
  const pruned = withoutUnusedEntries(before, after);
  const state = pruned === after.sequence ? after : { ...after, sequence: pruned };
  if (isInRecess(state) && !isInRecess(before))
    return { ...state, sequence: atPresent(withMeetingEnded(state, now)) };

  const hasStepped = stepOf(before, before.plan) !== stepOf(state, state.plan);
  if (!hasStepped && actProgressOf(before) === actProgressOf(state)) {
    const { entries, lookingAt } = state.sequence;
    const isLost = lookingAt !== undefined && !entries.some(({ id }) => id === lookingAt.entry);
    return isLost ? { ...state, sequence: atPresent(state.sequence) } : state;
  }
  const inMeeting = { ...state, sequence: withMeetingFollowed(before, state, now) };
  const sequence = { ...withShownEntries(before, inMeeting, now), steppedAt: now };
  return { ...state, sequence: hasStepped ? atPresent(sequence) : sequence };
}

export function atPresent({ lookingAt: _, ...sequence }: StoredSequence): StoredSequence {
  return sequence;
}

/** A step after a long silence begins a new meeting, and one soon after Finish for today continues the last. */
function withMeetingFollowed(before: ClassroomState, state: ClassroomState, now: number): StoredSequence {
  const { sequence } = state;
  const last = sequence.entries.at(-1);
  if (last?.kind === 'ending') {
    const isResumed = !isInRecess(state) && Math.abs(now - last.at) < RESUMES_WITHIN_MS;
    return isResumed ? { ...sequence, entries: sequence.entries.slice(0, -1) } : sequence;
  }
  const isOver = Math.abs(now - sequence.steppedAt) >= MEETING_GAP_MS;
  return isOver ? withMeetingEnded({ ...before, sequence }, sequence.steppedAt) : sequence;
}

function withMeetingEnded(state: ClassroomState, at: number): StoredSequence {
  const running = actEntryOf(state, currentMeetingOf(state.sequence));
  const sequence = withoutEntry(state.sequence, isUnplayed(state, running) ? running : undefined);
  if (currentMeetingOf(sequence).length === 0) return sequence;
  return withEntry(sequence, { kind: 'ending', at, act: state.acts.length });
}
