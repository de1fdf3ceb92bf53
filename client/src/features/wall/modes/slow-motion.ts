import SlowMotionScreen from '../round/SlowMotionScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: SlowMotionScreen };
