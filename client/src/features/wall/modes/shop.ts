import ShopScreen from '../shop/ShopScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: ShopScreen };
