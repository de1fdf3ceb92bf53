import { expect, test } from 'vitest';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { idsWith } from '#shared/analysis/fates/model.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { COMMON_FAULTS, nextFault, repairs } from '../support/fuzz-faults.ts';
import { createChance } from '../support/runs.ts';
import { sweepEvery, sweepSeeds } from '../support/sweep.ts';

const WORKLOADS = ['key-value', 'cart', 'seats', 'feed', 'stock', 'bank', 'lock'];
/** With their default settings, these put all writes of a key in one order and never go back. */
const ONE_COPY = ['etcd', 'zookeeper', 'mongodb', 'hbase', 'dynamodb', 'single-copy', 'two-phase-commit'];

/** Sends the workload's requests with few different values, and calls `look` after every step. */
function play({ system, workload, seed, hasFaults }, look) {
  const simulation = createSimulation(
    compileScript({ system, workload, seed, nodes: 5, until: 1, steps: [] }).header,
  );
  const chance = createChance(seed);
  const pick = (items) => items[chance(items.length)];
  const give = (command) => {
    if (simulation.refuse(command) === null)
      simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  };
  const wait = (ms) => {
    simulation.advance(simulation.now + ms);
    look(simulation);
  };
  wait(15_000);
  for (let step = 0; step < (hasFaults ? 60 : 15); step++) {
    const { kind, keys, values } = pick(simulation.plan.workload.offers);
    const [key, to] = chance(4) === 0 ? keys.slice(0, 2).reverse() : keys;
    const operation = {
      kind,
      key,
      ...(values.length > 0 && { value: pick(values.slice(0, 3)) }),
      ...(kind === 'transfer' && { to }),
    };
    const node = hasFaults ? pick(simulation.world.nodes) : 'n2';
    give(
      hasFaults && chance(3) === 0
        ? nextFault(simulation.world, COMMON_FAULTS, chance)
        : { kind: 'operate', node, operation },
    );
    wait(hasFaults ? chance(pick([40, 400, 4000])) : 1000);
  }
  for (const command of repairs(simulation.world)) give(command);
  for (let i = 0; i < 4; i++) wait(hasFaults ? 5000 : 500);
  return simulation;
}

test.each(ONE_COPY)('%s never loses a write, at any moment under any fault', (system) => {
  for (const seed of sweepSeeds(70, 3)) {
    const workload = WORKLOADS[(seed + ONE_COPY.indexOf(system)) % WORKLOADS.length];
    play({ system, workload, seed, hasFaults: true }, (simulation) => {
      expect(idsWith(fatesOf(simulation), 'lost'), `${workload}, seed ${seed}, at ${simulation.now}`).toEqual(
        [],
      );
    });
  }
});

test.each(SYSTEMS.map(({ id }, row) => [id, row] as const))(
  '%s accounts for all of one client’s writes on a healthy network',
  (system, row) => {
    for (const workload of sweepEvery(3, WORKLOADS, row)) {
      const simulation = play({ system, workload, seed: 1, hasFaults: false }, () => undefined);
      const fates = fatesOf(simulation);
      const doubtful = simulation.world.operations.filter(
        ({ id, class: outcome }) =>
          outcome === 'ok' && ['lost', 'unknown', 'conflicting'].includes(fates.get(id)?.fate),
      );
      expect(
        doubtful.map(({ id }) => [id, fates.get(id).fate]),
        workload,
      ).toEqual([]);
    }
  },
);

test.each(['last-write-wins', 'vector-clock', 'dynamo', 'cassandra', 'primary-replica'])(
  'on %s, fates do not depend on when anybody looked, and only confirmed writes are lost',
  (system) => {
    for (const seed of sweepSeeds(70, 3)) {
      const simulation = play(
        { system, workload: WORKLOADS[seed % WORKLOADS.length], seed, hasFaults: true },
        fatesOf,
      );
      const fates = fatesOf(simulation);
      expect(fatesOf(createSimulation(simulation.header, simulation.save())), `seed ${seed}`).toEqual(fates);
      const lost = simulation.world.operations.filter(({ id }) => fates.get(id)?.fate === 'lost');
      expect(lost.filter((write) => write.class !== 'ok')).toEqual([]);
    }
  },
);
