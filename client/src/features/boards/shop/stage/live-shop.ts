import { checkingCrashesHeadline } from '../../review/finding-text.ts';
import type { Design } from '#shared/boards/shop/design.ts';
import type { Phase } from '#shared/round/phases.ts';
import { shoppingHeadline, type ShoppingHeadline } from '#shared/boards/shop/headline.ts';
import type { ShopView } from '#shared/boards/shop/model.ts';
import { shopSidesOf, type ShopSide } from '#shared/boards/shop/sides.ts';
import type { RoundView } from '#shared/wire/round.ts';
import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../../../round/headline.ts';
import { recoveryText } from '../../recovery/recovery-text.ts';
import { t as shopText } from '../messages.ts';
import { revealText } from '../reveal-text.ts';
import { comparisonHeadline } from '../shop-text.ts';
import { t } from './messages.ts';

/** What the shop's picture needs of a cluster, be it live or replayed. */
export type ShownCluster = Pick<
  LiveCluster,
  'simulation' | 'situation' | 'networkView' | 'now' | 'pastView'
> & {
  readonly feed: LiveCluster['feed'] | null;
};

/** And what it needs of the round. */
export type Shopping = Pick<ShopView, 'trip' | 'retried' | 'latestRetries' | 'tally' | 'regroupings'>;

/** The headline and the picture share one pass over a class's requests. */
const knownSides = new WeakMap<
  object,
  { readonly view: Shopping; readonly now: number; readonly sides: readonly ShopSide[] }
>();

/** The sides as they are now, or at the past moment that the teacher shows. Reactive. */
export function sidesOf(live: ShownCluster, view: Shopping): readonly ShopSide[] {
  const { simulation, situation } = live.pastView ?? live;
  if (simulation === null || situation === null || view.trip === null) return [];
  // A situation that is dear to assess is renewed too rarely to show a tap.
  const now = live.pastView?.at ?? live.now;
  const known = knownSides.get(situation);
  const isFresh = known?.view === view && known.now === now;
  const sides = isFresh
    ? known.sides
    : shopSidesOf(simulation, view.trip, view.retried, situation, view.regroupings, view.latestRetries);
  knownSides.set(situation, { view, now, sides });
  return sides;
}

/** The wall's and the console's headline. */
export function headlineOf(live: LiveCluster, { phase, content, hadCrash }: RoundView<'shop'>): HeadlineText {
  const { trip, result, comparison, costs } = content;
  if (trip === null || phase === 'design')
    return info(shopText('question'), t('design.count', { count: content.designs }));
  if (live.pastView === null) {
    if (phase === 'catch-up')
      return hadCrash ? checkingCrashesHeadline() : info(t('healed'), t('healed.detail'));
    if (result !== null) {
      const compared = comparison === 'failed' ? null : comparison;
      if (phase === 'compare' && compared !== null) return comparisonHeadline(compared, costs);
      const harms = compared ?? content.designHarms;
      return harms === undefined
        ? { ...revealText(result, trip.design, null), detail: t('replayFailed') }
        : revealText(result, trip.design, harms, content.finding);
    }
  }
  return shoppingHeadlineOf(sidesOf(live, content), trip.design, phase);
}

export function shoppingHeadlineOf(sides: readonly ShopSide[], design: Design, phase: Phase): HeadlineText {
  const fact = shoppingHeadline(sides, design);
  if (fact.kind === 'failing')
    return { text: t('failing', { count: fact.errors }), tone: 'fail', detail: '' };
  if (fact.kind === 'blocked')
    return {
      text: fact.sides > 1 ? t('blocked', { sides: formatList(fact.blocked) }) : t('blocked.all'),
      tone: 'fail',
      detail: blockedDetail(fact, design),
    };
  if (fact.kind === 'down')
    return { text: t('down', { sides: formatList(fact.down) }), tone: 'fail', detail: t('down.detail') };
  if (fact.kind === 'recovered')
    return recoveryText(
      fact.isWholeClass ? t('recovered.all') : t('recovered.some', { sides: formatList(fact.groups) }),
      fact,
    );
  const { errands, errors } = fact.kind === 'serving' ? fact : { errands: 0, errors: 0 };
  const detail = errors > 0 ? t('failedEarlier', { count: errors }) : t('errands', { count: errands });
  if (phase === 'warm-up') return { text: t('open'), tone: 'ok', detail };
  return fact.kind === 'open' ? info(t('cut'), t('cut.detail')) : info(t('serving'), detail);
}

function blockedDetail(fact: ShoppingHeadline & { kind: 'blocked' }, design: Design): string {
  const { features, blocked, lacksMajority } = fact;
  const values = {
    features: formatList(features.map((feature) => shopText(`feature.${feature}`))),
    // Some features' names are plurals, so the verb depends on which it is.
    only: (features.length === 1 ? features[0] : undefined) ?? 'several',
    sides: formatList(blocked),
    count: blocked.length,
  };
  const reason = !lacksMajority ? 'noRoute' : fact.sides > 1 ? 'detail' : 'tooFew';
  return joinSentences(
    t(`blocked.${reason}`, values),
    Object.values(design).includes('ap') && t('blocked.ap'),
  );
}

function info(text: string, detail = ''): HeadlineText {
  return { text, detail, tone: 'info' };
}
