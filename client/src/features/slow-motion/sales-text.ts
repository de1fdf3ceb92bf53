import type { Sales } from '#shared/analysis/journey/model.ts';
import { countLeftBy, featureIn } from '#shared/boards/shop/trip.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../round/headline.ts';
import { t } from './messages.ts';

/** The ending of a checkout whose stock or gift card has gone wrong, in the numbers that the reveal has shown. */
export function salesText({ opening, groups, keptGroup }: Sales, checkout: OperationRecord): HeadlineText {
  const feature = featureIn(checkout.key);
  const isCard = feature === 'card';
  /** The shop stores an item or a coin as several units. */
  const countOf = (units: number): number =>
    isCard || feature === 'stock' ? countLeftBy(feature, Number(checkout.value), units) : units;
  const isOversold = groups.reduce((sum, { amount }) => sum + amount, 0) > opening;
  const sold = groups.map(({ name, amount }) =>
    t('sales.group', { group: name, isCard, count: countOf(amount) }),
  );
  return {
    text: t(isOversold ? 'sales.oversold' : 'sales.miscounted', { isCard }),
    tone: 'fail',
    detail: joinSentences(
      t('sales.supply', { isCard, count: countOf(opening) }),
      ...sold,
      t('sales.unseen', { isCard }),
      // The shop's available store is last write wins. In free play, another rule may have chosen the count.
      keptGroup !== null && t(feature === null ? 'sales.kept' : 'sales.keptLatest', { group: keptGroup }),
    ),
  };
}
