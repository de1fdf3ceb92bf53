import RegionsScreen from '../canvas/regions/RegionsScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: RegionsScreen };
