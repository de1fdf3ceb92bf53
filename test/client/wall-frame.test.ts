import { expect, test } from 'vitest';
import { classShare, roundNames } from '#client/src/features/wall/round/whereabouts.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';

test('a round’s title answers its prediction, so the wall shows it only from the cut on', () => {
  for (const phase of ['lobby', 'warm-up', 'drop-out', 'predict'] as const)
    expect(roundNames('quorum-loss', phase, 'etcd')).toEqual(['Round 1 of 3', 'etcd']);
  for (const phase of ['paint', 'catch-up', 'reveal'] as const)
    expect(roundNames('quorum-loss', phase, 'etcd')).toEqual(['Round 1 of 3', 'etcd', 'Losing the quorum']);
  expect(roundNames('shop', 'lobby', 'etcd')).toEqual(['The shop']);
});

test('the progress line only grows through the live class', () => {
  const phases = ['warm-up', 'predict', 'paint', 'catch-up', 'reveal'] as const;
  const shares = CANVAS_SETUPS.flatMap(({ id }) => phases.map((phase) => classShare(id, phase)));
  expect(shares).toEqual([...new Set(shares)].sort((a, b) => a - b));
  expect([classShare('quorum-loss', 'lobby'), classShare('merge', 'compare')]).toEqual([0, 1]);
});
