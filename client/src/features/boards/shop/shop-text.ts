import {
  bestDesignOf,
  costOfDesign,
  DEFAULT_COSTS,
  scoresOf,
  type Costs,
  type Scores,
  type ShopComparison,
} from '#shared/boards/shop/costs.ts';
import { CHOICES, FEATURES, type Choice, type Design, type Feature } from '#shared/boards/shop/design.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

export function euros(amount: number): string {
  return t('euros', { amount });
}

export function featureList(features: readonly Feature[]): string {
  return formatList(
    features.map((feature) => t(`feature.${feature}`)),
    'commas',
  );
}

/** “CP: Stock. AP: Prices, Reviews.” A feature without a choice is left out. */
export function choicesText(choiceOf: (feature: Feature) => Choice | null): string {
  const sentences = CHOICES.flatMap((choice) => {
    const features = FEATURES.filter((feature) => choiceOf(feature) === choice);
    return features.length === 0
      ? []
      : t('choices', { choice: choice.toUpperCase(), features: featureList(features) });
  });
  return joinSentences(...sentences);
}

/** What the teacher's new costs have changed; null if the best design is the same. */
export function changeHeadline(comparison: ShopComparison, costs: Costs): HeadlineText | null {
  const [scores, before] = [scoresOf(comparison, costs), scoresOf(comparison, DEFAULT_COSTS)];
  const changed = choicesText((feature) =>
    scores[feature].cheaper === before[feature].cheaper ? null : scores[feature].cheaper,
  );
  return changed !== ''
    ? { text: t('best.changed'), tone: 'info', detail: t('best.now', { choices: changed }) }
    : null;
}

/** Which design is cheapest, unless new costs have changed that. */
export function comparisonHeadline(comparison: ShopComparison, costs: Costs): HeadlineText {
  const scores = scoresOf(comparison, costs);
  const { kind } = bestDesignOf(scores);
  const detail = kind === 'any' ? t('best.untested') : choicesText((feature) => scores[feature].cheaper);
  return changeHeadline(comparison, costs) ?? { text: t(`best.${kind}`), tone: 'info', detail };
}

/** A student's own design beside the class's and the cheapest. `own` is null if they sent none. */
export function ownScoreText(scores: Scores, own: Design | null, classDesign: Design): HeadlineText {
  const best = bestDesignOf(scores).cost;
  const detail = t('score.others', { cost: euros(costOfDesign(scores, classDesign)), best: euros(best) });
  if (own === null) return { text: t('score.none'), tone: 'info', detail };
  const cost = costOfDesign(scores, own);
  return cost === best
    ? { text: t('score.best', { cost: euros(cost) }), tone: 'ok', detail }
    : { text: t('score.own', { cost: euros(cost) }), tone: 'info', detail };
}
