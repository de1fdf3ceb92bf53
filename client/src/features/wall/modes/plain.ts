import PlainScreen from '../plain/PlainScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: PlainScreen };
