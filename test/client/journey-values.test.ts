import { expect, test } from 'vitest';
import { shopValueText } from '#client/src/diagrams/journey/shop-text.ts';
import { looksOf } from '#client/src/diagrams/journey/versions.ts';
import { byFeature } from '#shared/boards/shop/design.ts';
import { requestFor, tripFor } from '#shared/boards/shop/trip.ts';

test('a write that appears after the followed one is called a later one', () => {
  const version = (value: string, isFollowed: boolean) => ({
    values: [value],
    authors: ['n1'],
    isFollowed: [isFollowed],
  });
  const looks = looksOf({
    requests: { own: { kind: 'write', key: 'colour', value: 'teal' } },
    versions: [version('red', false), version('teal', true), version('blue', false)],
    otherWritesFrom: 2,
    steps: [0, 1, 2].map((copy) => ({ at: copy, nodes: { n1: { copy } } })),
  });
  expect(looks.flat().map(({ text }) => text)).toEqual(['an earlier write', 'teal', 'a later write']);
});

test.each([
  [{ feature: 'price' }, [null, 15], ['€20', '€15']],
  [{ feature: 'stock', product: 'lamp' }, [null, 8, 0], ['5 in stock', '4 in stock', '0 in stock']],
  [{ feature: 'card' }, [null, 4], ['3 coins', '1 coin']],
] as const)('the shop’s stored values for %j read as on its shelves', (order, stored, texts) => {
  const trip = tripFor(
    2,
    byFeature(() => 'ap'),
    30,
  );
  const request = requestFor(trip, order, 'p1', 0);
  expect(stored.map((value) => shopValueText(request, value))).toEqual(texts);
});
