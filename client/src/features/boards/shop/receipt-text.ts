import type { Design } from '#shared/boards/shop/design.ts';
import type { Answer } from '#shared/boards/shop/errands.ts';
import type { OwnReceiptLine } from '#shared/boards/shop/model.ts';
import { isUnserved, isHarmed, type Verdict } from '#shared/boards/shop/verdicts.ts';
import { CARD_COINS, type Order, type Trip } from '#shared/boards/shop/trip.ts';
import type { ErrorKind } from '#shared/describe/outcome.ts';
import { formatList } from '#shared/text/lists.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';
import { euros } from './shop-text.ts';

/** The most surprising first. */
export const ANOMALY_ORDER = ['stock', 'card', 'price', 'review'] as const;

const ANSWER_BY_VERDICT: Readonly<Record<Verdict, Answer>> = {
  correct: 'ok',
  anomaly: 'ok',
  refused: 'refused',
  error: 'failed',
  'took-effect': 'unknown',
  unclear: 'unknown',
};

/**
 * What the shop says to a shopper. `value`: the price, or the items or coins that are left. `errorKind` matters only
 * for the answer `failed`, and older receipts lack it.
 */
export function answerText(order: Order, answer: Answer, value: number, errorKind?: ErrorKind): string {
  if (answer === 'refused') return t(order.feature === 'stock' ? 'answer.soldOut' : 'answer.declined');
  if (answer === 'failed') return t(`answer.${errorKind ?? 'unserved'}`);
  if (answer === 'unknown' && order.feature === 'price') return t('answer.unanswered');
  if (answer !== 'ok') return t(`answer.${answer}`);
  switch (order.feature) {
    case 'price':
      return t('answer.price', { price: euros(value) });
    case 'review':
      return t('answer.review', { stars: order.stars });
    case 'stock':
      return t('answer.stock', { product: t(`product.${order.product}`), left: value });
    case 'card':
      return t('answer.card', { left: value });
  }
}

export function toldText({ order, verdict, told = 0, errorKind }: OwnReceiptLine): string {
  return answerText(order, ANSWER_BY_VERDICT[verdict], told, errorKind);
}

export function truthText({ order: { feature }, verdict, truth = 0 }: OwnReceiptLine, trip: Trip): string {
  if (verdict !== 'anomaly') return t(`truth.${verdict}`);
  return t(`truth.${feature}`, {
    price: euros(truth),
    count: truth,
    supply: feature === 'card' ? CARD_COINS : trip.stock,
  });
}

/** Errands that were not served, by name. An older result knows only their sum. */
export function errorCounts({
  errors,
  unanswered,
}: {
  readonly errors: number;
  readonly unanswered?: number | undefined;
}) {
  const counts =
    unanswered === undefined
      ? ([{ kind: 'errors', count: errors }] as const)
      : ([
          { kind: 'refused', count: errors - unanswered },
          { kind: 'unanswered', count: unanswered },
        ] as const);
  return counts
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => ({ kind, parts: t.parts(`harm.${kind}`, { count }) }));
}

/** Only a retry got an answer. */
export function wasUnservedAtFirst({ retries = 0, verdict }: OwnReceiptLine): boolean {
  return retries > 0 && !isUnserved(verdict);
}

/** The worst thing that happened to this shopper. */
export function receiptHeadline(receipt: readonly OwnReceiptLine[]): Pick<HeadlineText, 'text' | 'tone'> {
  if (receipt.length === 0) return { text: t('receipt.empty'), tone: 'info' };
  const [wrong] = ANOMALY_ORDER.flatMap((feature) =>
    receipt.filter(({ order, verdict }) => order.feature === feature && verdict === 'anomaly'),
  );
  const errors = receipt.filter(({ verdict }) => isUnserved(verdict)).length;
  if (wrong !== undefined && wrong.order.feature !== 'review') {
    const values = {
      payers: formatList([t('receipt.you'), ...(wrong.partners ?? [])]),
      count: wrong.truth ?? 0,
      supply: CARD_COINS,
    };
    return { text: t(`receipt.${wrong.order.feature}`, values), tone: 'fail' };
  }
  if (errors > 0) return { text: t('receipt.errors', { count: errors }), tone: 'fail' };
  return receipt.some(wasUnservedAtFirst)
    ? { text: t('receipt.retried'), tone: 'info' }
    : { text: t('receipt.true'), tone: 'ok' };
}

/** What a harmed errand would have met without the cut, where that is not simply nothing. */
export function blameText(line: OwnReceiptLine): string {
  if (line.truthWithoutCut !== undefined) return t('receipt.without', { count: line.truthWithoutCut });
  if (!isHarmed(line) || line.isDueToCut !== false) return '';
  return t(line.isDueToCrash === true ? 'receipt.crash' : 'receipt.anyway');
}

/** Why AP gave this shopper a wrong answer, and why CP served them or did not. */
export function choiceTexts(receipt: readonly OwnReceiptLine[], design: Design): string[] {
  const texts = receipt.flatMap(({ order, verdict, isDueToCut }) => {
    if (design[order.feature] === 'ap')
      return verdict === 'anomaly' && isDueToCut === true ? t('why.ap') : [];
    return verdict === 'correct' ? t('why.cp.served') : [];
  });
  const wasUnserved = receipt.some(
    ({ order, verdict, isDueToCut }) =>
      design[order.feature] === 'cp' && isUnserved(verdict) && isDueToCut === true,
  );
  return [...new Set(texts), ...(wasUnserved ? [t('why.cp.refused')] : [])];
}
