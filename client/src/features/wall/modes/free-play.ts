import FreePlayScreen from '../free-play/FreePlayScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: FreePlayScreen };
