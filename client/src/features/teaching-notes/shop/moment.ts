import { equal } from '#shared/base/json.ts';
import { hasMajority } from '#shared/boards/shop/copies.ts';
import { DEFAULT_COSTS, scoresOf, suggestedChangeOf, type Costs } from '#shared/boards/shop/costs.ts';
import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
import { revealHeadline } from '#shared/boards/shop/headline.ts';
import { isShopPhase, type ShopPhase, type ShopView } from '#shared/boards/shop/model.ts';
import type { RoundView } from '#shared/wire/round.ts';
import type { ShownRound, StepNotes } from '../model.ts';
import { notesAt, type Moment } from '../note-table.ts';
import { networkFactsOf } from '../run-facts.ts';
import { SHOP_NOTES, type ShopFact, type ShopStep } from './notes.ts';

type ShopFacts = Moment<ShopStep, ShopFact>['facts'];

const STEPS: Readonly<Record<ShopPhase, ShopStep>> = {
  lobby: 'lobby',
  design: 'design',
  'warm-up': 'warm-up',
  paint: 'cut',
  'catch-up': 'heal',
  reveal: 'result',
  compare: 'compare',
};

/** The design that the notes recommend for most shops. */
const USUAL_DESIGN: Design = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' };

export function shopNotesOf(shown: ShownRound): StepNotes | null {
  if (shown.round?.board !== 'shop') return null;
  const { phase, content } = shown.round as RoundView<'shop'>;
  const { trip, costs } = content;
  const { simulation, situation } = shown;
  const network = networkFactsOf(shown);
  if (!isShopPhase(phase)) return null;
  const step = phase === 'compare' && !equal(costs, DEFAULT_COSTS) ? 'changed-costs' : STEPS[phase];
  return notesAt(SHOP_NOTES, {
    step: shown.slowMotion?.shown ? 'slow-motion' : step,
    facts: {
      ...network,
      // The cluster's own count of votes does not cover one store among several.
      oneSideHasMajority:
        network.cleanCut && situation.sides.some(({ nodes }) => hasMajority(simulation, nodes)),
      ...(trip && { [`price.${trip.design.price}`]: true }),
      ...designFactsOf(content),
      ...harmFactsOf(content),
      ...(step === 'compare' && comparisonFactsOf(content)),
      oversellingIsCheaper: isOnlyOversellingCheaper(costs),
    },
  });
}

/** Until the shop opens, its design is the one that the votes and the teacher have decided so far. */
function designFactsOf({ trip, tally }: ShopView): ShopFacts {
  const choices = FEATURES.map((feature) => trip?.design[feature] ?? tally[feature].choice);
  return {
    hasCp: choices.includes('cp'),
    hasAp: choices.includes('ap'),
    isStockCp: tally.stock.choice === 'cp',
  };
}

function harmFactsOf({ trip, result, comparison, designHarms }: ShopView): ShopFacts {
  if (trip === null || result === null) return {};
  const harms = comparison === null || comparison === 'failed' ? (designHarms ?? null) : comparison;
  const { kind, unavailable, inconsistent } = revealHeadline(result, trip.design, harms);
  const wasAnyRetried = Object.values(result.totals).some(({ retried }) => retried !== undefined);
  return {
    gaveErrors: unavailable.length > 0,
    gaveWrongAnswers: inconsistent.length > 0,
    wasUnharmed: (kind === 'unharmed' && !wasAnyRetried) || kind === 'no-errands',
  };
}

function comparisonFactsOf({ comparison, costs }: ShopView): ShopFacts {
  if (comparison === null || comparison === 'failed') return {};
  const scores = scoresOf(comparison, costs);
  return {
    bestDesignIsUnusual: FEATURES.some((feature) => scores[feature].cheaper !== USUAL_DESIGN[feature]),
    offersCostChange: suggestedChangeOf(comparison, costs) !== null,
  };
}

function isOnlyOversellingCheaper(costs: Costs): boolean {
  const { anomalies } = DEFAULT_COSTS.stock;
  return (
    costs.stock.anomalies < anomalies &&
    equal({ ...costs, stock: { ...costs.stock, anomalies } }, DEFAULT_COSTS)
  );
}
