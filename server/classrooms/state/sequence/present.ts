/* Which entries of the sequence stand for what a class is doing now. */
import { isCanvasBoard } from '#shared/boards/boards.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { Position } from '#shared/sequence/entries.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { Act, ClassroomState } from '../classroom-state.ts';
import { isInLobby } from '../plan/act-parts.ts';
import { findRow, stateOf } from '../plan/records.ts';
import { openPdfOf } from '../plan/slide-pages.ts';
import { currentMeetingOf, isOfAct, type StoredEntry, type StoredEntryOf } from './stored-sequence.ts';

/**
 * Null if the wall shows something that has no entry, or the leftover of an earlier meeting although this one has
 * begun. Both come after all entries. `isEndingShown`: the wall sums up the meeting, which is not stored.
 */
export function presentOf(state: ClassroomState, isEndingShown: boolean): Position | null {
  const last = state.sequence.entries.at(-1);
  if (isEndingShown) return last?.kind === 'ending' ? { entry: last.id, step: 0 } : null;
  const today = currentMeetingOf(state.sequence);
  const entries = today.length > 0 ? today : state.sequence.entries;
  const entry = questionEntryOf(state, entries) ?? partEntryOf(state, entries);
  if (entry === undefined) return null;
  const page = entry.kind === 'pages' && state.plan ? openPdfOf(state.plan)?.page : undefined;
  return { entry: entry.id, step: entry.kind === 'pages' && page !== undefined ? page - entry.pdf.first : 0 };
}

/** The teacher's own question on the screens. */
export function ownQuestionOf({
  questions,
}: ClassroomState): { number: number; asked: AskedQuestion } | null {
  const asked = questions.asked[questions.shown ?? -1];
  return asked !== undefined && isOwnQuestion(asked) ? { number: (questions.shown ?? 0) + 1, asked } : null;
}

export function findQuestionEntry(
  entries: readonly StoredEntry[],
  number: number,
): StoredEntryOf<'question'> | undefined {
  return entries.findLast(
    (entry): entry is StoredEntryOf<'question'> => entry.kind === 'question' && entry.number === number,
  );
}

/** The entry of the slides, round or lesson on the wall, whether or not a question covers it. */
export function partEntryOf(state: ClassroomState, entries: readonly StoredEntry[]): StoredEntry | undefined {
  const { plan } = state;
  const row = plan && findRow(plan, plan.onWall.slides);
  if (plan === undefined || row?.kind !== 'pause') return actEntryOf(state, entries);
  const open = openPdfOf(plan);
  // Slides with a PDF have only a title once they were finished without it.
  const mayBeTitle = open === null || stateOf(plan, row.id) === 'done';
  return entries.findLast((entry) => {
    if (entry.row !== row.id) return false;
    if (entry.kind !== 'pages') return entry.kind === 'slides' && entry.title === row.title && mayBeTitle;
    const { hash, first, last } = entry.pdf;
    return hash === open?.pdf.hash && first <= open.page && open.page <= last;
  });
}

/** The entry of the current round, comparison or lesson, whatever covers it. */
export function actEntryOf(state: ClassroomState, entries: readonly StoredEntry[]): StoredEntry | undefined {
  const number = state.acts.length;
  const act = state.acts.at(-1);
  if (act === undefined || isWaiting(state)) return undefined;
  if (isComparing(act)) return entries.findLast((one) => one.kind === 'comparison' && one.act === number);
  const origin = isAtReturnedResult(state) ? act.returnsTo : undefined;
  if (origin === undefined) return entries.findLast((entry) => isOfAct(entry, number));
  return entries.findLast(
    (entry) => entry.kind === 'round' && entry.act === origin.act && entry.number <= origin.picture,
  );
}

/** The cluster in which students join, or wait after an error, is no round. */
export function isWaiting(state: ClassroomState): boolean {
  return (
    state.plan?.isInOpeningLobby === true || state.acts.at(-1)?.afterError !== undefined || isInLobby(state)
  );
}

export function isComparing({ round }: Act): boolean {
  return round?.phase === 'compare' && isCanvasBoard(round.board);
}

/** After a what-if, a new act shows the result of the round that raised it. */
export function isAtReturnedResult({ acts, sequence }: ClassroomState): boolean {
  const { returnsTo, round } = acts.at(-1) ?? {};
  if (returnsTo === undefined || sequence.entries.some((entry) => isOfAct(entry, acts.length))) return false;
  return round === undefined || isRevealed(round.phase);
}

/** A closed poll without a key has left the wall to the round that will decide it. */
function questionEntryOf(state: ClassroomState, entries: readonly StoredEntry[]): StoredEntry | undefined {
  const shown = ownQuestionOf(state);
  if (shown === null) return undefined;
  const isOverRound = state.lesson === null && state.plan?.onWall.slides === undefined;
  const waitsForRound = isOverRound && shown.asked.is === 'closed' && shown.asked.key === undefined;
  return waitsForRound ? undefined : findQuestionEntry(entries, shown.number);
}
