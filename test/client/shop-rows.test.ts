import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { shoppingHeadlineOf, sidesOf } from '#client/src/features/boards/shop/stage/live-shop.ts';
import ShopCluster from '#client/src/features/boards/shop/stage/ShopCluster.svelte';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { assess } from '#shared/analysis/situation.ts';
import { byFeature, type Design } from '#shared/boards/shop/design.ts';
import { all, ScriptedTrip } from '../shop/scripted-trip.ts';
import { CUT } from '../support/guided-run.ts';

/** Four shoppers in A and six in B run three errands each during a cut. */
function shopDuringCut(design: Design) {
  const shop = new ScriptedTrip(design, 10);
  shop.apply(CUT);
  shop.pass(8000);
  shop.send('n10', { feature: 'price' });
  shop.pass(1000);
  shop.dropPrice();
  shop.pass(1000);
  for (const node of shop.header.nodes.slice(0, 9))
    for (const order of [
      { feature: 'price' },
      { feature: 'stock', product: 'lamp' },
      { feature: 'card' },
    ] as const) {
      shop.send(node, order);
      shop.pass(200);
    }
  shop.pass(12_000);
  const { simulation, trip } = shop;
  const live = {
    simulation,
    situation: assess(simulation),
    networkView: networkViewOf(simulation),
    now: simulation.now,
    pastView: null,
    feed: null,
  };
  const content = { trip, retried: [], tally: byFeature(() => ({ cp: 0, ap: 0, decidedBy: 'no-designs' })) };
  render(ShopCluster, { live, round: { phase: 'paint', content }, trip } as never);
  return shoppingHeadlineOf(sidesOf(live, content as never), design, 'paint');
}

const rowText = (side: string, feature: string) =>
  document.querySelector(`[data-side=${side}] [data-feature=${feature}]`).textContent.replace(/\s+/g, ' ');

test('a side’s rows mark its old price, its closed feature, and the cards that both sides spend', () => {
  const { detail } = shopDuringCut({ ...all('ap'), stock: 'cp' });
  expect(detail).toMatch(/^Stock is CP, and A has no majority\. The AP features/);
  expect(rowText('A', 'price')).toMatch(/€20 ?4 saw this old price/);
  // One more shopper in B looked before the price dropped.
  expect(rowText('B', 'price')).toMatch(/€15 ?5 saw this price/);
  expect(rowText('A', 'stock')).toMatch(/closed ?4 unanswered/);
  expect(rowText('B', 'stock')).toMatch(
    /left: ?Lamp 0 ?Console 2 ?Headphones 2 ?2 reserved ?3 told “sold out”/,
  );
  expect(rowText('A', 'card')).toMatch(/4 used ?4 paid ?B used the same \d cards/);
});

test('a shop that is all CP marks no old price and no shared card, and names every closed feature', () => {
  expect(shopDuringCut(all('cp')).detail).toBe(
    'Prices, Stock, and Gift cards are CP, and A has no majority.',
  );
  expect(document.body.textContent).not.toMatch(/old price|out of date|the same|Partly open/);
  expect(document.body.textContent).toContain('Closed');
});
