import { parseKey } from '#shared/boards/canvas/picture.ts';
import { choiceOf, PRICE_KEY } from '#shared/boards/reads/auction.ts';
import { countLeftBy, featureIn, orderOf, priceOf } from '#shared/boards/shop/trip.ts';
import type { OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { OPENING_BALANCE } from '#shared/workloads/programs.ts';
import { t } from './messages.ts';

/* The keys and amounts of the built-in rounds and the bank, as their players know them. A text is null for any other request. */

type Request = Pick<OperationRecord, 'kind' | 'key' | 'value' | 'options'>;

/** Free play may have a key of that name too, but seldom reads it at one of the auction's two levels. */
function isInAuction({ kind, key, options }: Request): boolean {
  const level = options?.['consistency'];
  const isChosenRead = kind === 'read' && (level === 'serializable' || level === 'linearizable');
  return key === PRICE_KEY && (isChosenRead || kind === 'cas');
}

/** Whether a request belongs to a round with words of its own: the canvas, the shop or the auction. */
export function isOnBoard(request: Request): boolean {
  return parseKey(request.key) !== null || featureIn(request.key) !== null || isInAuction(request);
}

export function isAboutPrice(request: Request): boolean {
  return isInAuction(request) || featureIn(request.key) === 'price';
}

const SHOP_TOPICS = { price: 'price', review: 'review', stock: 'sale', card: 'payment' } as const;

/** What the class calls a request. Messages select their noun by it. */
export type Topic =
  | (typeof SHOP_TOPICS)[keyof typeof SHOP_TOPICS]
  | ('stroke' | 'bid' | 'transfer' | 'read' | 'write' | 'request');

export function topicOf(request: Request): Topic {
  const { kind, key } = request;
  if (kind === 'read' || kind === 'transfer') return kind;
  if (kind === 'reserve' && parseKey(key) !== null) return 'stroke';
  if (isInAuction(request)) return 'bid';
  const feature = featureIn(key);
  if (feature !== null) return SHOP_TOPICS[feature];
  return kind === 'lock' || kind === 'unlock' || kind === 'watch' ? 'request' : 'write';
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
