import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import type { MergeBoard } from '#shared/wire/cell-merge.ts';
import type { Move } from '../../modes/mode.ts';
import { t } from './messages.ts';

type MergeContext = {
  readonly canvas: CanvasView;
  /** Whether the cluster on the console has cells that can be merged. */
  readonly hasConflicts: boolean;
  readonly hasStudents: boolean;
  /** Returns a function that sends the cue. */
  readonly cue: (move: CanvasCue['move']) => () => unknown;
};

type MergeStep = Move & { readonly hint: string; readonly options?: readonly Move[] };

/** The large button, its hint and its alternatives, from the reveal on. Null when nothing is left to merge. */
export function mergeStepOf({ canvas, hasConflicts, hasStudents, cue }: MergeContext): MergeStep | null {
  const { cellMerge, areNamesHidden = false } = canvas;
  const sum = (countIn: (board: MergeBoard) => number): number =>
    cellMerge?.boards.reduce((total, board) => total + countIn(board), 0) ?? 0;
  if (!hasConflicts && sum(({ cellsLeft }) => cellsLeft) === 0) return null;
  const names = areNamesHidden
    ? { label: t('showNames'), press: cue('show-names') }
    : { label: t('hideNames'), press: cue('hide-names') };
  const compare = { label: t('skipRest'), press: cue('compare') };
  if (cellMerge?.step === 'rule') return { label: t('merging'), hint: t('merging.hint'), options: [compare] };
  if (cellMerge?.step === 'vote')
    return { label: t('apply'), hint: t('apply.hint'), press: cue('auto-merge'), options: [names] };
  const skipVote = { label: t('skipVote'), press: cue('auto-merge') };
  if (!hasStudents) return { ...skipVote, hint: t('skipVote.hint') };
  if (cellMerge === null)
    return { label: t('start'), hint: t('start.hint'), press: cue('merge'), options: [names] };
  const open = sum(({ pairs }) => pairs.open);
  const hint =
    open > 0
      ? t('vote.choosing', { pairs: open })
      : t(sum(({ pairs }) => pairs.conflicting) > 0 ? 'vote.conflicts' : 'vote.ready');
  return { label: t('vote'), hint, press: cue('vote-rule'), options: [names, skipVote] };
}
