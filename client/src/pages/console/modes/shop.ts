import { headlineOf } from '../../../features/boards/shop/stage/live-shop.ts';
import BotsSwitch from '../round/BotsSwitch.svelte';
import { shopStepOf } from '../shop/shop-step.ts';
import ShopControls from '../shop/ShopControls.svelte';
import ShopGuide from '../shop/ShopGuide.svelte';
import ShopPicture from '../shop/ShopPicture.svelte';
import type { ConsoleMode } from './mode.ts';

export const mode: ConsoleMode = {
  headlineOf: ({ classroom, live }) => {
    const round = classroom.roundOn('shop');
    return round && headlineOf(live, round);
  },
  Picture: ShopPicture,
  Guide: ShopGuide,
  Controls: ShopControls,
  Bots: BotsSwitch,
  stepOf: shopStepOf,
  awaitsStudents: ({ classroom }) => classroom.round?.phase === 'lobby',
};
