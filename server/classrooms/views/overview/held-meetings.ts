import { meetingOfPart } from '#shared/plans/core-course.ts';
import { slideRangeOf } from '#shared/plans/slide-steps.ts';
import type { HeldMeeting } from '#shared/wire/class-overview.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { StoredEntry } from '../../state/sequence/stored-sequence.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import { hasHadReveal, lessonOrRoundOf } from '../given-parts.ts';
import type { MarkSources, Table } from '../marks/marks-table.ts';
import type { ActTimes, Occasion } from '../marks/occasions.ts';
import { rowsIn } from '../marks/timetable.ts';

/** Students answered or played in an act. `at`: when the meeting began. */
type Activity = Pick<Occasion, 'at' | 'people'> & { readonly act: Act | undefined };

/** A meeting, with everything that students answered or played in it. */
type Period = Omit<HeldMeeting, 'students'> & { readonly occasions: Activity[] };

/** Something that happened in an act. */
type Entry = Pick<Occasion, 'at'> & {
  readonly occasion: Activity | null;
  readonly act: number;
  readonly plan: HeldMeeting['plan'];
};

/** A class's meetings, each with the number of people who were there. */
export function heldMeetings(
  { history, meetings, sequence }: MarkSources & Pick<StoredClassroom, 'sequence'>,
  { timetable: { occasions, meetingStartOf }, students }: Table,
  actTimes: ActTimes,
): HeldMeeting[] {
  const activities = [
    ...occasions.map(({ act, happenedAt, people }) => ({ act, at: happenedAt, people })),
    ...meetings.all.flatMap(({ began, acts, people }) =>
      // Setting a goal begins a meeting even if nobody comes.
      people.length === 0 ? [] : acts.map((act) => ({ act: history.all[act - 1], at: began, people })),
    ),
  ].map((activity) => ({ ...activity, at: activity.at === null ? null : meetingStartOf(activity.at) }));
  const actStarts = new Map([...actTimes].map(([recording, at]) => [recording, meetingStartOf(at)]));
  const periods = periodsOf(history.all, activities, actStarts);
  return periods.map((period) => {
    const { occasions: own, ...meeting } = period;
    const slides = slidesIn(period, periods, sequence.entries);
    return { ...meeting, ...(slides.length > 0 && { slides }), students: rowsIn(own, students).size };
  });
}

/** If an act spans several meetings, its slides belong to the one that began nearest to them. */
function slidesIn(
  period: Period,
  periods: readonly Period[],
  entries: readonly StoredEntry[],
): NonNullable<HeldMeeting['slides']> {
  return entries.flatMap((entry) => {
    const { act, at } = entry;
    if ((entry.kind !== 'pages' && entry.kind !== 'slides') || !period.acts.includes(act)) return [];
    const distance = (other: Period): number => Math.abs((other.at ?? 0) - at);
    if (periods.some((other) => other.acts.includes(act) && distance(other) < distance(period))) return [];
    return { act, title: entry.title, ...(entry.kind === 'pages' && { pages: slideRangeOf(entry.pdf) }) };
  });
}

/**
 * Divides a class's acts by the start of their meeting, and again where one goes on into another plan.
 * An act that was continued in a later meeting belongs to both.
 */
function periodsOf(acts: readonly Act[], occasions: readonly Activity[], actTimes: ActTimes): Period[] {
  const meetings: Period[] = [];
  for (const { act, at, plan, occasion } of entriesOf(acts, occasions, actTimes)) {
    let meeting = meetings.at(-1);
    const hasOtherStart = at !== null && meeting?.at != null && at !== meeting.at;
    const hasOtherPlan = plan !== null && (meeting?.plan ?? plan).id !== plan.id;
    if (meeting === undefined || hasOtherStart || hasOtherPlan) {
      meeting = { at, plan, acts: [], occasions: [] };
      meetings.push(meeting);
    }
    meeting.at ??= at;
    // The teacher may have renamed the plan in between.
    meeting.plan = plan ?? meeting.plan;
    if (!meeting.acts.includes(act)) meeting.acts.push(act);
    if (occasion !== null) meeting.occasions.push(occasion);
  }
  return meetings;
}

/** In the order of the acts, and within each by time. */
function entriesOf(acts: readonly Act[], occasions: readonly Activity[], actTimes: ActTimes): Entry[] {
  return acts.flatMap((act, index): Entry[] => {
    const own = occasions.filter((occasion) => occasion.act === act);
    // A lobby that was left at once must not make other lessons a meeting of the core course.
    const wasTaught = own.length > 0 || hasHadReveal(act);
    const plan = wasTaught ? (act.plan ?? meetingOfPart(lessonOrRoundOf(act))) : null;
    const entry = { act: index + 1, plan: plan && { id: plan.id, title: plan.title } };
    if (own.length === 0)
      return [{ ...entry, at: actTimes.get(act.clusters[0] ?? '') ?? null, occasion: null }];
    return own
      .map((occasion) => ({ ...entry, at: occasion.at, occasion }))
      .sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  });
}
