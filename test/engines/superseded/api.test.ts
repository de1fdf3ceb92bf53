import { beforeAll, describe, expect, test } from 'vitest';
import { LiveSimulation } from '#client/src/live/live-simulation.ts';
import { carryOut, type Order, type Report } from '#client/src/features/analysis/orders.ts';
import { loadEngine } from '#server/platform/load-engine.ts';
import { assess } from '#shared/analysis/situation.ts';
import { engineOf, createSimulation } from '#shared/engine/engines.ts';
import { HeaderError } from '#shared/engine/header.ts';
import { RELEASED } from '#shared/engine/released.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { NO_CHANGE, whatIf } from '#shared/recording/what-if.ts';
import { outcomeOf } from '#shared/simulate/outcome.ts';
import { packSimulation } from '#shared/wire/whole.ts';
import { golden, GOLDEN } from '../../support/golden.ts';

describe.each(RELEASED)('today’s code plays, shows and judges runs of engine %i', (number) => {
  const file = GOLDEN.find((name) => name.startsWith(`etcd-${number}`)) ?? '';
  const recording = golden(file);
  const end = endOf(recording);
  const script = { header: recording.header, entries: recording.entries, until: end };
  const targets = { availability: null, window: null };
  beforeAll(() => loadEngine({ engine: number }));

  const reports = (order: Order): Report[] => {
    const said: Report[] = [];
    carryOut(order, (report) => said.push(report));
    return said.filter(({ kind }) => kind !== 'progress');
  };

  test('the situation and the outcome', () => {
    const { simulation } = new Replay(recording);
    expect(assess(simulation).sides).toHaveLength(1);
    const outcome = outcomeOf(new Replay(recording).play(end));
    expect(outcome.operations.length).toBeGreaterThan(5);
    expect(Object.keys(outcome.nodes)).toEqual(recording.header.nodes);
  });

  test('what-if: without a change the same run; from the middle on, with another system, the same people', () => {
    const same = whatIf(recording, end, NO_CHANGE);
    expect(same.difference).toBeNull();
    expect(same.simulation.digest()).toBe(new Replay(recording).play(end).digest());
    const other = whatIf(recording, end, { ...NO_CHANGE, from: end / 2, system: 'dynamo', knobs: {} });
    expect(other.simulation.plan.system.id).toBe('dynamo');
    expect(other.handedOver).not.toBeNull();
  });

  test('the judge, and the table of all systems, which are those of the engine', () => {
    const [judged] = reports({ kind: 'judge', script, targets });
    expect(judged).toMatchObject({ kind: 'judged' });
    const short = { ...script, until: 3000, entries: [] };
    const rows = reports({ kind: 'compare', script: short, targets });
    const { systems } = engineOf(recording.header);
    expect(rows.flatMap((report) => (report.kind === 'row' ? report.row.id : []))).toEqual(
      systems.map(({ id }) => id),
    );
  });

  test('a console that comes late, and a student’s node', () => {
    const { simulation } = new Replay(recording);
    const heard: Record<string, number> = {};
    const half = Math.floor(end / 2);
    const replay = new Replay(recording);
    replay.play(half);
    const state = packSimulation(replay.simulation);
    const live = new LiveSimulation({ run: 'x', header: recording.header, state, entries: [], now: half });
    expect(live.simulation.digest()).toBe(replay.simulation.digest());
    const node = engineOf(recording.header).mirror(
      recording.header,
      replay.simulation.world.seat('n1', heard),
    );
    replay.simulation.world.onInput = (id, input) => {
      if (id === 'n1') node.take(input);
    };
    replay.play(end);
    expect(node.digest()).toBe(replay.simulation.world.nodeDigest('n1'));
    expect(node.view).toEqual(replay.simulation.world.view('n1'));
    expect(simulation.now).toBe(0);
  });

  test('its errors are today’s', () => {
    expect(() => createSimulation({ ...recording.header, system: 'none' })).toThrow(HeaderError);
    expect(() => createSimulation({ ...recording.header, engine: 999 })).toThrow(
      'this version has no engine 999',
    );
  });
});
