import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import KeyServices from '#client/src/diagrams/status/KeyServices.svelte';
import Sides from '#client/src/features/wall/plain/Sides.svelte';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { t } from '#client/src/diagrams/status/messages.ts';
import { assess, type ClusterStatus } from '#shared/analysis/situation.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import type { Command } from '#shared/engine/command.ts';
import { CUT_AB, HEADER } from './console-support.ts';
import { situationText } from '#client/src/diagrams/status/situation-text.ts';

afterEach(cleanup);

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

/** Six nodes in two halves that are cut from each other, a while after the cut. */
function halved(system: string): { situation: ClusterStatus; simulation: Simulation } {
  const groups = { A: ['n1', 'n3', 'n5'], B: ['n2', 'n4', 'n6'] };
  const simulation = new Simulation({ ...HEADER, system, nodes: NODES, groups });
  const give = (command: Command, at: number): void =>
    simulation.apply({ seq: simulation.seq + 1, at, command, ref: null });
  give({ kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'colour', value: 'red' } }, 1000);
  give(CUT_AB, 3000);
  simulation.advance(60_000);
  return { situation: assess(simulation), simulation };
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
  expect(situationText(situation)).toMatch(/^2 sides accept writes/);
});

test('what each side can do with which key is in words on the wall', () => {
  const { situation, simulation } = halved('redis-cluster');
  for (const { keys } of situation.sides) render(KeyServices, { keys, most: 4 });
  const services = [...new Set(situation.sides.flatMap(({ keys }) => Object.values(keys)))];
  for (const service of services) {
    expect(screen.getAllByText(t(`keyServices.${service}`)).length).toBeGreaterThan(0);
  }
  cleanup();
  for (const node of ['n1', 'n2']) {
    const command = {
      kind: 'operate',
      node,
      operation: { kind: 'write', key: 'colour', value: 'blue' },
    } as const;
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  }
  simulation.advance(simulation.now + 15_000);
  const live = {
    simulation,
    situation: assess(simulation),
    networkView: networkViewOf(simulation),
    pastView: null,
  };
  render(Sides, { live: live as never });
  const shut = situation.sides.filter(({ keys }) => Object.values(keys).includes('none'));
  expect(shut.length).toBeGreaterThan(0);
  expect(screen.getAllByText(t('keyServices.none')).length).toBeGreaterThanOrEqual(shut.length);
});
