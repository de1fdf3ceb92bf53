import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { downNodesOf } from '#shared/boards/down-nodes.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { joinSentences } from '#shared/text/lists.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import type { MergeBoard } from '#shared/wire/cell-merge.ts';
import type { HeadlineText } from '../../../../round/headline.ts';
import { downNodesText } from '../../../down-nodes/down-text.ts';
import { t as mergeText } from '../messages.ts';
import { ruleVoteOf } from '../rule-vote.ts';
import { t } from './messages.ts';

/** Null unless this cluster is merging. */
export function mergeBoardOf({ cellMerge }: CanvasView, { header }: Simulation): MergeBoard | null {
  return cellMerge?.boards.find(({ cluster }) => cluster === header.id) ?? null;
}

/** Null where the round's own headline applies: outside a merge, and while a new partition holds it up. */
export function mergeHeadline(canvas: CanvasView, simulation: Simulation): HeadlineText | null {
  const board = mergeBoardOf(canvas, simulation);
  if (canvas.cellMerge === null || board === null || isPartitioned(simulation.world)) return null;
  const { step, ruling } = canvas.cellMerge;
  const { cellsLeft: cells, brokenPromises: promises, pairs } = board;
  const down = downNodesText(downNodesOf(simulation.world));
  const common = { tone: 'info', term: t('term.merge') } as const;
  if (board.isStalled)
    return { ...common, text: t('stalled'), detail: joinSentences(t('stalled.why'), down) };
  if (cells === 0)
    return {
      text: t(ruling === null || ruling.basis === 'most-votes' ? 'merged.chosen' : 'merged'),
      tone: 'info',
      detail: joinSentences(t('merged.cost', { promises }), down),
    };
  if (ruling !== null) return { ...common, text: mergeText(`ruling.${ruling.rule}`), detail: t('applying') };
  if (step === 'vote') {
    const detail = ruleVoteOf(canvas.votes)?.isOpen === true ? t('vote.how') : mergeText('vote.closed');
    return { ...common, text: t('vote', { cells }), detail };
  }
  if (pairs.conflicting > 0) {
    const text = t('conflict', { cells: pairs.conflicting });
    return { text, tone: 'fail', term: t('term.conflict'), detail: t('conflict.why') };
  }
  return pairs.open > 0
    ? { ...common, text: t('choosing'), detail: t('choosing.how') }
    : { ...common, text: mergeText('left', { cells }), detail: t('left.next', { cells }) };
}
