// Entry point of the consistency checker. Start at `check`. The rest of the folder:
// - Input: read-history.ts and formats/ parse files; prepare.ts and parts.ts build a `History` (history.ts).
//   check-file.ts takes a file from its text to a verdict.
// - Linearizability: linearizable.ts tries the polynomial algorithms (register-blocks.ts, text-blocks.ts,
//   transaction-order.ts), then hint.ts, then search.ts over the sequential models in models/. live.ts checks
//   incrementally.
// - Weaker models: weak/, starting at weak/judge.ts.
// - Explanations: witness.ts shrinks a violation, describe-witness.ts words it, anomalies.ts names it.
// - Availability and latency: served.ts and scorecard.ts.

import { assert } from '#shared/base/assert.ts';
import { isProof } from './certificate.ts';
import { byCall, byKey, type History, type HistoryLine } from './history.ts';
import { impliedBy, linearizability } from './implied.ts';
import { DEFAULT_BOUND, timeOf, type PartJudgement, type Judgement, type CheckOptions } from './judgement.ts';
import type { HistoryPart } from './parts.ts';
import { pastTense, type Cut } from './phrases.ts';
import { describeWitness } from './describe-witness.ts';
import type { WeakModel } from './weak/contradiction.ts';
import { judgeWeaker, undecidedAcrossKeys } from './weak/judge.ts';
import type { Consistency } from './consistencies.ts';
import { explain, upTo } from './witness.ts';

/** Checks a history of one data type against a consistency model. */
export function check(history: History, consistency: Consistency, options: CheckOptions = {}): Judgement {
  const size = { operations: history.size, keys: byKey(history.operations).size };
  const relevant = consistency === 'eventual' ? withoutEarlyReads(history, options.cuts ?? []) : history;
  if (relevant.operations.length === 0)
    return { verdict: 'vacuous', reason: 'there are no operations', ...size };
  const judgement =
    consistency === 'linearizable'
      ? judgeLinearizable(relevant, options)
      : judgeWeaker(relevant, consistency, options);
  return { ...judgement, ...size };
}

/**
 * Checks a history that was split by data type (parts.ts). The earliest of the parts' violations wins, then `unknown`.
 */
export function checkParts(
  parts: readonly HistoryPart[],
  consistency: Consistency,
  options: CheckOptions = {},
): Judgement {
  const judged = parts.map((part) => checkPart(part, consistency, options));
  const acrossParts =
    consistency === 'linearizable' ? null : checkAcrossParts(parts, judged, consistency, options);
  const violations = [...judged, ...(acrossParts === null ? [] : [acrossParts])].filter(
    ({ verdict }) => verdict === 'violated',
  );
  const worst =
    violations.sort((a, b) => timeOf(a) - timeOf(b))[0] ??
    judged.find(({ verdict }) => verdict === 'unknown') ??
    acrossParts ??
    judged.find(({ verdict }) => verdict === 'ok') ??
    judged[0] ??
    NOTHING_TO_CHECK;
  const operations = judged.reduce((sum, each) => sum + each.operations, 0);
  const keys = judged.reduce((sum, each) => sum + each.keys, 0);
  const inferences = new Set(worst.witness?.flatMap(({ line }) => line.inferredFrom ?? []));
  const reason = [worst.reason, ...[...inferences].map((each) => STRICTER_THAN_MAELSTROM[each])].join('; ');
  return { ...worst, reason, operations, keys };
}

/** Added to the reason when the witness includes a reply that Maelstrom's own checker ignores. */
const STRICTER_THAN_MAELSTROM: Readonly<Record<NonNullable<HistoryLine['inferredFrom']>, string>> = {
  'key-does-not-exist':
    'key-does-not-exist says that the key was absent, whereas Maelstrom ignores failed operations and may pass this history',
  'precondition-failed':
    'precondition-failed says that the key held another value, whereas Maelstrom ignores failed operations and may pass this history',
  nil: 'a read of nil says that the key was absent, whereas Maelstrom and Knossos accept nil for any value and may pass this history',
};

/**
 * Sequential and causal consistency do not compose, so the parts must also be checked together. Returns null
 * if no such check is needed or it passes.
 */
function checkAcrossParts(
  parts: readonly HistoryPart[],
  judged: readonly PartJudgement[],
  model: WeakModel,
  options: CheckOptions,
): PartJudgement | null {
  const acrossParts = undecidedAcrossKeys(judged, model);
  if (acrossParts === null || parts.some(({ plural }) => plural.length > 0)) return acrossParts;
  const implied = impliedBy(
    parts.map(({ history }) => history),
    model,
    options,
  );
  return implied?.verdict === 'ok' ? null : (implied ?? acrossParts);
}

/**
 * Checks one part. A read of several concurrent values (`plural`) violates linearizability and sequential consistency.
 */
function checkPart(
  { history, plural }: HistoryPart,
  consistency: Consistency,
  options: CheckOptions,
): Judgement {
  const judgement = (options.findsEarliest === true ? checkEarliest : check)(history, consistency, options);
  const [read] = plural;
  if (read === undefined || !(consistency === 'linearizable' || consistency === 'sequential'))
    return judgement;
  if (judgement.verdict === 'violated' && timeOf(judgement) <= read.ret) return judgement;
  return {
    ...judgement,
    verdict: 'violated',
    reason: 'a read returned several values',
    witness: [read],
    brokenAt: read.ret,
    story: `${pastTense(read)}: several values were returned, but a single copy can hold only one.`,
  };
}

/** A limit for `checkEarliest`. A round rules out half of the keys on average, so 1,000 keys need about ten. */
const EARLIER_ROUNDS_MAX = 40;

/** `check` stops at the first violation that it finds, so this rechecks the history before that violation. */
function checkEarliest(history: History, consistency: Consistency, options: CheckOptions): Judgement {
  const whole = check(history, consistency, options);
  // Eventual consistency depends only on the end of the history.
  if (whole.verdict !== 'violated' || consistency === 'eventual') return whole;
  let earliest = whole;
  for (let round = 0; round < EARLIER_ROUNDS_MAX; round++) {
    const brokenAt = timeOf(earliest);
    const before = history.operations.reduce(
      (time, { ret }) => (ret < brokenAt ? Math.max(time, ret) : time),
      -Infinity,
    );
    const earlier = check({ ...history, operations: upTo(history.operations, before) }, consistency, options);
    if (earlier.verdict !== 'violated' || timeOf(earlier) >= brokenAt) break;
    earliest = earlier;
  }
  return { ...earliest, operations: whole.operations, keys: whole.keys };
}

/** Drops the reads that began before the last partition had been healed for `DEFAULT_BOUND`: converging takes time. */
function withoutEarlyReads(history: History, cuts: readonly Cut[]): History {
  const settled = cuts.reduce((time, { until }) => Math.max(time, (until ?? Infinity) + DEFAULT_BOUND), 0);
  if (settled === 0) return history;
  const operations = history.operations.filter(({ kind, call }) => kind !== 'read' || call > settled);
  return { ...history, operations };
}

function judgeLinearizable(history: History, { steps, cuts }: CheckOptions): PartJudgement {
  const finding = linearizability(history, steps);
  if (finding.verdict !== 'violated') return finding;
  const { certificate, part } = finding.violation;
  assert(certificate === null || isProof(certificate, part), 'a certificate proves what it is given for');
  const { operations, context, brokenAt, isMinimal } = explain(finding.violation);
  const witness = byCall([...operations, ...context]);
  const { verdict, reason } = finding;
  return {
    verdict,
    reason,
    witness,
    brokenAt,
    isMinimal,
    story: describeWitness(history.model, witness, cuts),
  };
}

const NOTHING_TO_CHECK: PartJudgement = {
  verdict: 'vacuous',
  reason: 'none of the operations can be checked',
};
