import ChallengeScreen from '../challenge/ChallengeScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: ChallengeScreen };
