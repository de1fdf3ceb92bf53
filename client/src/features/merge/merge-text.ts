import { valueText } from '../../../../shared/describe/values.ts';
import { shorten } from '../../../../shared/scene/values.ts';
import type { Stake } from '../../../../shared/teaching/merge/round.ts';
import type { MergeView } from '../../../../shared/wire/merge.ts';
import { listAtMost, listWithRest } from '../../text/narrative/list-with-rest.ts';
import { t } from './messages.ts';

const NAMED_LOSSES_MAX = 2;
const NAMED_ITEMS_MAX = 6;

/** The confirmed writes that a merge loses. */
export function lossesLabel(losses: readonly Stake[]): string {
  if (losses.length === 0) return t('noLosses');
  const labels = new Set(losses.map(({ label }) => `“${shorten(label)}”`));
  return listWithRest([...labels].slice(0, NAMED_LOSSES_MAX), losses.length);
}

export function mergeResultText({
  writes,
  confirmed,
  keep,
  loses,
}: Extract<MergeView, { phase: 'written' }>): string {
  if (confirmed === 0) return t('result.unconfirmed');
  if (writes > 1) return t('result.several', { confirmed, writes });
  const items = keep.map((item) => shorten(valueText(item)));
  const kept =
    items.length === 0
      ? t('result.keptNothing')
      : t('result.kept', { items: listAtMost(items, NAMED_ITEMS_MAX) });
  const lost =
    loses.length === 0 ? t('result.lostNothing') : t('result.lost', { writes: lossesLabel(loses) });
  return `${kept} ${lost}`;
}
