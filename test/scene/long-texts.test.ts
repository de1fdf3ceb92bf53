import { expect, test } from 'vitest';
import { nodeIn, run } from '../support/scenes.ts';

const notice = (hour: number) => `The exam in distributed systems takes place on Monday at ${hour}`;
const write = (at: number, hour: number) =>
  ({ at, do: 'write', node: 'n3', key: 'notice', value: notice(hour) }) as const;

test('two long values that differ at their ends read differently in copies, requests and histories', () => {
  const cluster = run({
    system: 'last-write-wins',
    steps: [
      write(1000, 9),
      { at: 2000, do: 'cut', between: ['A', 'B'] },
      write(3000, 11),
      { at: 4000, do: 'read', node: 'n1', key: 'notice' },
    ],
  });
  const scene = cluster.at(5000, { since: 2500 });
  const [stale, current] = ['n1', 'n3'].map((node) => nodeIn(scene, node));
  expect(stale.holdings[0].values[0].text).toMatch(/^The exam.*…at 9$/);
  expect(current.holdings[0].values[0].text).toMatch(/^The exam.*…at 11$/);
  expect(stale.requests[0].got[0].text).toBe(stale.holdings[0].values[0].text);
  expect(current.requests[0].label).toContain(current.holdings[0].values[0].text);

  const { timeline } = cluster.at(5000, { since: 0, view: { kind: 'timeline', singleCopy: true } });
  expect(timeline.copy.flatMap(({ value }) => value?.text ?? [])).toEqual(
    [stale, current].map(({ holdings }) => holdings[0].values[0].text),
  );
});
