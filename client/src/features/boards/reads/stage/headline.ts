import { recoveryOf } from '#shared/analysis/network/recovery.ts';
import { currentPrice } from '#shared/boards/reads/auction.ts';
import type { ReadsSide } from '#shared/boards/reads/sides.ts';
import type { RoundView } from '#shared/wire/round.ts';
import type { HeadlineText } from '../../../round/headline.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { recoveryText } from '../../recovery/recovery-text.ts';
import { checkingCrashesHeadline } from '../../review/finding-text.ts';
import { t as readsText } from '../messages.ts';
import { priceText, resultHeadline } from '../texts.ts';
import { countsSince, sidesOf, type ShownAuction } from './live-reads.ts';
import { t } from './messages.ts';

/** The wall's and the console's headline. */
export function headlineOf(
  live: ShownAuction,
  { phase, hadCrash, content }: RoundView<'reads'>,
): HeadlineText {
  if (content.summary !== null) return resultHeadline(content.summary);
  if (phase === 'catch-up')
    return hadCrash
      ? checkingCrashesHeadline()
      : { text: t('catch-up.headline'), detail: t('catch-up.detail'), tone: 'info' };
  if (phase === 'predict')
    return { text: readsText('predict.headline'), detail: readsText('predict.detail'), tone: 'info' };
  if ((live.pastView ?? live).situation?.sides.length === 0)
    return { text: t('stopped.headline'), detail: t('stopped.detail'), tone: 'fail' };
  const sides = sidesOf(live, countsSince(live, content), content.regroupings);
  const cutOff = sides.find(hasSeenBothHarms);
  const price = live.simulation && currentPrice(live.simulation.world);
  const priceNow = price !== null && t('priceNow', { price: priceText(price) });
  if (phase === 'paint' && cutOff !== undefined) {
    const side = cutOff.name;
    return {
      text: t('cutOff.headline', { side }),
      detail: joinSentences(priceNow, t('cutOff.detail', { side })),
      tone: 'fail',
    };
  }
  const recovery = phase === 'paint' ? recoveryOf(sides.map(({ service }) => service)) : null;
  if (recovery !== null) {
    const groups = formatList(recovery.groups);
    return recoveryText(
      recovery.isWholeClass ? t('recovered.all') : t('recovered.some', { groups }),
      recovery,
    );
  }
  const step = phase === 'paint' ? phase : 'warm-up';
  return {
    text: t(`${step}.headline`),
    detail: joinSentences(priceNow, t(`${step}.detail`)),
    tone: step === 'warm-up' ? 'ok' : 'info',
  };
}

function hasSeenBothHarms({ lacksMajority, bidsBehind, reads }: ReadsSide): boolean {
  return (
    lacksMajority &&
    bidsBehind > 0 &&
    reads.own.oldPrices > 0 &&
    reads.majority.refused + reads.majority.unanswered > 0
  );
}
