import { assert } from '#shared/base/assert.ts';
import type { ServiceTargets, StableInterval } from '#shared/checker/scorecard.ts';
import { NO_NARRATIVE, type Narrative } from '#shared/analysis/narrative/model.ts';
import { narrate } from '#shared/analysis/narrative/narrate.ts';
import { observe } from '#shared/analysis/observation.ts';
import type { Entry } from '#shared/engine/command.ts';
import { engineOf } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { CHAIN_START, decodeLine } from '#shared/recording/codec.ts';
import { readRecording } from '#shared/recording/read.ts';
import { endOf } from '#shared/recording/recording.ts';
import type { Change } from '#shared/recording/what-if.ts';
import type { Journey } from '#shared/analysis/journey/model.ts';
import { followInRound, type RequestChoice } from '#shared/story/list-round.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import { reviewRun, type RunReview } from '#shared/story/review-run.ts';
import { judgeScript, type AnalysisResult, type Script } from '#shared/analysis/analysed-run.ts';
import { LiveRun, type LiveUpdate } from './live-run.ts';
import { compare, playOther, type OtherRun, type SystemRow } from './other-runs.ts';

/** Orders to the worker. */
export type Order =
  | { readonly kind: 'judge'; readonly script: Script; readonly targets: ServiceTargets }
  | {
      readonly kind: 'live';
      readonly update: LiveUpdate;
      readonly inFull: boolean;
      readonly targets: ServiceTargets;
    }
  | {
      readonly kind: 'what-if';
      readonly script: Script;
      readonly change: Change;
      readonly targets: ServiceTargets;
    }
  | { readonly kind: 'compare'; readonly script: Script; readonly targets: ServiceTargets }
  | { readonly kind: 'recollect' | 'review'; readonly text: string }
  | {
      readonly kind: 'follow';
      readonly text: string;
      readonly scope: RoundScope;
      readonly choice: RequestChoice;
    };

export type RecalledRun = {
  /** Virtual milliseconds. */
  readonly until: number;
  readonly entries: readonly Entry[];
  readonly intervals: readonly StableInterval[];
  readonly narrative: Narrative;
};

/** Reports of the worker. Any but `progress` and `row` ends its order. */
export type Report =
  | { readonly kind: 'progress'; readonly share: number }
  | { readonly kind: 'judged'; readonly analysed: AnalysisResult }
  | { readonly kind: 'other'; readonly other: OtherRun }
  | { readonly kind: 'row'; readonly row: SystemRow }
  | { readonly kind: 'compared' }
  | { readonly kind: 'recollected'; readonly recalled: RecalledRun }
  | { readonly kind: 'reviewed'; readonly review: RunReview }
  | { readonly kind: 'followed'; readonly journey: Journey | null }
  | { readonly kind: 'failed'; readonly message: string };

/** The header of the run that an order is about. Throws LineError for a text that is no recording. */
export function headerIn(order: Order): Pick<Header, 'engine'> {
  if (order.kind === 'live') return order.update.header;
  if ('script' in order) return order.script.header;
  const { line } = decodeLine(order.text.slice(0, order.text.indexOf('\n')), CHAIN_START);
  assert(line.line === 'header', 'a recording begins with its header');
  return line;
}

/**
 * Carries out an order, all of it before it returns: for a worker, never for the thread that draws. `live` keeps what is
 * known of a class that goes on from one order to the next.
 */
export function carryOut(order: Order, report: (report: Report) => void, live = new LiveRun()): void {
  try {
    work(order, report, live);
  } catch (error) {
    report({ kind: 'failed', message: error instanceof Error ? error.message : String(error) });
  }
}

function work(order: Order, report: (report: Report) => void, live: LiveRun): void {
  const progress = (share: number): void => report({ kind: 'progress', share });
  switch (order.kind) {
    case 'judge':
      return report({ kind: 'judged', analysed: judgeScript(order.script, order.targets, steps(progress)) });
    case 'live':
      return report({ kind: 'judged', analysed: judgeLive(order, live) });
    case 'what-if': {
      const { script, change, targets } = order;
      return report({ kind: 'other', other: playOther(script, change, targets, steps(progress)) });
    }
    case 'compare': {
      const { systems } = engineOf(order.script.header);
      let done = 0;
      compare(order.script, systems, order.targets, (row) => {
        report({ kind: 'row', row });
        progress(++done / systems.length);
      });
      return report({ kind: 'compared' });
    }
    case 'review':
      return report({ kind: 'reviewed', review: reviewRun({ text: order.text, captions: null }) });
    case 'follow':
      return report({ kind: 'followed', journey: followInRound(order.text, order.scope, order.choice) });
    case 'recollect':
      return report({ kind: 'recollected', recalled: backfill(order.text, steps(progress)) });
  }
}

function judgeLive({ update, inFull, targets }: Order & { kind: 'live' }, live: LiveRun): AnalysisResult {
  live.take(update);
  const { run } = live;
  assert(run !== null, 'a class was told of');
  const judgement = inFull ? live.judgeInFull(run, targets) : live.judgeSoFar(run, targets);
  return { judgement, operations: [...run.operations], intervals: run.intervals, asOf: live.asOf };
}

function backfill(text: string, progress: (share: number) => void): RecalledRun {
  const { recording, damage } = readRecording(text);
  if (recording === null) throw new Error(damage?.message ?? 'there is no recording');
  let narrative = NO_NARRATIVE;
  const until = endOf(recording);
  const { observation } = observe(recording, until, progress, (simulation, situation) => {
    narrative = narrate(narrative, simulation, situation);
  });
  const { entries } = recording;
  return {
    until,
    entries,
    intervals: observation.intervals,
    narrative,
  };
}

/** Progress told in whole percents: a worker that tells more keeps the page busy with listening. */
function steps(onProgress: (share: number) => void): (share: number) => void {
  let last = -1;
  return (share) => {
    const percent = Math.floor(share * 100);
    if (percent === last) return;
    last = percent;
    onProgress(percent / 100);
  };
}
