/* A part that was opened by mistake leaves no entry behind. Pages always keep theirs, because the class has seen them. */
import { PHASE_ORDER } from '#shared/round/phases.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import { allAnswers } from '#shared/teaching/questions/question-results.ts';
import { actOfQuestion } from '../class-parts.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { findRow, stateOf } from '../plan/records.ts';
import { findQuestionEntry, ownQuestionOf, partEntryOf } from './present.ts';
import { isOfAct, type StoredEntry, type StoredSequence } from './stored-sequence.ts';

/** Drops the entries of what this change has taken off the wall unused. */
export function withoutUnusedEntries(before: ClassroomState, state: ClassroomState): StoredSequence {
  const unused = [unansweredQuestion(before, state), unplayedAct(before, state), idleFreePlay(before, state)];
  return unused.reduce(withoutEntry, state.sequence);
}

/** The questions that were asked about a dropped round or lesson then stand by themselves. */
export function withoutEntry(sequence: StoredSequence, dropped: StoredEntry | undefined): StoredSequence {
  if (dropped === undefined) return sequence;
  let isAboutDropped = false;
  const entries = sequence.entries.flatMap((entry): StoredEntry[] => {
    if (entry.kind !== 'question' || entry.isAboutAct !== true) isAboutDropped = entry.id === dropped.id;
    if (entry.id === dropped.id) return [];
    if (entry.kind !== 'question' || !isAboutDropped) return [entry];
    const { isAboutAct: _, ...alone } = entry;
    return [alone];
  });
  return { ...sequence, entries };
}

/** Slides whose PDF no console has are at their first page, but the wall shows only their title. */
export function withTitleOnly(state: ClassroomState): StoredSequence {
  const { sequence } = state;
  const entry = partEntryOf(state, sequence.entries);
  if (entry?.kind !== 'pages' || entry.pdf.first !== entry.pdf.last) return sequence;
  const { pdf: _, ...titled } = entry;
  return {
    ...sequence,
    entries: sequence.entries.with(sequence.entries.indexOf(entry), { ...titled, kind: 'slides' }),
  };
}

/** Whether the current act's latest round has nothing for the story to tell. Only its recording says that of free play. */
export function isUnplayed(
  { acts, questions, sequence }: ClassroomState,
  entry: StoredEntry | undefined,
): boolean {
  const act = acts.at(-1);
  if (entry?.kind !== 'round' || act === undefined || act.round?.board === 'plain') return false;
  const { phase = 'lobby', hadCrash = false } = act.round ?? {};
  if (hadCrash || PHASE_ORDER.indexOf(phase) >= PHASE_ORDER.indexOf('paint')) return false;
  const isFirstOfAct = sequence.entries.find((other) => isOfAct(other, entry.act)) === entry;
  const hasVotes = questions.asked.some(
    (asked) => !isOwnQuestion(asked) && actOfQuestion(asked, acts) === act && hasAnswers(asked),
  );
  return !isFirstOfAct || (!hasVotes && act.dropOuts === undefined);
}

export function wasUsed(asked: AskedQuestion): boolean {
  const hasResult = asked.is === 'revealed' || asked.is === 'graded';
  return hasResult || asked.question.goal !== undefined || hasAnswers(asked);
}

function hasAnswers(asked: AskedQuestion): boolean {
  return allAnswers(asked).length > 0;
}

function unansweredQuestion(before: ClassroomState, state: ClassroomState): StoredEntry | undefined {
  const left = before.questions.shown === state.questions.shown ? null : ownQuestionOf(before);
  return left === null || wasUsed(left.asked)
    ? undefined
    : findQuestionEntry(state.sequence.entries, left.number);
}

function unplayedAct(
  before: ClassroomState,
  { acts, plan, sequence }: ClassroomState,
): StoredEntry | undefined {
  if (before.acts.length === acts.length) return undefined;
  const entry = sequence.entries.findLast((one) => isOfAct(one, before.acts.length));
  const row = plan && entry?.row === before.plan?.onWall.act ? findRow(plan, entry?.row) : undefined;
  const isToComeAgain = plan !== undefined && row !== undefined && stateOf(plan, row.id) === 'to-come';
  const wasRunning =
    before.plan !== undefined && row !== undefined && stateOf(before.plan, row.id) === 'running';
  const isSamePlan = plan?.teachingPlan.id === before.plan?.teachingPlan.id;
  return (isSamePlan && wasRunning && isToComeAgain) || isUnplayed(before, entry) ? entry : undefined;
}

/** An act's results are stored a moment after the next one has begun. */
function idleFreePlay(before: ClassroomState, { acts, sequence }: ClassroomState): StoredEntry | undefined {
  if (before.acts === acts) return undefined;
  const index = acts.findIndex(({ results }, i) => results !== null && before.acts[i]?.results === null);
  const { round, results } = acts[index] ?? {};
  if (round?.board !== 'plain' || !results?.every(({ isIdle }) => isIdle === true)) return undefined;
  return sequence.entries.findLast((entry) => isOfAct(entry, index + 1));
}
