/* Builds the sequence of a class that was stored without one, from its acts, its questions and its plan. */
import type { PdfPages } from '#shared/plans/pdf-pages.ts';
import { pdfOf } from '#shared/plans/slides.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import { actOfQuestion } from '../class-parts.ts';
import type { Act, ClassroomState } from '../classroom-state.ts';
import { isInRecess, MEETING_GAP_MS, type GoalSeats, type Meeting } from '../meetings/meeting.ts';
import { findRow, recordOf } from '../plan/records.ts';
import { openPdfOf } from '../plan/slide-pages.ts';
import type { RowRecord, SlidesNote, StoredPlan } from '../plan/stored-plan.ts';
import { isComparing, isWaiting } from '../sequence/present.ts';
import {
  EMPTY_SEQUENCE,
  withEntry,
  type NewEntry,
  type StoredSequence,
} from '../sequence/stored-sequence.ts';
import { wasUsed } from '../sequence/unused-entries.ts';

/** The time of an entry for which the file has none, until the one before it stands in. */
const UNKNOWN = 0;

/** `notes`: for each act, the slides that release 3.0.0 noted on it. */
export function earlierSequenceOf(
  state: ClassroomState,
  notes: readonly (readonly SlidesNote[])[],
): StoredSequence {
  const entries = state.acts.flatMap((act, index) => {
    const number = index + 1;
    const played = actEntries(state, act, number);
    const slides = (notes[index] ?? []).map((note) => notedSlides(state.plan, note, number));
    const running = number === state.acts.length ? runningSlides(state.plan, number) : [];
    return withSubjects(inOrder([...played, ...slides, ...running, ...questionEntries(state, number)]));
  });
  let sequence = EMPTY_SEQUENCE;
  for (const entry of entries) {
    const { steppedAt } = sequence;
    if (steppedAt !== UNKNOWN && entry.at - steppedAt >= MEETING_GAP_MS)
      sequence = withEntry(sequence, { kind: 'ending', at: steppedAt, act: entry.act });
    const at = entry.at === UNKNOWN ? steppedAt : entry.at;
    sequence = { ...withEntry(sequence, { ...entry, at }), steppedAt: Math.max(steppedAt, at) };
  }
  const lastActive = [state.plan?.clock?.lastStepAt, state.meetings.at(-1)?.lastActive];
  const steppedAt = Math.max(sequence.steppedAt, ...lastActive.map((at) => at ?? UNKNOWN));
  if (isInRecess(state) && entries.length > 0)
    sequence = withEntry(sequence, { kind: 'ending', at: steppedAt, act: state.acts.length });
  return withEarlierPageShown({ ...sequence, steppedAt }, state.plan);
}

/** An entry without a time stays behind the one before it. */
function inOrder(entries: readonly NewEntry[]): NewEntry[] {
  let latest = UNKNOWN;
  return entries
    .map((entry) => ({ entry, at: (latest = entry.at === UNKNOWN ? latest : entry.at) }))
    .toSorted((a, b) => a.at - b.at)
    .map(({ entry }) => entry);
}

/** A question can be about a round or lesson only if no slides came between the two. */
function withSubjects(entries: readonly NewEntry[]): NewEntry[] {
  let isActOnWall = false;
  return entries.map((entry) => {
    if (entry.kind !== 'question') isActOnWall = entry.kind !== 'pages' && entry.kind !== 'slides';
    const isAboutAct = entry.kind === 'question' && isActOnWall && entry.pdf === undefined;
    return isAboutAct ? { ...entry, isAboutAct } : entry;
  });
}

function actEntries(state: ClassroomState, act: Act, number: number): NewEntry[] {
  const isCurrent = number === state.acts.length;
  const ownQuestions = state.questions.asked.filter(
    (asked) => !isOwnQuestion(asked) && actOfQuestion(asked, state.acts) === act,
  );
  const record = isCurrent && state.plan ? recordOf(state.plan, state.plan.onWall.act) : undefined;
  const sittingTimes = [act, ...ownQuestions].flatMap(({ sittings = [] }) => sittings.map(({ at }) => at));
  const hasOwnGoal = (goals: GoalSeats): boolean =>
    ownQuestions.some((asked) => state.questions.asked.indexOf(asked) in goals);
  // Nobody votes on a goal, so only the meetings say when students were at one. Up to 1.1.0, none were stored.
  const goalTimes = state.meetings
    .filter(({ acts, people, goals }) => acts.includes(number) && people.length > 0 && hasOwnGoal(goals))
    .filter((meeting) => !sittingTimes.some((time) => isWithin(meeting, time)))
    .map(({ began }) => began);
  const times = [...sittingTimes, ...goalTimes];
  const isDated = sittingTimes.length > 0 || (goalTimes.length > 0 && !hasOwnGoal(state.earlierGoals));
  const at = record?.startedAt ?? (isDated ? Math.min(...times) : UNKNOWN);
  const common = { at, act: number, ...(record && { row: record.id }) };
  const isShown = isCurrent ? !isWaiting(state) : wasPlayed(act) || ownQuestions.some(wasUsed);
  // A plan that began with slides or a question kept its students in a cluster on which nothing was started.
  const isUnstarted = act.lesson === null && act.round === undefined && times.length === 0;
  if (!isShown || (act.plan !== undefined && record === undefined && isUnstarted)) return [];
  const first =
    act.lesson === null ? roundEntries(act, common, isCurrent) : [{ ...common, kind: 'lesson' as const }];
  const last = first.findLast(({ kind }) => kind !== 'comparison');
  const continued =
    last === undefined ? [] : laterMeetingsOf([at, ...times]).map((time) => ({ ...last, at: time }));
  return [...first, ...continued];
}

function isWithin({ began, lastActive }: Meeting, at: number): boolean {
  return at > began - MEETING_GAP_MS && at < lastActive + MEETING_GAP_MS;
}

/** The times at which the class came back to an act, after the gap that separates meetings. */
function laterMeetingsOf(times: readonly number[]): number[] {
  const sorted = times.toSorted((a, b) => a - b);
  return sorted.filter((at, index) => at - (sorted[index - 1] ?? at) >= MEETING_GAP_MS);
}

function roundEntries(
  act: Act,
  common: Pick<NewEntry, 'at' | 'act' | 'row'>,
  isCurrent: boolean,
): NewEntry[] {
  // Each round after a result is an entry of its own.
  const pictures = new Set(act.rounds?.flatMap(({ picture, result }) => (result ? picture.number : [])));
  const afterResults = [...pictures].map((picture) => picture + 1);
  const firstNumbers = [1, ...afterResults.filter((next) => next <= (act.round?.number ?? 0))];
  const isOnlyReturn = act.returnsTo !== undefined && pictures.size === 0;
  const rounds = (isOnlyReturn ? [] : firstNumbers).map((first): NewEntry => ({
    ...common,
    kind: 'round',
    number: first,
  }));
  const wasCompared = isCurrent ? isComparing(act) : act.comparison !== undefined;
  return wasCompared ? [...rounds, { ...common, kind: 'comparison' }] : rounds;
}

/** An act of an early release does not say what it played, nor who took part, so it counts as played. */
function wasPlayed({ lesson, played, sittings, results, round, rounds = [], comparison }: Act): boolean {
  if (results?.every(({ isIdle }) => isIdle === true) === true && comparison === undefined) return false;
  if (lesson !== null) return lesson.position !== undefined || played === undefined;
  const hasOnlyRecording = played === undefined || round === undefined || round.board === 'plain';
  return hasOnlyRecording || sittings !== undefined || rounds.length > 0 || round.phase !== 'lobby';
}

function questionEntries(state: ClassroomState, act: number): NewEntry[] {
  const { questions, acts, plan } = state;
  const isListed = (asked: AskedQuestion, index: number): boolean =>
    isOwnQuestion(asked) &&
    (actOfQuestion(asked, acts) ?? acts[0]) === acts[act - 1] &&
    (wasUsed(asked) || index === questions.shown);
  return questions.asked.flatMap((asked, index): NewEntry[] => {
    if (!isListed(asked, index)) return [];
    const at = asked.sittings?.[0]?.at ?? UNKNOWN;
    const open = index === questions.shown && asked.question.keepsPicture && plan ? openPdfOf(plan) : null;
    const row = plan?.onWall.question?.index === index ? plan.onWall.question.row : undefined;
    return [
      {
        kind: 'question',
        at,
        act,
        number: index + 1,
        ...(row !== undefined && { row }),
        ...(open !== null && { pdf: { ...open.pdf, first: open.page, last: open.page } }),
      },
    ];
  });
}

/** A note can name pages that were never shown, so only the plan's own record counts. */
function notedSlides(plan: StoredPlan | undefined, { title, at }: SlidesNote, act: number): NewEntry {
  const record = plan?.records.find(({ id, startedAt }) => {
    const row = findRow(plan, id);
    return startedAt === at && row?.kind === 'pause' && row.title === title;
  });
  const common = { at, act, title, ...(record && { row: record.id }) };
  const pdf = plan && record?.page !== undefined ? pagesReached(plan, record) : null;
  return pdf === null ? { ...common, kind: 'slides' } : { ...common, kind: 'pages', pdf };
}

function runningSlides(plan: StoredPlan | undefined, act: number): NewEntry[] {
  const [row, record] = plan ? [findRow(plan, plan.onWall.slides), recordOf(plan, plan.onWall.slides)] : [];
  if (plan === undefined || row?.kind !== 'pause' || record?.state !== 'running') return [];
  const common = { at: record.startedAt ?? UNKNOWN, act, row: row.id, title: row.title };
  const pdf = pagesReached(plan, record);
  return [pdf === null ? { ...common, kind: 'slides' } : { ...common, kind: 'pages', pdf }];
}

function pagesReached(plan: StoredPlan, { id, page = 0 }: RowRecord): PdfPages | null {
  const pdf = pdfOf(findRow(plan, id));
  return pdf && { ...pdf, last: Math.min(Math.max(page, pdf.first), pdf.last) };
}

/** Release 3.0.0 stored a page of an earlier part in the running row. */
function withEarlierPageShown(sequence: StoredSequence, plan: StoredPlan | undefined): StoredSequence {
  const open = plan && openPdfOf(plan);
  const page = plan && recordOf(plan, open?.row)?.page;
  if (!open || page === undefined || page >= open.pdf.first) return sequence;
  const entry = sequence.entries.findLast(
    (one) =>
      one.kind === 'pages' && one.pdf.hash === open.pdf.hash && one.pdf.first <= page && page <= one.pdf.last,
  );
  return entry?.kind === 'pages'
    ? { ...sequence, lookingAt: { entry: entry.id, step: page - entry.pdf.first } }
    : sequence;
}
