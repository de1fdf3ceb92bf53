import CanvasScreen from '../canvas/CanvasScreen.svelte';
import type { WallMode } from './mode.ts';

export const mode: WallMode = { Screen: CanvasScreen };
