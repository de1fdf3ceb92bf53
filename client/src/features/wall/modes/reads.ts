import ReadsScreen from '../reads/ReadsScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: ReadsScreen };
