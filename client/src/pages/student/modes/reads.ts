import NodeScreen from '../frame/NodeScreen.svelte';
import ReadsScreen from '../reads/ReadsScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  Screen: ReadsScreen,
  Inside: NodeScreen,
  stepOf: ({ round: { view } }) => view && `${view.number} ${view.phase}`,
};
