import { runScript } from '../../shared/simulate/run.ts';
import { parseScript } from '../../shared/simulate/script.ts';
import { row, timed } from './measure.ts';
import type { Bench } from './report.ts';

const HOUR = 3_600_000;

/** What each further hour of a run costs: its state grows with all that has happened. */
export const longRuns: Bench = {
  name: 'long-runs',
  text: 'Simulating and recording five etcd nodes with 2.8 requests per second; CPU time',
  run: () => {
    simulate(HOUR / 4);
    const one = simulate(HOUR);
    const ten = simulate(10 * HOUR);
    return [
      row('one hour', one / 1000, 's'),
      row('ten hours', ten / 1000, 's'),
      row('ten hours, as a multiple of one', ten / one, '×', 'target 12'),
    ];
  },
};

/** Processor time of a run of `until` virtual milliseconds. */
function simulate(until: number): number {
  const script = parseScript(
    JSON.stringify({
      system: 'etcd',
      nodes: 5,
      seed: 1,
      until,
      workload: 'key-value',
      load: { every: 361 },
      steps: [],
    }),
  );
  return timed(() => runScript(script, () => undefined)).processor;
}
