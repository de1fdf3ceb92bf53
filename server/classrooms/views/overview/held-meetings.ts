import { meetingOfPart } from '#shared/plans/core-course.ts';
import type { HeldMeeting } from '#shared/wire/class-overview.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Act } from '../../state/classroom-state.ts';
import { MEETING_GAP_MS } from '../../state/meetings/meeting.ts';
import { findRow } from '../../state/plan/records.ts';
import type { StoredEntry } from '../../state/sequence/stored-sequence.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import { hasHadReveal, lessonOrRoundOf } from '../given-parts.ts';
import type { MarkSources, Table } from '../marks/marks-table.ts';
import type { ActTimes } from '../marks/occasions.ts';
import { rowsIn } from '../marks/timetable.ts';
import { isActEntry } from '../story/chapter-entries.ts';

type Sources = MarkSources & Pick<StoredClassroom, 'sequence' | 'plan'>;

/** Students answered or played in an act. Times are milliseconds since 1970, and null if they are unknown. */
type Activity = {
  readonly act: Act | undefined;
  readonly from: number | null;
  readonly until: number | null;
  readonly people: readonly PersonId[];
};

/** An entry of the sequence, or an act that has none. */
type Part = { readonly act: number; readonly entry?: StoredEntry };

/** `times`: of its parts, as far as they are known. */
type Period = { plan: HeldMeeting['plan']; readonly parts: Part[]; readonly times: number[] };

/** A class's meetings, each with what its wall showed and the number of people who were there. */
export function heldMeetings(
  stored: Sources,
  { timetable: { occasions, meetingStartOf }, students }: Table,
  actTimes: ActTimes,
): HeldMeeting[] {
  const { history, meetings } = stored;
  const activities: Activity[] = [
    ...occasions.map(({ act, happenedAt, people }) => ({ act, from: happenedAt, until: happenedAt, people })),
    ...meetings.all.flatMap(({ began: from, lastActive: until, acts, people }) =>
      // Setting a goal begins a meeting even if nobody comes.
      people.length === 0 ? [] : acts.map((act) => ({ act: history.all[act - 1], from, until, people })),
    ),
  ];
  return periodsOf(stored, new Set(activities.map(({ act }) => act)), actTimes).map((period) => {
    const acts = [...new Set(period.parts.map(({ act }) => act))];
    const own = activities.filter(
      (activity) => acts.some((act) => history.all[act - 1] === activity.act) && isDuring(period, activity),
    );
    const entries = period.parts.flatMap(({ entry }) => entry ?? []);
    const at = own.find(({ from }) => from !== null)?.from ?? period.times[0];
    return {
      at: at === undefined ? null : meetingStartOf(at),
      plan: period.plan ?? presentPlanOf(stored, entries),
      acts,
      entries: entries.map((entry) => ({ id: entry.id, ...('pdf' in entry && { pdf: entry.pdf }) })),
      students: rowsIn(own, students).size,
    };
  });
}

function isDuring({ times }: Period, { from, until }: Activity): boolean {
  if (times.length === 0 || from === null || until === null) return true;
  return from < Math.max(...times) + MEETING_GAP_MS && until > Math.min(...times) - MEETING_GAP_MS;
}

/** Divides the sequence at its endings, and again where a meeting goes on into another plan. */
function periodsOf(stored: Sources, active: ReadonlySet<Act | undefined>, actTimes: ActTimes): Period[] {
  const periods: Period[] = [];
  const playedActs = new Set<number>();
  let period: Period | undefined;
  let followsUndated = false;
  for (const part of partsOf(stored)) {
    const { entry } = part;
    const act = stored.history.all[part.act - 1];
    if (act === undefined || entry?.kind === 'ending') {
      period = undefined;
      continue;
    }
    const isPlayed = entry === undefined || isActEntry(entry);
    // Slides and questions may cover a round that is left over from another plan.
    const plan = isPlayed || !playedActs.has(part.act) ? planOf(act, isPlayed, active) : null;
    if (isPlayed) playedActs.add(part.act);

    // Early releases stored no times, so only the act's recording says that it was taught on a later day.
    const openedAt = actTimes.get(act.clusters[0] ?? '') ?? 0;
    const isUndated = openedAt - (entry?.at ?? 0) >= MEETING_GAP_MS;
    const at = isUndated ? openedAt : (entry?.at ?? 0);
    const mayLackEnding = isUndated || followsUndated;
    const isLaterDay = mayLackEnding && at - (period?.times.at(-1) ?? at) >= MEETING_GAP_MS;
    // An act without an entry was only opened, so it belongs to the meeting that follows.
    followsUndated = isUndated && entry !== undefined;
    const isOtherPlan = plan !== null && (period?.plan ?? plan).id !== plan.id;
    if (period === undefined || isLaterDay || isOtherPlan) {
      period = { plan, parts: [], times: [] };
      periods.push(period);
    }
    // The teacher may have renamed the plan in between.
    period.plan = plan ?? period.plan;
    period.parts.push(part);
    if (at > 0) period.times.push(at);
  }
  return periods;
}

function partsOf({ history, sequence }: Sources): Part[] {
  const listed = sequence.entries.map((entry) => ({ act: entry.act, entry }));
  const listedActs = new Set(listed.flatMap(({ act, entry }) => (entry.kind === 'ending' ? [] : act)));
  const unlisted = history.all.flatMap((_, index) => (listedActs.has(index + 1) ? [] : { act: index + 1 }));
  return [...unlisted, ...listed].sort((a, b) => a.act - b.act);
}

/** A lobby that was left at once must not make other lessons a meeting of the core course. */
function planOf(act: Act, isPlayed: boolean, active: ReadonlySet<Act | undefined>): HeldMeeting['plan'] {
  if (isPlayed && !active.has(act) && !hasHadReveal(act)) return null;
  const plan = act.plan ?? (isPlayed ? meetingOfPart(lessonOrRoundOf(act)) : null);
  return plan && { id: plan.id, title: plan.title };
}

/** Only an act remembers its plan, so a meeting of slides and questions is named while the class follows its plan. */
function presentPlanOf({ plan: { current } }: Sources, entries: readonly StoredEntry[]): HeldMeeting['plan'] {
  if (current == null || !entries.some(({ row }) => findRow(current, row) !== undefined)) return null;
  return { id: current.teachingPlan.id, title: current.teachingPlan.title };
}
