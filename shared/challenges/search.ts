import { diagnose } from './diagnose.ts';
import { judge } from './judge.ts';
import { proveImpossible } from './proof.ts';
import { randomSchedule } from './random-schedule.ts';
import type { Failure, Progress, Report, TestRequest } from './report.ts';
import { RULES, type Rules } from './rules.ts';
import { Run } from './run.ts';
import type { Sandbox } from './sandbox.ts';
import type { Schedule } from './schedule.ts';
import { shrink } from './shrink.ts';

/** How far a search goes. Work is counted, not timed, so every machine reaches the same verdict. */
export type Effort = {
  readonly runs: number;
  /** A program with many messages gets fewer runs: the search ends when it has cost this much. */
  readonly work: number;
  /** The fewest runs for a pass. They may cost `OVERDRAFT` times the usual work; beyond that the test is undecided. */
  readonly runsMin: number;
};

export const FULL_EFFORT: Effort = { runs: 300, work: 250_000, runsMin: 10 };
const OVERDRAFT = 6;

type Found = { readonly run: Run; readonly failure: Failure };

/** Tests the sandbox's program against a challenge. The same request always gives the same report. */
export function testProgram(
  sandbox: Sandbox,
  { challenge, first, only }: Omit<TestRequest, 'source'>,
  onProgress: (progress: Progress) => void,
  effort = FULL_EFFORT,
): Report {
  const rules = RULES[challenge];
  if (only !== undefined) return { challenge, ...playOnce(rules, sandbox, only) };
  if (rules.test === 'proof') return { challenge, ...proveImpossible(rules, sandbox) };
  let [runs, work] = [0, 0];
  const attempt = (schedule: Schedule): Report | null => {
    const run = new Run(sandbox, rules.service, schedule);
    const failure = judge(rules, run);
    runs++;
    work += run.work;
    const share = Math.min(
      1,
      Math.max(runs / effort.runs, Math.min(work / effort.work, runs / effort.runsMin)),
    );
    onProgress({ phase: failure === null ? 'searching' : 'shrinking', runs, share });
    return failure === null
      ? null
      : { challenge, runs, ...explain(rules, sandbox, { run, failure }, effort) };
  };

  const repeated = first === undefined ? null : attempt(first);
  if (repeated !== null) return repeated;
  // The earlier schedule does not count, so that it cannot shorten the search.
  [runs, work] = [0, 0];
  while (runs < effort.runs && work < effort.work * (runs < effort.runsMin ? OVERDRAFT : 1)) {
    const report = attempt(randomSchedule(rules, runs));
    if (report !== null) return report;
  }
  const nothingFound = { challenge, runs, line: null, examples: [] };
  if (runs >= effort.runsMin) {
    return {
      ...nothingFound,
      verdict: 'passes',
      summary: `No failure found in ${runs} runs, which is not a proof of correctness.`,
    };
  }
  const summary = `The program sends or computes so much that only ${runs} of the ${effort.runsMin} required runs finished; use longer intervals or smaller messages.`;
  return { ...nothingFound, verdict: 'undecided', summary };
}

function playOnce(rules: Rules, sandbox: Sandbox, schedule: Schedule): Omit<Report, 'challenge'> {
  const run = new Run(sandbox, rules.service, schedule);
  const found = judge(rules, run);
  // In class, any other failure is shown only as a point on the wall.
  const failure = found?.verdict === 'crashed' ? diagnose(sandbox, rules, schedule, found) : found;
  return {
    verdict: failure?.verdict ?? 'passes',
    summary: failure?.summary ?? 'No failure found in this run.',
    line: failure?.line ?? null,
    runs: 1,
    examples: [{ schedule, failure, recording: run.finishRecording() }],
  };
}

/** Shrinks a failing run while the same kind of failure remains, and reports the result. */
function explain(
  rules: Rules,
  sandbox: Sandbox,
  found: Found,
  effort: Effort,
): Omit<Report, 'challenge' | 'runs'> {
  let best = found;
  let work = 0;
  shrink(found.run.playedSchedule, (candidate) => {
    if (!sandbox.isUsable || work >= effort.work) return false;
    const run = new Run(sandbox, rules.service, candidate);
    const failure = judge(rules, run);
    work += run.work;
    if (failure?.verdict !== found.failure.verdict || failure.line !== found.failure.line) return false;
    best = { run, failure };
    return true;
  });
  const { run } = best;
  const failure = diagnose(sandbox, rules, run.schedule, best.failure);
  const { verdict, summary, line } = failure;
  return {
    verdict,
    summary,
    line,
    examples: [{ schedule: run.playedSchedule, failure, recording: run.finishRecording() }],
  };
}
