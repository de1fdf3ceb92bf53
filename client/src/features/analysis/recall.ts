import { chaptersOf, type Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
import { endOf, type Recording } from '../../../../shared/recording/recording.ts';
import type { AnalysisResult, Script } from '../../../../shared/analysis/analysed-run.ts';
import { openWorker } from './analysis.svelte.ts';
import type { Order, Report } from './orders.ts';
import { promisedIn } from '../../../../shared/analysis/targets.ts';

/** The chapters of a recording, replayed in a worker. None if it cannot be replayed. */
export async function recallChapters(text: string): Promise<Chapter[]> {
  const report = await runInWorker({ kind: 'recollect', text });
  return report.kind === 'recollected' ? chaptersOf(report.recalled.narrative.lines) : [];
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

function runInWorker(order: Order): Promise<Report> {
  return new Promise((resolve) => {
    const bench = openWorker();
    bench.onreport = (report) => {
      if (report.kind === 'progress') return;
      bench.end();
      resolve(report);
    };
    bench.post(order);
  });
}
