import { expect, test } from 'vitest';
import { sideStateText } from '#client/src/diagrams/status/situation-text.ts';
import { assess } from '#shared/analysis/situation.ts';
import { CUT, GuidedRun } from '../support/guided-run.ts';

test.each(['etcd', 'zookeeper', 'mongodb'])('on %s, pages count the same votes as the engine', (system) => {
  const { simulation } = new GuidedRun(system, 'key-value').give(CUT).wait(1000);
  const { sides } = assess(simulation);
  expect(sides.map(({ votes }) => [votes.here, votes.of])).toEqual([
    [3, 5],
    [2, 5],
  ]);
  for (const side of sides) expect(side.text).toContain(`${side.votes.here} of ${side.votes.of}`);
  expect(sideStateText(sides[1])).toBe('2 of 5 nodes: no majority (3 needed).');
});

test('a side that lacks its primary is not said to lack a majority', () => {
  const { simulation } = new GuidedRun('primary-replica', 'key-value').give(CUT).wait(1000);
  const larger = assess(simulation).sides[0];
  expect(larger).toMatchObject({ state: 'no-quorum', votes: null });
  expect(sideStateText(larger)).toBe('Too few of the nodes that must confirm a write are reachable.');
});
