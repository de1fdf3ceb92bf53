/* Adds to the sequence what a change has put on the wall for the first time in this meeting. */
import type { PdfPages } from '#shared/plans/pdf-pages.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { isGradable } from '#shared/teaching/questions/question.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { findRow } from '../plan/records.ts';
import { openPdfOf } from '../plan/slide-pages.ts';
import {
  actEntryOf,
  findQuestionEntry,
  isAtReturnedResult,
  isComparing,
  isWaiting,
  ownQuestionOf,
  partEntryOf,
} from './present.ts';
import { currentMeetingOf, isOfAct, withEntry, type StoredSequence } from './stored-sequence.ts';
import { isUnplayed } from './unused-entries.ts';

/** `at`: milliseconds since 1970. */
export function withShownEntries(before: ClassroomState, state: ClassroomState, at: number): StoredSequence {
  const hasSlides = state.plan?.onWall.slides !== undefined;
  const sequence = hasSlides ? withSlides(state, at) : withAct(before, state, at);
  return withQuestion(before, { ...state, sequence }, at);
}

/** It differs whenever a round or lesson has moved on, or another student has taken part in it. */
export function actProgressOf({ acts, lesson, plan }: ClassroomState): string {
  const { round, sittings = [] } = acts.at(-1) ?? {};
  const row = [plan?.onWall.act, plan?.isInOpeningLobby];
  return [acts.length, ...row, round?.number, round?.phase, lesson?.reached, sittings.length].join();
}

function withSlides(state: ClassroomState, at: number): StoredSequence {
  const { plan, sequence } = state;
  const row = plan && findRow(plan, plan.onWall.slides);
  const today = currentMeetingOf(sequence);
  const isNew = ownQuestionOf(state) === null && partEntryOf(state, today) === undefined;
  if (plan === undefined || row?.kind !== 'pause' || !isNew) return sequence;
  const common = { at, act: state.acts.length, row: row.id, title: row.title };
  const pdf = openPageOf(state);
  if (pdf === undefined) return withEntry(sequence, { ...common, kind: 'slides' });
  const last = today.at(-1);
  const isSameRun = last?.kind === 'pages' && last.row === row.id && last.pdf.hash === pdf.hash;
  if (!isSameRun || last.pdf.last + 1 !== pdf.first)
    return withEntry(sequence, { ...common, kind: 'pages', pdf });
  return {
    ...sequence,
    entries: sequence.entries.with(-1, { ...last, pdf: { ...last.pdf, last: pdf.last } }),
  };
}

/** A result that is left over from an earlier meeting is not added, although today's questions uncover it. */
function withAct(before: ClassroomState, state: ClassroomState, at: number): StoredSequence {
  const { sequence, acts, plan } = state;
  const act = acts.at(-1);
  if (act === undefined || isWaiting(state)) return sequence;
  // Another plan takes its row from last week's result, which does not move that on.
  const hasLostRow = before.plan?.onWall.act !== undefined && plan?.onWall.act === undefined;
  const hasMovedOn = actProgressOf(hasLostRow ? { ...before, plan } : before) !== actProgressOf(state);
  const isUncovered = ownQuestionOf(state) === null && actEntryOf(state, sequence.entries) === undefined;
  if (!hasMovedOn && !isUncovered) return sequence;

  const row = plan?.onWall.act;
  const common = { at, act: acts.length, ...(row !== undefined && { row }) };
  const isListed = actEntryOf(state, currentMeetingOf(sequence)) !== undefined;
  if (act.lesson !== null) return isListed ? sequence : withEntry(sequence, { ...common, kind: 'lesson' });
  if (isComparing(act)) return isListed ? sequence : withEntry(sequence, { ...common, kind: 'comparison' });
  if (isAtReturnedResult(state)) return sequence;
  const isNextRound = beginsNextRound(before, state);
  if (isListed && !isNextRound) return sequence;
  const earlier = sequence.entries.findLast((entry) => isOfAct(entry, acts.length));
  const number = earlier?.kind === 'round' && !isNextRound ? earlier.number : (act.round?.number ?? 1);
  return withEntry(sequence, { ...common, kind: 'round', number });
}

/** Free play is told as one chapter, however many results it has. */
function beginsNextRound(before: ClassroomState, state: ClassroomState): boolean {
  const [earlier, round] = [before.acts[state.acts.length - 1]?.round, state.acts.at(-1)?.round];
  if (earlier === undefined || round === undefined || round.board === 'plain') return false;
  return isRevealed(earlier.phase) && !isRevealed(round.phase);
}

function withQuestion(before: ClassroomState, state: ClassroomState, at: number): StoredSequence {
  const { sequence, plan } = state;
  const shown = ownQuestionOf(state);
  if (shown === null || findQuestionEntry(sequence.entries, shown.number) !== undefined) return sequence;
  const row = plan?.onWall.question?.row;
  const keepsPicture = shown.asked.question.keepsPicture === true;
  // The plan's question is about the present, wherever the teacher was looking.
  const lookedAt = row === undefined ? pageLookedAt(before) : undefined;
  const pdf = keepsPicture ? (lookedAt ?? openPageOf(state)) : undefined;
  return withEntry(sequence, {
    kind: 'question',
    at,
    act: state.acts.length,
    number: shown.number,
    ...(row !== undefined && { row }),
    ...(pdf !== undefined && { pdf }),
    ...(pdf === undefined && isAskedAboutAct(state) && { isAboutAct: true }),
  });
}

/** A question that the plan has as a part of its own is about the round before it only if it shows or needs that round. */
function isAskedAboutAct(state: ClassroomState): boolean {
  const { asked } = ownQuestionOf(state) ?? {};
  const latest = currentMeetingOf(state.sequence).findLast(
    (entry) => entry.kind !== 'question' || entry.isAboutAct !== true,
  );
  const isActOnWall = state.plan?.onWall.slides === undefined && latest?.act === state.acts.length;
  if (asked === undefined || !isActOnWall || latest !== actEntryOf(state, state.sequence.entries))
    return false;
  if (isGradable(asked.question)) return true;
  if (asked.practice !== undefined || asked.repeats !== undefined || isUnplayed(state, latest)) return false;
  return state.plan?.onWall.question === undefined || asked.question.keepsPicture === true;
}

function openPageOf({ plan }: ClassroomState): PdfPages | undefined {
  const open = plan && openPdfOf(plan);
  return open ? { ...open.pdf, first: open.page, last: open.page } : undefined;
}

function pageLookedAt({ sequence: { entries, lookingAt } }: ClassroomState): PdfPages | undefined {
  const entry = entries.find(({ id }) => id === lookingAt?.entry);
  if (lookingAt === undefined || entry?.kind !== 'pages') return undefined;
  const page = entry.pdf.first + lookingAt.step;
  return { ...entry.pdf, first: page, last: page };
}
