import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { Design } from '#shared/boards/shop/design.ts';
import { SHOP_SETUP } from '#shared/boards/shop/model.ts';
import { PRODUCTS } from '#shared/boards/shop/trip.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { PHONE } from '../support/browser.ts';
import { join } from '../support/browser-line.ts';
import type { SteppedStage } from '../support/browser-stepped.ts';

/** A class in the shop: the console, the wall and one phone in group A are pages, and the other students sockets. */
export async function openShop(stage: SteppedStage, size: number) {
  const opened = await stage.open({ ...setupForm(SHOP_SETUP, size), overflow: 'share' });
  const phone = await opened.student('Ada', {
    ...PHONE,
    viewport: { width: 390, height: 664 },
    hasTouch: true,
  });
  const others = await stage.clock.together(() =>
    Promise.all(Array.from({ length: size - 1 }, () => join(opened.origin, opened.room.code))),
  );
  const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
  const [console, wall] = [await opened.page(opened.room.consoleUrl, laptop), await opened.wall()];

  /** Each of the others sends the request that is made for their place and their view. */
  async function othersSend(phase: string, requestOf: (place: number, view) => object): Promise<void> {
    await expect
      .poll(() => others.every(({ line }) => line.all('own-round').at(-1)?.round.phase === phase))
      .toBe(true);
    await stage.clock.together(async () => {
      for (const [place, { line }] of others.entries()) {
        const { act, round } = line.all('own-round').at(-1);
        const request = requestOf(place, round.content);
        expect(await line.request('round-request', { act, round: round.number, request })).toEqual({
          ok: true,
        });
      }
    });
  }

  return {
    phone,
    console,
    wall,
    othersDesign: (designOf: (place: number) => Design) =>
      othersSend('design', (place) => ({ kind: 'design', design: designOf(place) })),
    async othersShop(phase = 'paint'): Promise<void> {
      for (const orderOf of [
        () => ({ feature: 'price' }),
        (place: number) => ({ feature: 'review', stars: 3 + (place % 3) }),
        (place: number) => ({ feature: 'stock', product: PRODUCTS[[1, 0, 1, 2, 1][place % 5]] }),
        () => ({ feature: 'card' }),
      ])
        await othersSend(phase, (place, { trip }) => ({
          kind: 'errand',
          trip: trip.number,
          order: orderOf(place),
          attempt: 1,
        }));
    },
    press: (page: Page, name: string | RegExp) =>
      page.getByRole('button', { name, exact: true, disabled: false }).last().click(),
  };
}
