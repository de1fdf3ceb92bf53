import { byCall, byClient, type History, type Operation } from './history.ts';
import type { PartJudgement, CheckOptions } from './judgement.ts';
import { checkLinearizable, DEFAULT_STEPS, type LinearizabilityResult } from './linearizable.ts';
import { describeWitness } from './describe-witness.ts';
import { STEP_COST, type WeakModel } from './weak/contradiction.ts';
import { hasSequentialOrder } from './weak/interleaving.ts';
import { GUARANTEES } from './consistencies.ts';
import { shrinkWitness } from './weak/witness.ts';
import { relaxAllBut } from './witness.ts';

/** The models that sequential consistency implies, including itself. */
const IMPLIED_BY_SEQUENTIAL: readonly WeakModel[] = [
  'sequential',
  'causal-convergence',
  'causal',
  ...GUARANTEES,
];

/** The step budget for each check while a witness (the operations that show a violation) is minimised. */
const SHRINK_STEPS = 5000;

/**
 * Decides a weak model by way of a stronger one that implies it: linearizability or sequential consistency. `histories`
 * are the parts of one history, one per data type. Returns null if the stronger models do not decide it.
 */
export function impliedBy(
  histories: readonly History[],
  model: WeakModel,
  { steps = DEFAULT_STEPS, cuts }: CheckOptions,
): PartJudgement | null {
  if (areLinearizable(histories, steps)) return IMPLIED;
  if (!IMPLIED_BY_SEQUENTIAL.includes(model)) return null;
  const order = hasOrderCached(histories, Math.floor(steps / STEP_COST));
  if (order === true) return { verdict: 'ok', reason: 'one total order explains all results' };
  if (order === null || model !== 'sequential') return null;
  const witness = witnessOf(histories);
  const [first] = histories;
  const story = describeWitness(first?.model ?? 'kv', witness, cuts);
  return { verdict: 'violated', reason: 'no valid order exists for these operations', witness, story };
}

const IMPLIED: PartJudgement = { verdict: 'ok', reason: 'implied by linearizability' };

/** For sequential consistency only: `ok` if the history is linearizable and no client overlaps its own operations. */
export function sequentialShortcut(
  history: History,
  model: WeakModel,
  { steps = DEFAULT_STEPS }: CheckOptions,
): PartJudgement | null {
  const isOk = () =>
    areClientsSequential(history.operations) && linearizability(history, steps).verdict === 'ok';
  return model === 'sequential' && isOk() ? IMPLIED : null;
}

/** Cached, because every weak model that stays undecided asks for the same result. */
const linearizabilityCache = new WeakMap<
  History,
  { readonly steps: number; readonly finding: LinearizabilityResult }
>();

/** `checkLinearizable`, with its result cached. */
export function linearizability(history: History, steps: number = DEFAULT_STEPS): LinearizabilityResult {
  const known = linearizabilityCache.get(history);
  if (known !== undefined && known.steps === steps) return known.finding;
  const finding = checkLinearizable(history, steps);
  linearizabilityCache.set(history, { steps, finding });
  return finding;
}

/**
 * Linearizability is local: it holds for all objects if it holds for each. It implies each client's program
 * order only if no client's operations overlap or touch.
 */
function areLinearizable(histories: readonly History[], steps: number): boolean {
  if (!areClientsSequential(byCall(histories.flatMap(({ operations }) => operations)))) return false;
  return histories.every((history) => ['ok', 'vacuous'].includes(linearizability(history, steps).verdict));
}

/** True if every client waited for each operation to return before calling the next, or gave up on it. */
function areClientsSequential(operations: readonly Operation[]): boolean {
  return [...byClient(operations).values()].every((session) =>
    session.every((operation, index) => {
      const before = session[index - 1];
      return before === undefined || before.ret === Infinity || before.ret < operation.call;
    }),
  );
}

type CachedOrder = {
  readonly of: readonly History[];
  readonly steps: number;
  readonly order: boolean | null;
};
const orderCache = new WeakMap<History, CachedOrder>();

/** Whether a sequentially consistent order exists, or null if the search gave up. Cached under the first history. */
function hasOrderCached(histories: readonly History[], steps: number): boolean | null {
  const [first] = histories;
  const known = first === undefined ? undefined : orderCache.get(first);
  const isKnown = known?.of.length === histories.length && known.of.every((each, i) => each === histories[i]);
  if (known !== undefined && isKnown && known.steps === steps) return known.order;
  const order = hasSequentialOrder(histories, steps);
  if (first !== undefined) orderCache.set(first, { of: histories, steps, order });
  return order;
}

/** Shrinks a history that has no sequentially consistent order to a few operations that still have none. */
function witnessOf(histories: readonly History[]): Operation[] {
  const operations = byCall(histories.flatMap((history) => history.operations));
  return shrinkWitness(operations, operations, (kept) => {
    const left = histories.map((history) => ({
      ...history,
      operations: relaxAllBut(history.operations, kept),
    }));
    return hasSequentialOrder(left, SHRINK_STEPS) === false;
  });
}
