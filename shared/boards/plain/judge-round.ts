import { harmIn, HARMS, observeScript, scriptOn, type RoundHarm } from './round-harm.ts';
import { EscapeWatcher } from './escape.ts';
import { harmOf, isImpossible } from './verdict.ts';
import { witnessOf } from '../../analysis/review/witness.ts';
import { reviewRound, type JudgedRequest } from '../../analysis/review/review.ts';
import { reasonsFor } from '../../analysis/review/model.ts';
import { RequestTracer } from '../../analysis/journey/request-tracer.ts';
import { accountOf } from '../../analysis/network/account.ts';
import { hasSlowLinks } from '../../analysis/network/links.ts';
import type { ClusterStatus } from '../../analysis/situation.ts';
import { FaultLogger } from '../../analysis/network/fault-log.ts';
import { copyOf, playedScript, recordingOf, type RecordedRound } from '../../analysis/control/script.ts';
import { causeOf, controlsFor, type Controls } from '../../analysis/control/controls.ts';
import { resultOf, serviceOf } from '../../analysis/trade-off.ts';
import { groupBy } from '../../checker/history.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import type { JudgedRound, RequestTruth, Tally, Truth, Verdict } from './model.ts';
import { truthsIn } from './truths.ts';

/** A phone lists this many of its node's requests: those that came to harm, and then the latest. */
const TRUTHS_MAX = 12;

/** `from`: where the last round was revealed. `system` is null for the one that the class played. */
export type RoundToJudge = RecordedRound & { readonly system: string | null };

/** Judges a round against its controls. Null if the recording cannot be read. */
export function judgeRound(round: RoundToJudge): JudgedRound | null {
  const recording = recordingOf(round);
  if (recording === null) return null;
  const { script, from } =
    round.system === null
      ? { script: playedScript(recording, round.from, round.until.now, 'no-slow-links'), from: round.from }
      : scriptOn(round.system, recording, round.from);
  const played = copyOf(script);
  const logger = new FaultLogger(played.simulation);
  const tracer = new RequestTracer(played.simulation);
  played.simulation.world.observe = tracer.observe;
  const escapes = new EscapeWatcher();
  const links = { hasSlowLinks: false };
  const onSample = (status: ClusterStatus): void => {
    logger.add(accountOf(played.simulation, status));
    escapes.sample(played.simulation);
    links.hasSlowLinks ||= hasSlowLinks(played.simulation.world);
  };
  const actual = harmIn(observeScript(played, from, null, onSample), from);
  const { log } = logger;
  const controls: Controls<RoundHarm> = {};
  for (const control of controlsFor({ ...log, ...links }))
    controls[control] = harmIn(observeScript(copyOf(script), from, control), from);

  const withoutCuts = controls['no-cuts'] ?? actual;
  const judged = actual.requests.map((operation): JudgedRequest => {
    const kind = HARMS.find((harm) => actual[harm].has(operation.id));
    const cause = causeOf(controls, (control) => kind !== undefined && control[kind].has(operation.id));
    return { operation, sender: operation.node, harm: kind === undefined ? null : { kind, cause } };
  });
  const counts = countsOf(actual, withoutCuts);
  const needsProof =
    actual.isViolated && !withoutCuts.isViolated && counts.stale + counts.lost + counts.conflicts === 0;
  const witnesses = new Set(needsProof ? actual.witness : []);
  const review = reviewRound(
    { log, trace: tracer.trace },
    judged.map((one) =>
      one.harm === null && witnesses.has(one.operation.id)
        ? { ...one, harm: { kind: 'contradicted', cause: 'cuts' } }
        : one,
    ),
  );

  const truthOf = truthsIn(actual.run.operations, actual.run.judgement);
  const nodes: JudgedRound['nodes'] = {};
  for (const [node, own] of groupBy(actual.requests, (one) => one.node)) {
    const truths = own.map((one): RequestTruth => {
      const cause = actual.unserved.has(one.id) && causeOf(controls, ({ unserved }) => unserved.has(one.id));
      return {
        ...truthOf(one),
        ...(cause === 'cuts' && { isUnserved: true }),
        ...(cause === 'crashes' && { isUnservedByCrash: true }),
        ...(cause === 'slow-links' && { isUnservedBySlowLink: true }),
        ...(witnesses.has(one.id) && { isContradicted: true }),
      };
    });
    const tally = tallyOf(truths);
    nodes[node] =
      round.system === null
        ? { tally, truths: mostTelling(truths), reasons: [...reasonsFor(review, node, node)] }
        : { tally, truths: [] };
  }
  const { id, title } = script.simulation.plan.system;
  const proof = needsProof && { witness: witnessOf(actual.witness, actual.run.operations) };
  const slowLinks = judged.filter(({ harm }) => harm?.cause === 'slow-links').length;
  const finding = {
    ...review.finding,
    harmed: { ...review.finding.harmed, ...(links.hasSlowLinks && { slowLinks }) },
  };
  const hasEscaped = counts.consistency === 'kept' && counts.availability === 'kept';
  const escape = hasEscaped && { escape: escapes.explain(actual.requests, finding) };
  return { verdict: { system: id, title, ...counts, ...proof, ...escape, finding }, nodes };
}

/** What the cuts cost, and what they cannot be blamed for. */
function countsOf(actual: RoundHarm, withoutCuts: RoundHarm): Omit<Verdict, 'system' | 'title'> {
  const blamed = (harm: (typeof HARMS)[number]): OperationRecord[] =>
    actual.requests.filter(({ id }) => actual[harm].has(id) && !withoutCuts[harm].has(id));
  const [unserved, stale, lost] = [blamed('unserved').length, blamed('stale').length, blamed('lost').length];
  // Crossing writes open a key's conflict in both runs, but only a cut may have left it open.
  const keys = new Set(blamed('conflicting').map(({ key }) => key)).size;
  const conflicts = Math.max(actual.conflicts - withoutCuts.conflicts, Math.min(actual.conflicts, keys));
  const [caused, all] = [stale + lost + conflicts, actual.stale.size + actual.lost.size + actual.conflicts];
  const { served, isTested } = serviceOf(actual.run);
  return {
    availability: resultOf(unserved > 0, isTested),
    requests: served.length + unserved,
    unserved,
    consistency: resultOf(
      caused > 0 || (actual.isViolated && !withoutCuts.isViolated),
      all === 0 && actual.isClean,
    ),
    stale,
    lost,
    conflicts,
    unrelated: all - caused + actual.unserved.size - unserved,
  };
}

function tallyOf(truths: readonly RequestTruth[]): Tally {
  const count = (wanted: Truth): number => truths.filter(({ truth }) => truth === wanted).length;
  const unserved = truths.filter(({ isUnserved }) => isUnserved).length;
  const unservedByCrash = truths.filter(({ isUnservedByCrash }) => isUnservedByCrash).length;
  const unservedBySlowLink = truths.filter(({ isUnservedBySlowLink }) => isUnservedBySlowLink).length;
  const contradicted = truths.filter(isImpossible).length;
  return {
    requests: truths.length,
    unserved,
    stale: count('stale'),
    lost: count('lost'),
    conflicting: count('conflicting'),
    ...(unservedByCrash > 0 && { unservedByCrash }),
    ...(unservedBySlowLink > 0 && { unservedBySlowLink }),
    ...(contradicted > 0 && { contradicted }),
  };
}

/** In their order. */
function mostTelling(truths: readonly RequestTruth[]): RequestTruth[] {
  const rank = (one: RequestTruth): number => (one.truth === 'lost' ? 2 : Number(harmOf(one) !== null));
  const chosen = new Set(truths.toSorted((a, b) => rank(a) - rank(b)).slice(-TRUTHS_MAX));
  return truths.filter((truth) => chosen.has(truth));
}
