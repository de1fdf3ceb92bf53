import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import SituationStrip from '../../client/src/pages/console/shell/SituationStrip.svelte';
import SideGroupCard from '../../client/src/pages/wall/SideGroupCard.svelte';
import { nodeValuesOf, type NodeValues } from '../../client/src/diagrams/stage/cluster/node-values.ts';
import { clusterWords } from '../../client/src/diagrams/status/words.ts';
import { signOf } from '../../client/src/diagrams/stage/cluster/roles.ts';
import { assess, type Situation } from '../../shared/analysis/situation.ts';
import { Simulation } from '../../shared/engine/simulation.ts';
import type { Command } from '../../shared/engine/command.ts';
import { CUT_AB, HEADER } from './console-support.ts';

afterEach(cleanup);

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

/** Six nodes in two halves that are cut from each other, a while after the cut. */
function halved(system: string): { situation: Situation; nodeValues: NodeValues } {
  const groups = { A: ['n1', 'n3', 'n5'], B: ['n2', 'n4', 'n6'] };
  const simulation = new Simulation({ ...HEADER, system, nodes: NODES, groups });
  const give = (command: Command, at: number): void =>
    simulation.apply({ seq: simulation.seq + 1, at, command, ref: null });
  give({ kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'colour', value: 'red' } }, 1000);
  give(CUT_AB, 3000);
  simulation.advance(60_000);
  return { situation: assess(simulation), nodeValues: nodeValuesOf(simulation) };
}

test('masters on both sides are no split brain while no key is written on both', () => {
  const { situation } = halved('redis-cluster');
  expect(situation.sides).toHaveLength(2);
  expect(situation.headline).not.toBe('split-brain');
  const written = (side: number): string[] =>
    Object.entries(situation.sides[side]?.keys ?? {}).flatMap(([key, service]) =>
      service === 'read-write' ? [key] : [],
    );
  expect(written(0).filter((key) => written(1).includes(key))).toEqual([]);
});

test('two sides that write the same key are', () => {
  const { situation } = halved('riak');
  expect(situation.headline).toBe('split-brain');
  expect(situation.text).toMatch(/^2 sides accept writes/);
});

test('what each side can do with which key is in words on the console and on the wall', () => {
  const { situation, nodeValues } = halved('redis-cluster');
  render(SituationStrip, { situation });
  const services = [...new Set(situation.sides.flatMap(({ keys }) => Object.values(keys)))];
  for (const service of services) {
    expect(screen.getAllByText(clusterWords.keyServices[service]).length).toBeGreaterThan(0);
  }
  cleanup();
  for (const side of situation.sides) {
    const sideGroup = { name: side.groups.join(), groups: side.groups, nodes: side.nodes, side };
    render(SideGroupCard, { sideGroup, nodeValues, requests: [], names: {}, leaders: [] });
    const shut = nodeValues.keys.filter((key) => side.keys[key] === 'none').length;
    const card = within(screen.getByRole('region', { name: sideGroup.name }));
    expect(card.queryAllByText(clusterWords.keyServices.none)).toHaveLength(shut);
  }
  expect(situation.sides.some(({ keys }) => nodeValues.keys.some((key) => keys[key] === 'none'))).toBe(true);
});

test('roles that stand out have a sign and a word each', () => {
  for (const role of ['leader', 'primary', 'master', 'arbiter', 'looking', 'observer', 'candidate']) {
    expect(signOf(role)).not.toBeNull();
    expect(clusterWords.role(role)).not.toBe('');
  }
  for (const role of ['follower', 'secondary', 'replica', 'server']) expect(signOf(role)).toBeNull();
});
