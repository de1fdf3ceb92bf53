import CanvasScreen from '../canvas/CanvasScreen.svelte';
import NodeScreen from '../NodeScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  Screen: CanvasScreen,
  Inside: NodeScreen,
  stepOf: ({ painting: { view } }) => view && `${view.picture.number} ${view.phase}`,
};
