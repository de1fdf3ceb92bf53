import type { Feature } from '#shared/boards/shop/design.ts';
import type { ShopSide } from '#shared/boards/shop/sides.ts';
import { PURCHASE_COINS } from '#shared/boards/shop/trip.ts';
import { formatList } from '#shared/text/lists.ts';
import { t as shopText } from '../messages.ts';
import { errorCounts } from '../receipt-text.ts';
import { euros } from '../shop-text.ts';
import { t } from './messages.ts';

export type Parts = ReturnType<typeof t.parts>;

/** One thing that a side's shoppers were told. */
export type Told = {
  readonly kind: string;
  readonly parts: Parts;
  readonly tone?: 'info' | 'fail';
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export function reviewCountOf({ reviews }: ShopSide): number {
  return sum(reviews);
}

/** What a side's copy holds. The row adds each product's count to the stock's. */
export function valueIn(side: ShopSide, feature: Feature): Parts {
  switch (feature) {
    case 'price':
      return t.parts('price', { price: euros(side.price) });
    case 'review': {
      const [count, stars] = [reviewCountOf(side), sum(side.reviews.map((count, i) => count * (i + 1)))];
      return t.parts('stars', { count, stars: Math.round((10 * stars) / Math.max(1, count)) / 10 });
    }
    case 'stock':
      return t.parts('left');
    case 'card':
      return t.parts('cardsUsed', { count: side.cards.filter(({ left }) => left < PURCHASE_COINS).length });
  }
}

/** The price only ever drops, so a copy is out of date if another side has a lower one. */
function hasOldPrice(side: ShopSide, sides: readonly ShopSide[]): boolean {
  return sides.some(({ price }) => price < side.price);
}

/** What a side's shoppers were told about a feature. `isApart`: it answers without hearing from the other sides. */
export function toldIn(
  side: ShopSide,
  sides: readonly ShopSide[],
  feature: Feature,
  isApart: boolean,
): Told[] {
  const { confirmed, refused, waiting, retried } = side.errands[feature];
  const told: (Told | false)[] = [
    feature === 'price'
      ? priceTold(side, sides, isApart)
      : confirmed > 0 && { kind: 'confirmed', parts: t.parts(`confirmed.${feature}`, { count: confirmed }) },
    refused > 0 && {
      kind: 'refused',
      parts: t.parts(feature === 'stock' ? 'soldOut' : 'declined', { count: refused }),
    },
    feature === 'card' && isApart && sharedCardsTold(side, sides),
    ...errorCounts(side.errands[feature]).map(({ kind, parts }): Told => ({
      kind: `error.${kind}`,
      parts,
      tone: 'fail',
    })),
    retried > 0 && {
      kind: 'retried',
      parts: shopText.parts('harm.retried', { count: retried }),
      tone: 'info',
    },
    waiting > 0 && { kind: 'waiting', parts: t.parts('waiting', { count: waiting }), tone: 'info' },
  ];
  return told.filter((one) => one !== false);
}

function priceTold(side: ShopSide, sides: readonly ShopSide[], isApart: boolean): Told | false {
  const count = side.sawPrice;
  if (isApart && hasOldPrice(side, sides))
    return { kind: 'old', parts: t.parts('sawOldPrice', { count }), tone: 'info' };
  return count > 0 && { kind: 'confirmed', parts: t.parts('sawPrice', { count }) };
}

function sharedCardsTold(side: ShopSide, sides: readonly ShopSide[]): Told | false {
  const spent = side.cards.flatMap((card, index) => (card.spent > 0 ? index : []));
  const hasSpent = (other: ShopSide, index: number): boolean => (other.cards[index]?.spent ?? 0) > 0;
  const others = sides.filter(
    (other) => other.name !== side.name && spent.some((index) => hasSpent(other, index)),
  );
  const count = spent.filter((index) => others.some((other) => hasSpent(other, index))).length;
  const values = {
    count,
    sides: formatList(
      others.map(({ name }) => name),
      'or',
    ),
  };
  return count > 0 && { kind: 'shared', parts: t.parts('sharedCards', values), tone: 'info' };
}
