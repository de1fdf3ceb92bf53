import { expect, test } from 'vitest';
import { bidderOf, PRICE_KEY } from '#shared/boards/reads/auction.ts';
import { nodesIn, run } from '../support/scenes.ts';

test('the picture credits a student with their read, but not with a bid at their node', () => {
  const auction = run({
    system: 'etcd',
    steps: [
      { at: 5000, do: 'cas', node: 'n1', key: PRICE_KEY, expected: null, value: 20 },
      { at: 7000, do: 'read', node: 'n1', key: PRICE_KEY },
    ],
  });
  const requestsAt = (time: number) =>
    nodesIn(auction.at(time, { isLive: true, labels: { n1: 'Student' }, outsideSender: bidderOf }))
      .flatMap(({ requests }) => requests)
      .map(({ sender, isFromOutside }) => [sender, isFromOutside]);
  expect(requestsAt(6000)).toEqual([['Another bidder', true]]);
  expect(requestsAt(8000)).toEqual([['Student', undefined]]);
});
