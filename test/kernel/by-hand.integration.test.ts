import { describe, expect, test } from 'vitest';
import { traceDamage } from '#shared/analysis/trace-damage.ts';
import { sweepSeeds, sweepUntil } from '../support/sweep.ts';
import { playByHand } from './by-hand-fuzz.ts';

const OPTIONS = {
  'box-office': ['serve sell', 'serve refuse', 'serve wait', 'merge mine', 'merge theirs'],
  'two-phase-commit': [
    'prepare yes',
    'prepare no',
    'outcome commit',
    'outcome abort',
    'doubt wait',
    'doubt commit',
    'doubt abort',
  ],
  etcd: ['vote grant', 'vote deny', 'claim lead', 'claim decline'],
};
const FAULTS = ['crash while deciding', 'pause while deciding', 'skew while deciding', 'resumed'];

describe.each(Object.keys(OPTIONS))('%s by hand', { timeout: 120_000 }, (system) => {
  test('survives every option under faults', () => {
    const seen = new Set();
    const expected = [...OPTIONS[system], ...FAULTS].sort();
    for (const seed of sweepUntil(12, () => expected.every((event) => seen.has(event))))
      playByHand(system, seed, 'wild', seen);
    expect([...seen].sort()).toEqual(expected);
  });

  test('runs the same whether students agree with the rule or are absent', () => {
    for (const seed of sweepSeeds(3, 1)) {
      const [obedient, absent] = ['obedient', 'absent'].map((students) => playByHand(system, seed, students));
      expect(obedient.simulation.world.moves.some(({ by }) => by === 'hand')).toBe(true);
      expect(obedient.simulation.world.operations).toEqual(absent.simulation.world.operations);
      expect(obedient.simulation.world.counts).toEqual(absent.simulation.world.counts);
      if (absent.simulation.plan.knobs.prefers !== 'availability') expect(absent.damage).toEqual([]);
    }
  });

  test('traces damage to choices against the rule', () => {
    const traced = [];
    for (let seed = 1; seed <= 40 && traced.length === 0; seed++) {
      const { simulation, entries, damage } = playByHand(system, seed, 'wild');
      if (damage.length === 0 || simulation.plan.knobs.prefers === 'availability') continue;
      traced.push(...traceDamage({ header: simulation.header, entries }, simulation.now));
    }
    expect(traced).not.toEqual([]);
    for (const { move } of traced) expect(move.option).not.toBe(move.rule);
  });
});
