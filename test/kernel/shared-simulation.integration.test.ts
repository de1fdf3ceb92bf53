import { describe, expect, test } from 'vitest';
import { createSimulation } from '#shared/engine/engines.ts';
import { Segment } from '#shared/engine/sharing/segment.ts';
import { SharedSimulation } from '#shared/engine/sharing/shared-simulation.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { isByHand } from '#shared/teaching/planning/scripts.ts';
import { headerFor } from '../support/recordings.ts';
import { createChance } from '../support/runs.ts';
import { sweepEvery } from '../support/sweep.ts';

/** A simulation with a log of its inputs, each serialised when it arrives. */
function observed(simulation) {
  const inputs: string[] = [];
  simulation.world.onInput = (node, input) => inputs.push(JSON.stringify([node, input]));
  const give = (command, ref = null) =>
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref });
  return { simulation, inputs, give };
}

/** A cluster that shares a run, and its twin that does not. Commands with a request ID are not in the script. */
function twins(header, first) {
  const shared = observed(new SharedSimulation(header, first, ({ ref }) => ref === null));
  const own = observed(createSimulation(header));
  return {
    shared: shared.simulation,
    own: own.simulation,
    advance: (until) => [shared, own].forEach(({ simulation }) => simulation.advance(until)),
    give: (command, ref = null) => [shared, own].forEach(({ give }) => give(command, ref)),
    expectEqual() {
      expect(shared.simulation.digest()).toBe(own.simulation.digest());
      expect(shared.inputs.join('\n') === own.inputs.join('\n'), 'the nodes got the same inputs').toBe(true);
    },
  };
}

const scripted = LESSONS.filter((lesson) => !isByHand(lesson.script));

test.each(sweepEvery(6, scripted))(
  'in $id, a cluster that leads and one that follows both run as they would alone',
  ({ script }) => {
    const { header, entries } = compileScript(script);
    const first = Segment.first(header);
    for (const seed of [1, 2]) {
      const chance = createChance(seed);
      const { shared, own, advance, give, expectEqual } = twins(header, first);
      for (const { at, command } of [...entries, { at: script.until, command: { kind: 'end' } }]) {
        advance(own.now + chance(at - own.now + 1));
        give({ kind: 'horizon', until: at + seed });
        if (chance(4) === 0) expectEqual();
        advance(at);
        expect(shared.refuse(command)).toBe(null);
        give(command);
        if (chance(4) === 0) expectEqual();
      }
      expectEqual();
    }
  },
);

describe('a cluster that shares a run', () => {
  const header = headerFor('etcd', 3, 5);
  const write = (value) => ({ kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'x', value } });

  function behindLeader() {
    const first = Segment.first(header);
    const [leader, follower] = [twins(header, first), twins(header, first)];
    leader.advance(3000);
    leader.give(write('script'));
    leader.advance(6000);
    follower.advance(3000);
    return { leader, follower };
  }

  test('needs no copy where it waits, and knows its open requests in between', () => {
    const { follower } = behindLeader();
    const { shared, advance, give } = follower;
    const states = [shared.isBetweenStops];
    give(write('script'));
    const open = [3001, 4000, 6000].map((at) => {
      advance(at);
      states.push(shared.isBetweenStops);
      return shared.openRequestsAt('n1');
    });
    expect(states).toEqual([false, true, true, false]);
    expect(open).toEqual([1, 0, 0]);
  });

  test.each([
    ['takes a branch for another step of the script', null, true],
    ['leaves at a request that is not in the script', 'student-1', false],
  ])('%s, and disturbs nobody else', (_, ref, isShared) => {
    const { leader, follower } = behindLeader();
    follower.give(write('other'), ref);
    for (const cluster of [follower, leader]) {
      cluster.advance(8000);
      cluster.expectEqual();
    }
    expect([follower.shared.isShared, leader.shared.isShared]).toEqual([isShared, true]);
  });

  test('leaves when somebody observes its messages', () => {
    const { follower } = behindLeader();
    const [seen, expected] = [follower.shared, follower.own].map((simulation) => {
      const events = [];
      simulation.world.observe = (event) => events.push(event);
      return events;
    });
    follower.advance(4000);
    expect(seen.length).toBeGreaterThan(0);
    expect(seen).toEqual(expected);
    follower.expectEqual();
  });

  test('goes on alone once the run has too many commands or inputs to keep', () => {
    const [busy, long] = [twins(header, Segment.first(header)), twins(header, Segment.first(header))];
    for (let i = 0; i < 210; i++) busy.give({ kind: 'heal', between: null });
    while (long.own.world.counts.events < 110_000) long.advance(long.own.now + 60_000);
    for (const cluster of [busy, long]) {
      expect(cluster.shared.isShared).toBe(false);
      cluster.expectEqual();
    }
  });
});
