import { countLeftBy, featureIn, orderOf, priceOf } from '#shared/boards/shop/trip.ts';
import type { OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { t } from './messages.ts';

/* The shop's keys and amounts as its shoppers know them. Each function gives null for any other request. */

type Request = Pick<OperationRecord, 'kind' | 'key' | 'value'>;

export function shopKeyText({ key }: Request): string | null {
  const feature = featureIn(key);
  return feature && t('shop.key', { feature });
}

/** A sentence about the node that sends it. */
export function shopRequestText(request: Request, node: string): string | null {
  const feature = featureIn(request.key);
  if (feature === null) return null;
  const order = orderOf(feature, request);
  if (order.feature === 'stock') return t('shop.stock', { node, product: order.product });
  return t(feature === 'price' && request.kind === 'write' ? 'shop.drop' : `shop.${order.feature}`, { node });
}

/** A value under the request's key. Null stands for a key that nobody has written. */
export function shopValueText({ key, value }: Request, stored: StoredValue): string | null {
  const feature = featureIn(key);
  if (feature === null) return null;
  if (feature === 'price') return t('shop.euros', { amount: priceOf(stored) });
  if (feature === 'review') return stored === null ? null : `★ ${String(stored)}`;
  return t(feature === 'stock' ? 'shop.items' : 'shop.coins', {
    count: countLeftBy(feature, Number(value), stored),
  });
}
