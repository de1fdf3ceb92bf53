import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { groupStatesOf } from '#client/src/diagrams/cluster/group-state.ts';
import Mechanism from '#client/src/diagrams/cluster/Mechanism.svelte';
import { accountOf } from '#shared/analysis/network/account.ts';
import { setupOf } from '#shared/boards/setups.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';

test('in the shop, both sides of a cut show their votes', () => {
  const { system, workload } = setupOf('shop');
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const { header } = compileScript({ seed: 3, system, workload, nodes: 5, groups, steps: [], until: 0 });
  const simulation = createSimulation(header);
  simulation.advance(5000);
  const command = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
  simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  simulation.advance(15_000);
  expect(groupStatesOf(simulation, accountOf(simulation)).map(({ mechanism }) => mechanism)).toEqual([
    { kind: 'majority', has: 2, needs: 3, of: 5 },
    { kind: 'majority', has: 3, needs: 3, of: 5 },
  ]);
});

test('a group with one isolated node is not said to lack a majority', () => {
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
  const script = { seed: 3, system: 'etcd', workload: 'key-value', nodes: 5, groups, steps: [], until: 0 };
  const simulation = createSimulation(compileScript(script).header);
  simulation.advance(5000);
  const command = {
    kind: 'cut',
    from: { nodes: ['n5'] },
    to: { nodes: ['n1', 'n2', 'n3', 'n4'] },
    oneWay: false,
  };
  simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  simulation.advance(15_000);
  const [, { mechanism }] = groupStatesOf(simulation, accountOf(simulation));
  expect(render(Mechanism, { mechanism }).container.textContent.trim()).toBe('n5: no majority');
});
