import { endOf, type Recording } from '#shared/recording/recording.ts';
import type { AnalysisResult, Script } from '#shared/analysis/analysed-run.ts';
import type { RunReview } from '#shared/story/review-run.ts';
import type { Journey } from '#shared/analysis/journey/model.ts';
import { openWorker } from './analysis.svelte.ts';
import type { Order, Report } from './orders.ts';
import { promisedIn } from '#shared/analysis/targets.ts';

/** Replays a recording for its story, in a worker. Null if that fails. */
export async function reviewRecording(text: string): Promise<RunReview | null> {
  const report = await runInWorker({ kind: 'review', text });
  return report.kind === 'reviewed' ? report.review : null;
}

/** Judges a whole recording in a worker. Null if it cannot be replayed. */
export async function judgeRecording(
  recording: Recording,
): Promise<{ script: Script; analysed: AnalysisResult } | null> {
  const { header, entries } = recording;
  const script = { header, entries, until: endOf(recording) };
  const report = await runInWorker({ kind: 'judge', script, targets: promisedIn(entries) });
  return report.kind === 'judged' ? { script, analysed: report.analysed } : null;
}

/** Follows a request in a worker. Null if the round has no such request. */
export async function followRequest(
  order: Omit<Order & { kind: 'follow' }, 'kind'>,
  signal: AbortSignal,
): Promise<Journey | null | 'failed'> {
  const report = await runInWorker({ kind: 'follow', ...order }, signal);
  return report.kind === 'followed' ? report.journey : 'failed';
}

/** Never resolves once it is aborted. */
function runInWorker(order: Order, signal?: AbortSignal): Promise<Report> {
  return new Promise((resolve) => {
    const bench = openWorker();
    signal?.addEventListener('abort', () => bench.end());
    bench.onreport = (report) => {
      if (report.kind === 'progress') return;
      bench.end();
      resolve(report);
    };
    bench.post(order);
  });
}
