import { createSimulation, engineOf } from '../../shared/engine/engines.ts';
import '../../shared/engine/engine.ts';
import { Simulation } from '../../shared/engine/simulation.ts';
import { ENGINE_NUMBER } from '../../shared/engine/number.ts';
import { Checkpointer } from '../../shared/recording/recording.ts';
import { patch } from '../../shared/base/delta.ts';
import { cellKey } from '../../shared/canvas/picture.ts';
import { resultOf } from '../../shared/canvas/results.ts';
import { assess } from '../../shared/analysis/situation.ts';
import { createChance } from '../support/runs.ts';
const parts = (d: any, n: number): string =>
  Object.entries(d.change ?? {})
    .filter(([, v]) => JSON.stringify(v).length > 2e5)
    .slice(0, 6)
    .map(
      ([k, v]: any) =>
        `${k}:${(JSON.stringify(v).length / 1000) | 0}` + (n < 1 ? `(${parts(v, n + 1)})` : ''),
    )
    .join(' ');
const N = Number(process.env.N ?? 1000);
const cpu = () => {
  const u = process.cpuUsage();
  return (u.user + u.system) / 1000;
};
const heap = () => {
  (globalThis as any).gc?.();
  return process.memoryUsage().heapUsed / 1e6;
};
for (const system of (process.env.S ?? 'etcd,last-write-wins,vector-clock').split(',')) {
  const nodes = Array.from({ length: N }, (_, i) => `n${i + 1}`);
  const nA = Math.round((N - 5) * 0.4);
  const A = ['n1', 'n2', ...nodes.slice(5, 5 + nA)],
    B = nodes.filter((n) => !A.includes(n));
  const header: any = {
    format: 'quorum-call',
    version: 3,
    engine: ENGINE_NUMBER,
    id: 'x',
    opened: null,
    system,
    knobs: { hubs: 5 },
    workload: 'canvas',
    seed: 1,
    nodes,
    groups: { A, B },
    network: { delay: 10, jitter: 5 },
  };
  const h0 = heap();
  let sim!: Simulation;
  const time = <T>(name: string, f: () => T): T => {
    const [c, t, m, e] = [cpu(), sim?.now ?? 0, sim?.world.counts.sent ?? 0, sim?.world.counts.events ?? 0];
    const r = f();
    const s = (sim.now - t) / 1000;
    console.log(
      system,
      name,
      s
        ? `${((cpu() - c) / s).toFixed(0)} ms/s, ${Math.round((sim.world.counts.sent - m) / s)} msg/s, ${Math.round((sim.world.counts.events - e) / s)} ev/s`
        : `${(cpu() - c).toFixed(0)} ms`,
    );
    return r;
  };
  time('create', () => (sim = new Simulation(header)));
  const go = (command: any, at = sim.now) => sim.apply({ seq: sim.seq + 1, at, command, ref: null });
  const chance = createChance(1);
  const picture = { number: 1, size: 48 };
  let bytes = 0;
  const paint = (n: number, ms: number) => {
    const t = sim.now;
    for (let i = 0; i < n; i++) {
      const k = 5 + chance(N - 5);
      go(
        {
          kind: 'operate',
          node: nodes[k],
          operation: {
            kind: 'reserve',
            key: cellKey(picture, chance(2304)),
            value: `${k < 5 + nA ? 'A' : 'B'} p${k}`,
          },
        },
        t + Math.floor((i * ms) / n),
      );
    }
    sim.advance(t + ms);
  };
  time('idle', () => sim.advance(5000));
  time('cut', () => go({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false }));
  time('settle', () => sim.advance(8000));
  const cp = new Checkpointer(null);
  const deltas: any[] = [];
  const checkpoint = () => {
    const c = time('checkpoint', () => cp.take(sim));
    deltas.push(JSON.stringify(c.delta));
    console.log('   kB', deltas.at(-1).length / 1000, parts(c.delta, 0));
  };
  time('paint1', () => paint(1000, 10000));
  checkpoint();
  time('paint2', () => paint(1000, 10000));
  time('assess', () => assess(sim));
  console.log('   stalled', sim.world.state.streams.stalled.length);
  time('heal', () => go({ kind: 'heal', between: null }));
  time('after heal', () => sim.advance(sim.now + 2000));
  time('later', () => sim.advance(sim.now + 8000));
  time('save', () => sim.save());
  time('digest', () => sim.digest());
  checkpoint();
  time('resultOf', () => resultOf(sim, picture));
  let state: any = new Simulation(header).save();
  time('patch', () => {
    for (const d of deltas) state = patch(state, JSON.parse(d));
  });
  time('digest patched', () => engineOf(header).digest(state));
  const loaded = time('load', () => new Simulation(header, state));
  console.log('   same', loaded.digest() === sim.digest());
  time('assess loaded', () => assess(loaded));
  time('crash hub', () => go({ kind: 'crash', node: 'n3', disk: 'kept' }));
  time('paint3', () => paint(500, 5000));
  console.log(
    '   heap MB',
    (heap() - h0).toFixed(0),
    'seat kB',
    JSON.stringify(sim.world.seat('n999', {})).length / 1000,
    loaded.now,
  );
}
