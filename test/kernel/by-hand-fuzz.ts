import { expect } from 'vitest';
import { damageOf } from '#shared/analysis/find-damage.ts';
import { currentEngine, createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { MERGE_MODES } from '#shared/systems/textbook/box-office/types.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { flatten, unflatten } from '#shared/wire/frame.ts';
import { COMMON_FAULTS, nextFault } from '../support/fuzz-faults.ts';
import { createChance } from '../support/runs.ts';

export const BY_HAND = {
  'box-office': {
    workload: 'seats',
    knobs: (chance) => ({
      prefers: ['consistency', 'availability'][chance(2)],
      waits: ['never', 'for-holds', 'for-answers'][chance(3)],
    }),
    // Some customers arrive together.
    requests: (draw, chance, seed) => {
      const options = { merge: MERGE_MODES[seed % MERGE_MODES.length] };
      const requests = Array.from({ length: chance(4) === 0 ? 3 : 1 }, draw);
      return requests.map((request) => (request.kind === 'reserve' ? { ...request, options } : request));
    },
  },
  'two-phase-commit': {
    workload: 'bank',
    knobs: (chance) => ({ heuristicAfter: 400, coordinator: ['asked', 'first'][chance(2)] }),
  },
  etcd: {
    workload: 'key-value',
    knobs: (chance) => ({ electionMs: 500, preVote: chance(4) === 0, checkQuorum: chance(4) === 0 }),
  },
};

const LENGTH = 12_000;

const copy = (value) => JSON.parse(JSON.stringify(value));

/**
 * Plays a class under random faults, many of them at a node that is deciding. `wild` students choose any
 * option, `obedient` ones the rule's, and `absent` ones none. Also checks the phones' mirrors and a resumed
 * checkpoint.
 */
export function playByHand(system, seed, students, seen = new Set()) {
  const chance = createChance(seed);
  const press = createChance(seed + 1_000_000);
  const { workload, knobs, requests = (draw) => [draw()] } = BY_HAND[system];
  const cluster = { system, workload, seed, nodes: 3 + chance(3), knobs: { byHand: true, ...knobs(chance) } };
  const { header } = compileScript({ ...cluster, steps: [], until: 0 });
  const simulation = createSimulation(header);
  const { world } = simulation;
  const phones = new Map(
    world.nodes.map((node) => [node, currentEngine.mirror(header, world.seat(node, {}))]),
  );
  const frames = new Map(world.nodes.map((node) => [node, []]));
  world.onInput = (node, input) => flatten(input, frames.get(node));
  const entries = [];
  let resumed = null;
  const give = (command) => {
    if (simulation.refuse(command) !== null) return;
    const entry = { seq: simulation.seq + 1, at: simulation.now, command, ref: null };
    entries.push(entry);
    for (const each of [simulation, resumed]) each?.apply(entry);
  };

  while (simulation.now < LENGTH) {
    simulation.advance(simulation.now + 10 + chance(70));
    const anybody = world.nodes[chance(world.nodes.length)];
    if (chance(5) === 0) {
      const draw = () => drawRequest(simulation.plan.workload, chance(0x7fffffff));
      for (const operation of requests(draw, chance, seed))
        give({ kind: 'operate', node: anybody, operation });
    }
    if (chance(25) === 0) give(nextFault(world, COMMON_FAULTS, chance));
    if (chance(30) === 0) give({ kind: 'isolate', node: world.leader ?? anybody });
    if (chance(20) === 0) give({ kind: 'heal', between: null });
    if (chance(4) === 0) give({ kind: chance(2) === 0 ? 'restart' : 'resume', node: anybody });
    for (const node of world.nodes) {
      const queue = world.decisions(node);
      if (queue.length === 0) continue;
      const open = queue[queue.length > 1 ? press(queue.length) : 0];
      expect(open.due).toBeGreaterThan(simulation.now);
      expect(open.options).toContain(open.rule);
      if (students !== 'absent' && press(4) > 0) {
        const option = students === 'wild' ? open.options[press(open.options.length)] : open.rule;
        give({ kind: 'decide', node, decision: open.id, option });
      }
      if (resumed === null && simulation.now > LENGTH / 3)
        resumed = createSimulation(header, copy(simulation.save()));
      const anomaly = [
        { kind: 'crash', node, disk: 'kept' },
        { kind: 'crash', node, disk: 'kept', only: 'server' },
        { kind: 'pause', node },
        { kind: 'skew', node, offset: chance(9000) - 4500, drift: chance(600_000) - 300_000 },
      ][chance(60)];
      if (anomaly === undefined) continue;
      seen.add(`${anomaly.kind} while deciding`);
      give(anomaly);
    }
  }

  for (const move of world.moves) if (move.by === 'hand') seen.add(`${move.kind} ${move.option}`);
  for (const [node, phone] of phones) {
    for (const input of unflatten(copy(frames.get(node)))) phone.take(input);
    expect(phone.digest(), `the phone at ${node}, seed ${seed}`).toBe(world.nodeDigest(node));
  }
  if (resumed !== null) {
    resumed.advance(simulation.now);
    expect(resumed.digest(), `the resumed run, seed ${seed}`).toBe(simulation.digest());
    seen.add('resumed');
  }
  // A storm of messages would stall a classroom as surely as an exception.
  expect(world.counts.events, `events, seed ${seed}`).toBeLessThan(20_000);
  return { simulation, entries, damage: damageOf(simulation) };
}
