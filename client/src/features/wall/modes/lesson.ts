import LessonScreen from '../lesson/LessonScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: LessonScreen };
