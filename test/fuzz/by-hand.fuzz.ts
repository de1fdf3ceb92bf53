import { describe, expect, test } from 'vitest';
import { BY_HAND, playByHand } from '../kernel/by-hand-fuzz.ts';
import { stretches } from '../support/long-fuzz.ts';

const SYSTEMS = Object.keys(BY_HAND);

describe('no choice crashes or stalls a cluster', () => {
  test.each(stretches(100))('$count seeds from $first', ({ first, count }) => {
    for (let seed = first; seed < first + count; seed++) {
      expect(() => playByHand(SYSTEMS[seed % SYSTEMS.length], seed, 'wild'), `seed ${seed}`).not.toThrow();
    }
  });
});
