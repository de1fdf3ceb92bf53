import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { row, timed } from './measure.ts';
import type { Bench } from './report.ts';

const HOUR = 3_600_000;
const CLASS = { students: 30, seconds: 120 };

/** What each further hour of a run costs: its state grows with all that has happened. */
export const longRuns: Bench = {
  name: 'long-runs',
  text: 'Simulating and recording five etcd nodes with 2.8 requests per second, and serving a class of 30; CPU time',
  async run() {
    simulate(HOUR / 4);
    const one = simulate(HOUR);
    const ten = simulate(10 * HOUR);
    await serveClass(CLASS.seconds);
    const short = await serveClass(CLASS.seconds);
    const long = await serveClass(10 * CLASS.seconds);
    return [
      row('one hour', one / 1000, 's'),
      row('ten hours', ten / 1000, 's'),
      row('ten hours, as a multiple of one', ten / one, '×', 'target 12'),
      row('a class of two minutes', short / 1000, 's'),
      row('one of twenty minutes, as a multiple', long / short, '×', 'target 12'),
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

/** Processor time of free play on etcd with three writes a second, and a partition of 30 s every two minutes. */
async function serveClass(seconds: number): Promise<number> {
  const room = await VirtualClass.open(
    { form: { system: 'etcd', nodes: CLASS.students, seed: 1 } },
    CLASS.students,
  );
  // Work takes time, as the server's CPU budgets assume. Only the waiting is skipped.
  const [skipped, began] = [room.clock.now.bind(room.clock), performance.now()];
  room.clock.now = () => skipped() + performance.now() - began;
  const { simulation } = room.classroom.act.first.cluster.sequencer;
  const [start, before] = [simulation.now, process.cpuUsage()];
  const command = (given: object) => room.teacher.send('everywhere', { ref: newRef(), command: given });
  for (let second = 0; second < seconds; second++) {
    if (second % 120 === 30)
      void command({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
    if (second % 120 === 60) void command({ kind: 'heal', between: null });
    for (let value = 3 * second; value < 3 * (second + 1); value++) {
      const request = { kind: 'write', key: `key ${value % 8}`, value };
      void room.students[value % CLASS.students]?.send('operate', { ref: newRef(), request });
    }
    await room.until(() => simulation.now >= start + 1000 * (second + 1));
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
