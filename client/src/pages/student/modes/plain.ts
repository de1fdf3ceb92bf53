import { isRevealed } from '../../../../../shared/round/phases.ts';
import NodeScreen from '../frame/NodeScreen.svelte';
import PlainScreen from '../plain/PlainScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  Screen: PlainScreen,
  Inside: NodeScreen,
  // A cut or heal leaves a student at the form that they are filling in.
  stepOf: ({ round: { view } }) =>
    view !== null && isRevealed(view.phase) ? `${view.number} ${view.phase}` : null,
};
