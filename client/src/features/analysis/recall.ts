import { chaptersOf, type Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
import { openWorker } from './analysis.svelte.ts';

/** The chapters of a recording, replayed in a worker. None if it cannot be replayed. */
export function recallChapters(text: string): Promise<Chapter[]> {
  return new Promise((resolve) => {
    const bench = openWorker();
    bench.onreport = (report) => {
      if (report.kind === 'progress') return;
      bench.end();
      resolve(report.kind === 'recollected' ? chaptersOf(report.recalled.narrative.lines) : []);
    };
    bench.post({ kind: 'recollect', text });
  });
}
