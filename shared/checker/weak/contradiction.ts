import { DEFAULT_STEPS } from '../linearizable.ts';
import { causalContradiction, type Contradiction } from './causal.ts';
import type { Relations } from './relations.ts';
import { sequentialContradiction } from './sequential.ts';
import { sessionContradiction } from './sessions.ts';
import type { Guarantee } from '../consistencies.ts';
import { eventualContradiction, stalenessContradiction } from './staleness.ts';

/** Every consistency model except linearizability, roughly from strongest to weakest. */
export type WeakModel =
  | 'sequential'
  | 'causal-convergence'
  | 'causal'
  | Guarantee
  | 'bounded-staleness'
  | 'eventual';

/**
 * The result of a weak check. `contradiction` is the operations that violate the model, null if none, or 'undecided'.
 * `isTested` is false if the check found nothing to apply the model's rule to. Some checks always report true.
 */
export type WeakResult = { readonly isTested: boolean; readonly contradiction: Contradiction | 'undecided' };

/** One step of the sequential consistency search costs about this many steps of the linearizability search. */
export const STEP_COST = 300;

/** Checks a weak model on registers. `bound`: for how many milliseconds a read may be stale or replicas may differ. */
export function contradictionOf(
  relations: Relations,
  model: WeakModel,
  bound: number,
  steps: number = DEFAULT_STEPS,
): WeakResult {
  const tested = (contradiction: WeakResult['contradiction']): WeakResult => ({
    isTested: true,
    contradiction,
  });
  switch (model) {
    case 'sequential':
      return tested(sequentialContradiction(relations, Math.floor(steps / STEP_COST)));
    case 'causal':
      return tested(causalContradiction(relations, false));
    case 'causal-convergence':
      return tested(causalContradiction(relations, true));
    case 'bounded-staleness':
      return tested(stalenessContradiction(relations, bound));
    case 'eventual':
      return eventualContradiction(relations, bound);
    default:
      return sessionContradiction(relations, model);
  }
}
