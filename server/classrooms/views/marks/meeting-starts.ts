import { MEETING_GAP_MS, type Meeting } from '../../state/meetings/meeting.ts';

type Span = Pick<Meeting, 'began' | 'lastActive'>;

/** When the meeting began in which, or shortly before which, something happened. Outside any, that is its own time. */
export type MeetingStarts = (at: number) => number;

/** `times`: of answers and requests. Where no meeting is stored, the meetings follow from these. */
export function meetingStartsOf(stored: readonly Span[], times: readonly number[]): MeetingStarts {
  const spans = [...stored, ...times.map((at) => ({ began: at, lastActive: at }))];
  const meetings: Span[] = [];
  for (const span of spans.sort((a, b) => a.began - b.began)) {
    const last = meetings.at(-1);
    if (last === undefined || span.began - last.lastActive >= MEETING_GAP_MS) meetings.push(span);
    else meetings[meetings.length - 1] = { ...last, lastActive: Math.max(last.lastActive, span.lastActive) };
  }
  // Where two meetings are near, a lesson that was opened between them belongs to the closer one.
  return (at) => {
    const distanceTo = ({ began, lastActive }: Span): number => Math.max(began - at, at - lastActive, 0);
    const near = meetings.filter((meeting) => distanceTo(meeting) < MEETING_GAP_MS);
    return near.sort((a, b) => distanceTo(a) - distanceTo(b))[0]?.began ?? at;
  };
}
