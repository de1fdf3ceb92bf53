import { coverageGapOf } from '../../analysis/coverage.ts';
import { examine, type AnalysedRun, type RunJudgement } from '../../analysis/judge.ts';
import { NOTHING_PROMISED } from '../../analysis/targets.ts';
import { isAnswered, resultOf, serviceOf } from '../../analysis/trade-off.ts';
import { groupBy } from '../../checker/history.ts';
import { readRecording } from '../../recording/read.ts';
import { dataOperations, type OperationRecord } from '../../sim/operation.ts';
import type { JudgedRound, RequestTruth, Tally, Truth } from './model.ts';
import { playedScript, playWithControl, scriptOn } from './replay-round.ts';
import { truthsIn } from './truths.ts';

/** A phone lists this many of its node's requests: those that came to harm, and then the latest. */
const TRUTHS_MAX = 12;

export type RoundToJudge = {
  /** The cluster's recording. */
  readonly text: string;
  /** The virtual time at which the round began, and the cluster at its reveal. */
  readonly from: number;
  readonly until: { readonly seq: number; readonly now: number };
  /** Null for the system that the class played. */
  readonly system: string | null;
};

/** Judges a round, and blames its partitions for whatever a replay without them lacks. Null if it cannot be read. */
export function judgeRound({ text, from, until, system }: RoundToJudge): JudgedRound | null {
  const { recording: whole } = readRecording(text);
  if (whole === null || whole.entries.length < until.seq) return null;
  const recording = {
    header: whole.header,
    entries: whole.entries.slice(0, until.seq),
    checkpoints: whole.checkpoints.filter(({ seq, at }) => seq <= until.seq && at <= until.now),
  };
  const script =
    system === null ? playedScript(recording, from, until.now) : scriptOn(system, recording, from);
  const runs = playWithControl(script);
  const [actual, control] = [harmIn(runs.actual, script.from), harmIn(runs.control, script.from)];

  const failsAnyway = new Set(control.requests.filter((one) => !isAnswered(one)).map(({ id }) => id));
  const judged = { ...runs.actual, judgement: actual.judgement };
  const { availability, requests, unserved } = serviceOf(judged, (id) => failsAnyway.has(id));
  const blamed = (harm: 'stale' | 'lost'): number =>
    [...actual[harm]].filter((id) => !control[harm].has(id)).length;
  const [stale, lost] = [blamed('stale'), blamed('lost')];
  // Crossing writes open a key's conflict in both runs, but only a cut may have left it open.
  const isDisputed = ({ fates }: AnalysedRun, id: string): boolean => fates.get(id)?.fate === 'conflicting';
  const disputed = actual.requests.filter(
    ({ id }) => isDisputed(runs.actual, id) && !isDisputed(runs.control, id),
  );
  const keys = new Set(disputed.map(({ key }) => key)).size;
  const conflicts = Math.max(actual.conflicts - control.conflicts, Math.min(actual.conflicts, keys));
  const [caused, all] = [stale + lost + conflicts, actual.stale.size + actual.lost.size + actual.conflicts];
  const consistency = resultOf(
    caused > 0 || (actual.isViolated && !control.isViolated),
    all === 0 && actual.isClean,
  );
  const unrelated = all - caused + serviceOf(judged).unserved.length - unserved.length;

  const truthOf = truthsIn(runs.actual.operations, actual.judgement);
  const unservedIds = new Set(unserved);
  const nodes: JudgedRound['nodes'] = {};
  for (const [node, own] of groupBy(actual.requests, (one) => one.node)) {
    const truths = own.map((one): RequestTruth => ({
      ...truthOf(one),
      ...(unservedIds.has(one.id) && { isUnserved: true }),
    }));
    nodes[node] = { tally: tallyOf(truths), truths: system === null ? mostTelling(truths) : [] };
  }
  const counts = { requests, unserved: unserved.length, stale, lost, conflicts, unrelated };
  const { id, title } = script.simulation.plan.system;
  return { verdict: { system: id, title, availability, consistency, ...counts }, nodes };
}

type Harm = {
  readonly judgement: RunJudgement;
  readonly requests: readonly OperationRecord[];
  readonly stale: ReadonlySet<string>;
  readonly lost: ReadonlySet<string>;
  readonly conflicts: number;
  /** No single copy explains the answers, and this round is the first to show it. */
  readonly isViolated: boolean;
  /** A single copy explains them, although they could have shown otherwise. */
  readonly isClean: boolean;
};

/** What went wrong with the requests from the virtual time `from` on. */
function harmIn(run: AnalysedRun, from: number): Harm {
  const { counted, verdictOn } = examine(run, NOTHING_PROMISED, { findsEarliest: from > 0 });
  const linearizable = verdictOn('linearizable');
  const requests = dataOperations(run.operations).filter(({ invoked }) => invoked >= from);
  const ids = new Set(requests.map(({ id }) => id));
  const { conflicts, splitBrain } = counted.scorecard;
  return {
    judgement: { ...counted, verdicts: [linearizable] },
    requests,
    stale: new Set(counted.stale.filter((id) => ids.has(id))),
    lost: new Set(counted.lost.filter((id) => ids.has(id))),
    conflicts: conflicts.opened - (run.intervals[0]?.conflicts ?? 0),
    isViolated: linearizable.verdict === 'violated' && (linearizable.at ?? from) >= from,
    // After a split brain, a clean history is luck.
    isClean:
      linearizable.verdict === 'ok' &&
      splitBrain.length === 0 &&
      coverageGapOf(requests, run.intervals) === null,
  };
}

function tallyOf(truths: readonly RequestTruth[]): Tally {
  const count = (wanted: Truth): number => truths.filter(({ truth }) => truth === wanted).length;
  const unserved = truths.filter(({ isUnserved }) => isUnserved).length;
  return {
    requests: truths.length,
    unserved,
    stale: count('stale'),
    lost: count('lost'),
    conflicting: count('conflicting'),
  };
}

/** In their order. */
function mostTelling(truths: readonly RequestTruth[]): RequestTruth[] {
  const rank = ({ truth, isUnserved }: RequestTruth): number =>
    truth === 'lost' ? 2 : Number(truth === 'stale' || truth === 'conflicting' || isUnserved === true);
  const chosen = new Set(truths.toSorted((a, b) => rank(a) - rank(b)).slice(-TRUTHS_MAX));
  return truths.filter((truth) => chosen.has(truth));
}
