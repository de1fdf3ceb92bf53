import type { StableInterval } from '../checker/scorecard.ts';
import type { Cut } from '../checker/story.ts';
import { failureOf } from '../describe/failure.ts';
import { dataOperations, isWrite, type OperationRecord } from '../sim/operation.ts';
import { PATIENT, type RunJudgement } from './judge.ts';
import { ANSWERS } from './narrative/partition.ts';
import { cutsOf } from './observation.ts';

export type GuaranteeResult = 'kept' | 'given-up' | 'untested';

/** What a run with a network partition kept, and what it paid. */
export type TradeOff = {
  readonly availability: GuaranteeResult;
  /** Requests to running nodes during a partition, and those of them that were not served while it lasted. */
  readonly requests: number;
  readonly unserved: number;
  /** This and the counts below cover the whole run. */
  readonly consistency: GuaranteeResult;
  readonly stale: number;
  readonly lost: number;
  readonly conflicts: number;
};

/** Which of the CAP theorem's choices some runs have shown. */
export type CapEvidence = 'consistency' | 'availability' | 'either';

type JudgedRun = {
  readonly judgement: RunJudgement;
  readonly operations: readonly OperationRecord[];
  readonly intervals: readonly StableInterval[];
};

/** A request that had waited less than this at the heal may just have been on its way. Virtual milliseconds. */
const IN_FLIGHT_MS = 1000;

/** Null if the run had no partition, or tested neither guarantee. */
export function tradeOffOf(run: JudgedRun): TradeOff | null {
  const { availability, requests, unserved } = serviceOf(run);
  const { verdicts, gap, scorecard } = run.judgement;
  const { stale, lost } = scorecard.everybody;
  const conflicts = scorecard.conflicts.opened;
  const verdict = verdicts.find((one) => one.consistency === 'linearizable')?.verdict;
  const consistency = resultOf(
    verdict === 'violated' || stale + lost + conflicts > 0,
    // After a split brain, a clean history is luck.
    verdict === 'ok' && gap === null && scorecard.splitBrain.length === 0,
  );
  if (requests === 0 || (availability === 'untested' && consistency === 'untested')) return null;
  return { availability, requests, unserved: unserved.length, consistency, stale, lost, conflicts };
}

/** The requests during a run's partitions, and the IDs of those that were not served. `isExcused`: it does not count. */
export function serviceOf(
  run: JudgedRun,
  isExcused: (id: string) => boolean = () => false,
): { availability: GuaranteeResult; requests: number; unserved: string[] } {
  const cuts = cutsOf(run.intervals).map((cut) => serviceDuring(cut, run));
  const unserved = cuts.flatMap((cut) => cut.unserved).filter((id) => !isExcused(id));
  const isTested = cuts.some((cut) => cut.hasEverySideWritten);
  const requests = cuts.reduce((sum, cut) => sum + cut.served, unserved.length);
  return { availability: resultOf(unserved.length > 0, isTested), requests, unserved };
}

/** Null unless some run kept one guarantee and gave up the other, and none kept both. */
export function capEvidenceOf(runs: readonly TradeOff[]): CapEvidence | null {
  const has = (consistency: GuaranteeResult, availability: GuaranteeResult): boolean =>
    runs.some((run) => run.consistency === consistency && run.availability === availability);
  if (has('kept', 'kept')) return null;
  if (has('kept', 'given-up')) return has('given-up', 'kept') ? 'either' : 'consistency';
  return has('given-up', 'kept') ? 'availability' : null;
}

export function resultOf(isViolated: boolean, isTested: boolean): GuaranteeResult {
  if (isViolated) return 'given-up';
  return isTested ? 'kept' : 'untested';
}

function serviceDuring(
  { from, until, sides }: Cut,
  { operations, judgement }: JudgedRun,
): { served: number; unserved: string[]; hasEverySideWritten: boolean } {
  const end = until ?? Infinity;
  const down = new Set(judgement.down);
  const late = new Set(judgement.late);
  const counted = dataOperations(operations).filter(({ id, kind, invoked, returned }) => {
    if (invoked < from || invoked >= end || down.has(id)) return false;
    return (returned ?? Infinity) <= end || (end - invoked >= IN_FLIGHT_MS && !PATIENT.includes(kind));
  });
  const isServed = (one: OperationRecord): boolean =>
    (one.returned ?? Infinity) <= end && !late.has(one.id) && isAnswered(one);
  const served = counted.filter(isServed);
  const writers = new Set(served.filter(isWrite).map(({ node }) => node));
  return {
    served: served.length,
    unserved: counted.filter((one) => !isServed(one)).map(({ id }) => id),
    hasEverySideWritten: sides.every((side) => side.some((node) => writers.has(String(node)))),
  };
}

export function isAnswered({ class: outcome, error }: OperationRecord): boolean {
  return outcome === 'ok' || (outcome === 'fail' && ANSWERS.includes(failureOf(error ?? '').cause));
}
