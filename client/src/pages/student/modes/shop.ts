import InsideScreen from '../shop/InsideScreen.svelte';
import ShopScreen from '../shop/ShopScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  Screen: ShopScreen,
  Inside: InsideScreen,
  stepOf: ({ round: { view } }) => view && `${view.number} ${view.phase}`,
};
