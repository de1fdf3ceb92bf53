import { describe, expect, test } from 'vitest';
import { momentOfRefusal, momentsOfNarrative } from '#client/src/moments/key-moments.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

/** A cut at 4 s, a write on each side at 8 s, and a heal at 14 s. */
function momentsOn(system: string) {
  const run = new GuidedRun(system, 'cart').wait(4000).give(CUT).wait(4000);
  run.give(request('n4', 'add', 'cart', 'figs'), request('n2', 'add', 'cart', 'eggs'));
  return momentsOfNarrative(run.wait(6000).give(HEAL).wait(30_000).narrative.lines);
}

describe('the turns of a run', () => {
  test('etcd: the minority loses its quorum, confirms nothing, and catches up', () => {
    const moments = momentsOn('etcd');
    expect(moments.map(({ sign }) => sign)).toEqual(['no-quorum', 'refusal', 'converged']);
    const [lost, refused, together] = moments;
    expect(lost.at).toBeGreaterThanOrEqual(4000);
    expect(lost.at).toBeLessThan(8000);
    expect(refused.at).toBeGreaterThan(8000);
    expect(together.at).toBeGreaterThan(14_000);
  });

  test('last write wins: both sides accept writes, and one is lost', () => {
    expect(momentsOn('last-write-wins').map(({ sign }) => sign)).toEqual(['divergence', 'loss']);
  });
});

test('the first refusal is the one that came back first', () => {
  const operation = (node: string, returned: number | null, outcome: string) =>
    ({
      node,
      kind: 'read',
      key: 'x',
      value: null,
      returned,
      class: outcome,
      error: `no, ${node}`,
    }) as Parameters<typeof momentOfRefusal>[0][number];
  const history = [operation('n1', 90, 'ok'), operation('n2', 80, 'fail'), operation('n3', 70, 'fail')];
  expect(
    momentOfRefusal([...history, operation('n4', null, 'fail'), operation('n5', 5, 'info')]),
  ).toMatchObject([
    { at: 70, sign: 'refusal', node: 'n3', text: expect.stringContaining('no, n3') as string },
  ]);
  const taken = { ...operation('n6', 10, 'fail'), error: 'taken by n1' };
  expect(momentOfRefusal([taken, ...history])).toMatchObject([{ node: 'n3' }]);
  expect(momentOfRefusal([])).toEqual([]);
});
