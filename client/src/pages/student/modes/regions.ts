import { canvasMode } from '../canvas/canvas-mode.ts';
import RegionsScreen from '../canvas/regions/RegionsScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  ...canvasMode,
  Screen: RegionsScreen,
  stepOf: ({ painting: { view } }) =>
    view && `${view.picture.number} ${view.phase} ${view.regions?.task?.showsPlans === true}`,
};
