import type { RoundStep } from '../../round/board.ts';
import { withDownNodesOffer } from '../../round/down-nodes.ts';
import type { CanvasContext, MergeStep } from '../sequence.ts';
import { t } from './messages.ts';
import { rivalNamesMove } from './rival-names-move.ts';

/** The large button, its hint and its alternatives, while cells are left to merge. */
export function mergeStepOf(context: CanvasContext, step: MergeStep): RoundStep {
  const { clusterConsole, canvas, cue } = context;
  if (step.name === 'merging') {
    const compare = { label: t('skipRest'), press: cue('compare') };
    const unfinished = canvas.cellMerge?.boards.filter(({ cellsLeft }) => cellsLeft > 0) ?? [];
    if (unfinished.length > 0 && unfinished.every(({ isStalled }) => isStalled))
      return withDownNodesOffer({ ...compare, hint: t('stalled.hint') }, clusterConsole, t('stalled.hint'));
    return { label: t('merging'), hint: t('merging.hint'), options: [compare] };
  }
  const { cellMerge } = canvas;
  const names = rivalNamesMove(context);
  if (step.name === 'auto-merge')
    return { label: t('apply'), hint: t('apply.hint'), press: step.perform, options: [names] };
  const skipVote = { label: t('skipVote'), press: cue('auto-merge') };
  if (clusterConsole.classroom.summary?.students === 0) return { ...skipVote, hint: t('skipVote.hint') };
  if (step.name === 'merge') return { label: t('start'), press: step.perform, options: [names] };
  const open = cellMerge?.boards.reduce((total, { pairs }) => total + pairs.open, 0) ?? 0;
  const hint = open > 0 ? t('vote.choosing', { pairs: open }) : undefined;
  return { label: t('vote'), hint, press: step.perform, options: [names, skipVote] };
}
