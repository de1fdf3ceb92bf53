import { expect, test } from 'vitest';
import { HEAL } from '../support/guided-run.ts';
import { cutBetween, FaultyClass } from './faulty-class.ts';

test.each(['key-value', 'canvas'])(
  'on %s, a cut that blocked no link leaves nothing to reveal',
  async (workload) => {
    const faulty = await FaultyClass.open({ system: 'last-write-wins', workload, nodes: 6 }, 3);
    await faulty.give(...['n5', 'n6'].map((node) => ({ kind: 'move', node, group: 'B' })));
    expect(await faulty.tryMove('reveal')).toMatchObject({ reason: 'round-not-played' });
    await faulty.give(cutBetween('A', 'C'));
    expect(faulty.round.phase).toBe('warm-up');
    await faulty.give(HEAL);
    await faulty.room.pass(3000);
    expect(await faulty.tryMove('reveal')).toMatchObject({ reason: 'round-not-played' });
    expect([faulty.round.phase, faulty.room.errors]).toEqual(['warm-up', []]);
  },
);
