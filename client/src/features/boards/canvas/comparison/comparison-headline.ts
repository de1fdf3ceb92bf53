import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
import type { UseVote } from '#shared/boards/canvas/votes.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import { t as slideText } from '../../../slides/messages.ts';
import { conclusionOf, isOfRegions } from './comparison-text.ts';
import { t } from './messages.ts';

/** What stands above the compared systems: the open question, or else the conclusion. */
export function comparisonHeadline(
  comparison: CanvasView['comparison'],
  openVote: UseVote | null,
): { readonly text: string; readonly detail?: string } {
  if (comparison === null) return { text: t('replaying') };
  if (comparison === 'failed') return { text: t('failed') };
  if (openVote !== null) return { text: t(`question.${openVote.about}`), detail: slideText('vote') };
  return { text: conclusionOf(comparison.runs.map((run) => ({ ...run, sacrifice: sacrificeOf(run) }))) };
}

/** What was replayed on which systems. Empty until the comparison is ready. */
export function comparisonTitle(comparison: CanvasView['comparison']): string {
  if (comparison === null || comparison === 'failed') return '';
  return t(isOfRegions(comparison.runs) ? 'title.two' : 'title', { strokes: comparison.strokes });
}
