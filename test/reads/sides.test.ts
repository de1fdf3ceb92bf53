import { expect, test } from 'vitest';
import { accountOf } from '#shared/analysis/network/account.ts';
import { nextBid, readRequest } from '#shared/boards/reads/auction.ts';
import { readsSidesOf } from '#shared/boards/reads/sides.ts';
import type { Command } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { CUT } from '../support/guided-run.ts';

test('each side has its own price, and counts its reads of each kind from the start of the stage', () => {
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const script = { seed: 3, system: 'etcd', workload: 'key-value', nodes: 5, groups, steps: [], until: 0 };
  const simulation = createSimulation(compileScript(script).header);
  function give(command: Command, thenMs: number): void {
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
    simulation.advance(simulation.now + thenMs);
  }
  const bid = () => give({ kind: 'operate', ...nextBid(simulation.world) }, 3000);
  function readEverywhere(): void {
    for (const node of ['n1', 'n3'])
      for (const choice of ['own', 'majority'] as const)
        give({ kind: 'operate', node, operation: readRequest(choice) }, 500);
  }
  const sidesSince = (since: number) => readsSidesOf(simulation.world, accountOf(simulation), since);
  simulation.advance(5000);
  bid();
  readEverywhere();
  const cutAt = simulation.now;
  give(CUT, 8000);
  bid();
  bid();
  readEverywhere();
  expect(sidesSince(cutAt)[0].reads.majority).toMatchObject({ waiting: 1, unanswered: 0, medianMs: null });

  simulation.advance(simulation.now + 12_000);
  const only = (kind: string) => ({
    answers: 0,
    oldPrices: 0,
    refused: 0,
    unanswered: 0,
    waiting: 0,
    [kind]: 1,
  });
  expect(sidesSince(cutAt)).toMatchObject([
    {
      price: 20,
      bidsBehind: 2,
      lacksMajority: true,
      reads: { own: only('oldPrices'), majority: only('unanswered') },
    },
    {
      price: 30,
      bidsBehind: 0,
      lacksMajority: false,
      reads: { own: only('answers'), majority: only('answers') },
    },
  ]);
  expect(sidesSince(0)[0].reads.own).toMatchObject({ answers: 1, oldPrices: 1 });
});
