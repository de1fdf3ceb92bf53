import { expect, test } from 'vitest';
import { rankRequests } from '#shared/analysis/journey/choose.ts';

/** The most telling of some requests, each of which is by default a write at n1 that is confirmed. */
function typicalOf(requests: object[]) {
  const operations = requests.map(({ ms = 10, ...request }, i) => {
    const invoked = request.invoked ?? 100 * i;
    const write = {
      id: `r${i}`,
      node: 'n1',
      kind: 'write',
      key: 'colour',
      value: i,
      class: 'ok',
      result: null,
    };
    return { ...write, invoked, returned: invoked + ms, ...request };
  });
  const world = { operations, groups: { A: ['n1'], B: ['n2'] }, wholeSince: 90_000, now: 99_000 };
  return rankRequests(world, new Map(), operations)[0].request;
}

test('the typical failure is in the group that had most of them, even if another failed first', () => {
  const timeouts = ['n2', 'n1', 'n1', 'n1', 'n1', 'n1'].map((node) => ({ node, class: 'info', ms: 7000 }));
  expect(typicalOf(timeouts).node).toBe('n1');
});

test('the key whose requests waited far longer is the one that the fault hit', () => {
  const waits = (key: string, ms: number) => [1, 2, 3].map(() => ({ key, ms }));
  expect(typicalOf([...waits('motto', 12_000), ...waits('colour', 40_000)]).key).toBe('colour');
});

test('the typical stale read missed a write that had had time to spread', () => {
  const staleRead = (invoked: number) => ({ kind: 'read', value: null, invoked });
  const requests = [{ invoked: 0 }, staleRead(2000), { invoked: 4000 }, staleRead(4020)];
  expect(typicalOf(requests).invoked).toBe(2000);
});
