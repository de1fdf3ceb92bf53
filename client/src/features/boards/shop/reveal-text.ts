import type { Finding } from '#shared/analysis/review/model.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { withDownNodes } from '../down-nodes/down-text.ts';
import { harmlessCutHeadline, harmText } from '../review/finding-text.ts';
import type { DesignHarms } from '#shared/boards/shop/costs.ts';
import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
import { revealHeadline } from '#shared/boards/shop/headline.ts';
import type { ShopResult } from '#shared/boards/shop/receipts.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t as shopText } from './messages.ts';
import { ANOMALY_ORDER } from './receipt-text.ts';
import { t } from './reveal/messages.ts';
import { featureList } from './shop-text.ts';

export function revealText(
  result: ShopResult,
  design: Design,
  harms: DesignHarms | null,
  finding?: Finding,
): HeadlineText {
  return withDownNodes(harmHeadline(result, design, harms, finding), result.down, 'records');
}

/** Leads with a wrong answer, which nobody could see during the cut. Without the replays, nothing is blamed on the cut. */
function harmHeadline(
  result: ShopResult,
  design: Design,
  harms: DesignHarms | null,
  finding: Finding | undefined,
): HeadlineText {
  const { totals } = result;
  const { kind, inconsistent, unavailable } = revealHeadline(result, design, harms);
  if (kind === 'no-errands')
    return { text: t('reveal.nobody'), tone: 'info', detail: shopText('best.untested') };
  const errors = FEATURES.reduce((sum, feature) => sum + totals[feature].errors, 0);
  const wrong = ANOMALY_ORDER.filter((feature) => totals[feature].anomalies > 0);
  const retried = FEATURES.reduce((sum, feature) => sum + (totals[feature].retried ?? 0), 0);
  if (kind === 'unharmed' && retried > 0 && errors + wrong.length === 0)
    return {
      text: t('reveal.retried', { count: retried }),
      tone: 'info',
      detail: t('reveal.retried.detail'),
    };
  if (kind === 'unharmed') {
    const harmless = harmlessCutHeadline(finding);
    if (harmless?.tone === 'fail') return harmless;
    const anyway = errors + wrong.length > 0 && t('reveal.harmAnyway');
    if (harmless !== null && finding?.partition !== 'complete')
      return { ...harmless, detail: joinSentences(harmless.detail, anyway) };
    const detail = anyway || shopText('best.untested');
    return { text: t('reveal.unharmed'), tone: 'ok', detail };
  }
  const detail = joinSentences(
    inconsistent.length > 0 && t('reveal.consistency', { features: featureList(inconsistent) }),
    unavailable.length > 0 && t('reveal.availability', { features: featureList(unavailable) }),
    harmText(finding),
  );
  const lead = wrong.find((feature) => harms === null || inconsistent.includes(feature));
  if (lead !== undefined)
    return { text: t(`reveal.${lead}`, { count: totals[lead].anomalies }), tone: 'fail', detail };
  return { text: t('reveal.errors', { count: errors }), tone: errors > 0 ? 'fail' : 'ok', detail };
}
