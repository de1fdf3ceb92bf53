import type { History, Operation } from '../history.ts';
import { impliedBy, linearizability, sequentialShortcut } from '../implied.ts';
import { DEFAULT_BOUND, OK, UNTESTED, type PartJudgement, type CheckOptions } from '../judgement.ts';
import { describeWitness } from '../describe-witness.ts';
import { additiveContradiction } from './additive.ts';
import { collectionsOf } from './collections.ts';
import { contradictionOf, type WeakResult, type WeakModel } from './contradiction.ts';
import { relationsOf } from './relations.ts';
import { restrictTally, talliesOf } from './tallies.ts';
import { restrictTokens, tokenContradiction, tokensOf } from './tokens.ts';
import { visibilityContradiction } from './visibility.ts';
import { shrinkWitness, shrinkRegisterWitness, shrinkCollectionWitness } from './witness.ts';

/**
 * Checks a history against a model weaker than linearizability. Each data type reveals what a reader saw in
 * its own way: registers by unique values (relations.ts), sets and lists by their items (collections.ts),
 * counters and banks by their sums (tallies.ts), and locks by fencing tokens (tokens.ts).
 */
export function judgeWeaker(history: History, model: WeakModel, options: CheckOptions): PartJudgement {
  const known = sequentialShortcut(history, model, options);
  if (known !== null) return known;
  if (history.model === 'txn') return judgeTransactions(history, model, options);
  const judged = [
    judgeRegisters(history, model, options),
    judgeCollections(history, model, options),
    judgeTallies(history, model, options),
    judgeTokens(history, model, options),
  ].filter((each) => each !== null);
  // A violation in any data type decides. Failing that, an undecided result may still follow from a stronger model.
  const broken = judged.find(({ verdict }) => verdict === 'violated');
  if (broken !== undefined) return broken;
  const open = judged.find(({ verdict }) => verdict === 'unknown') ?? undecidedAcrossKeys(judged, model);
  // Do not repeat a search that has already run out of steps.
  if (open === SEARCH_EXHAUSTED && judged.length === 1) return open;
  if (open !== null) return impliedBy([history], model, options) ?? open;
  return judged.find(({ verdict }) => verdict === 'ok') ?? UNTESTED;
}

/** For transactions, a weak model is decided only through linearizability or sequential consistency. */
function judgeTransactions(history: History, model: WeakModel, options: CheckOptions): PartJudgement {
  if (linearizability(history, options.steps).verdict === 'vacuous') return UNTESTED;
  return (
    impliedBy([history], model, options) ??
    undecided(`no single order explains all transactions, but ${model} may hold without one`)
  );
}

/** Sequential and causal consistency span all keys, so separate verdicts on groups of keys leave them undecided. */
export function undecidedAcrossKeys(
  judged: readonly PartJudgement[],
  model: WeakModel,
): PartJudgement | null {
  const spansAllKeys = ['sequential', 'causal', 'causal-convergence'].includes(model);
  if (!spansAllKeys || judged.length < 2) return null;
  return {
    verdict: 'unknown',
    reason: 'objects of different kinds were checked separately, not together',
  };
}

/** Null if the history has no registers. */
function judgeRegisters(history: History, model: WeakModel, options: CheckOptions): PartJudgement | null {
  const { steps, bound = DEFAULT_BOUND } = options;
  const relations = relationsOf(history);
  if (relations.kind === 'thin-air') return violation([relations.reader], history, options);
  if (relations.kind === 'undecided') return undecided(relations.reason);
  const { operations, sources } = relations;
  // `relations` omits failed compare-and-sets, but a total order would have to explain them too.
  const hasFailed = model === 'sequential' && history.operations.some(isFailedCas);
  const why = hasFailed ? 'this check does not cover a failed compare-and-set' : null;
  const doubt = relations.doubt ?? why;
  if (sources.size === 0 && doubt === null) return operations.length === 0 ? null : UNTESTED;
  const answer = contradictionOf(relations, model, bound, steps);
  if (answer.contradiction === 'undecided') return doubt === null ? SEARCH_EXHAUSTED : undecided(doubt);
  return toJudgement(answer, doubt, history, options, (contradiction) =>
    shrinkRegisterWitness(relations, contradiction, model, bound),
  );
}

/** Null if the history has no sets or lists. */
function judgeCollections(history: History, model: WeakModel, options: CheckOptions): PartJudgement | null {
  const { bound = DEFAULT_BOUND } = options;
  const collections = collectionsOf(history);
  if (collections.kind === 'thin-air') return violation(collections.witness, history, options);
  if (collections.kind === 'undecided') return undecided(collections.reason);
  const { operations, shown, doubt } = collections;
  if (operations.length === 0) return doubt === null ? null : undecided(doubt);
  if (shown.size === 0) return doubt === null ? UNTESTED : undecided(doubt);
  const answer = visibilityContradiction(collections, model, bound);
  return toJudgement(answer, doubt, history, options, (contradiction) =>
    shrinkCollectionWitness(collections, contradiction, model, bound),
  );
}

/** Null if the history has no counters or bank. */
function judgeTallies(history: History, model: WeakModel, options: CheckOptions): PartJudgement | null {
  const { bound = DEFAULT_BOUND } = options;
  const found = talliesOf(history);
  if (found.kind === 'undecided') return undecided(found.reason);
  const judged = found.tallies.map((tally) => {
    const answer = additiveContradiction(tally, model, bound);
    return toJudgement(answer, null, history, options, (contradiction) =>
      shrinkWitness(history.operations, contradiction, (kept) =>
        isViolated(additiveContradiction(restrictTally(tally, kept), model, bound)),
      ),
    );
  });
  const worst = ['violated', 'unknown', 'ok', 'vacuous'] as const;
  return worst.map((verdict) => judged.find((each) => each.verdict === verdict)).find(Boolean) ?? null;
}

/** Null if the history has no locks. */
function judgeTokens(history: History, model: WeakModel, options: CheckOptions): PartJudgement | null {
  if (history.model !== 'lock') return null;
  const { bound = DEFAULT_BOUND } = options;
  const tokens = tokensOf(history);
  if (tokens.kind === 'undecided') return undecided(tokens.reason);
  const answer = tokenContradiction(tokens, model, bound);
  return toJudgement(answer, null, history, options, (contradiction) =>
    shrinkWitness(history.operations, contradiction, (kept) =>
      isViolated(tokenContradiction(restrictTokens(tokens, kept), model, bound)),
    ),
  );
}

/** Converts a check's result into a judgement. `doubt` says why finding no contradiction would only mean `unknown`. */
function toJudgement(
  { isTested, contradiction }: WeakResult,
  doubt: string | null,
  history: History,
  options: CheckOptions,
  shrink: (contradiction: readonly Operation[]) => Operation[],
): PartJudgement {
  if (contradiction === 'undecided') return undecided('the results do not show whose changes they include');
  if (contradiction !== null) return violation(shrink(contradiction), history, options);
  if (doubt !== null) return undecided(doubt);
  return isTested ? OK : UNTESTED;
}

function isViolated({ contradiction }: WeakResult): boolean {
  return contradiction !== null && contradiction !== 'undecided';
}

function isFailedCas({ kind, out, ret }: Operation): boolean {
  return kind === 'cas' && out === false && ret !== Infinity;
}

const SEARCH_EXHAUSTED: PartJudgement = undecided('neither an order nor a contradiction was found in time');

function undecided(reason: string): PartJudgement {
  return { verdict: 'unknown', reason };
}

function violation(witness: readonly Operation[], { model }: History, { cuts }: CheckOptions): PartJudgement {
  const story = describeWitness(model, witness, cuts);
  return { verdict: 'violated', reason: 'these operations contradict each other', witness, story };
}
