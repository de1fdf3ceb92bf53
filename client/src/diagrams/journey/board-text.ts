import { choiceOf, PRICE_KEY } from '#shared/boards/reads/auction.ts';
import { countLeftBy, featureIn, orderOf, priceOf } from '#shared/boards/shop/trip.ts';
import type { OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { OPENING_BALANCE } from '#shared/workloads/programs.ts';
import { t } from './messages.ts';

/* The keys and amounts of the shop, the auction and the bank, as their players know them. Each function gives null for any other request. */

type Request = Pick<OperationRecord, 'kind' | 'key' | 'value' | 'options'>;

/** Free play may have a key of that name too, but seldom reads it at one of the auction's two levels. */
export function isInAuction({ kind, key, options }: Request): boolean {
  const level = options?.['consistency'];
  const isChosenRead = kind === 'read' && (level === 'serializable' || level === 'linearizable');
  return key === PRICE_KEY && (isChosenRead || kind === 'cas');
}

export function boardKeyText(request: Request): string | null {
  const feature = isInAuction(request) ? 'price' : featureIn(request.key);
  return feature && t('shop.key', { feature });
}

/** A sentence about the node that sends it. */
export function boardRequestText(request: OperationRecord, node: string): string | null {
  if (isInAuction(request)) {
    const choice = choiceOf(request);
    if (choice !== null) return t('auction.read', { node, choice });
    return typeof request.value === 'number' ? t('auction.bid', { node, amount: request.value }) : null;
  }
  const feature = featureIn(request.key);
  if (feature === null) return null;
  const order = orderOf(feature, request);
  if (order.feature === 'stock') return t('shop.stock', { node, product: order.product });
  return t(feature === 'price' && request.kind === 'write' ? 'shop.drop' : `shop.${order.feature}`, { node });
}

/** A value under the request's key. Null stands for a key that nobody has written. */
export function boardValueText(request: Request, stored: StoredValue): string | null {
  const { key, value } = request;
  if (request.kind === 'transfer') return stored === null ? String(OPENING_BALANCE) : null;
  if (isInAuction(request)) return typeof stored === 'number' ? t('shop.euros', { amount: stored }) : null;
  const feature = featureIn(key);
  if (feature === null) return null;
  if (feature === 'price') return t('shop.euros', { amount: priceOf(stored) });
  if (feature === 'review') return stored === null ? null : `★ ${String(stored)}`;
  return t(feature === 'stock' ? 'shop.items' : 'shop.coins', {
    count: countLeftBy(feature, Number(value), stored),
  });
}
