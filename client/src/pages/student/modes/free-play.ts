import PlayScreen from '../free-play/PlayScreen.svelte';
import NodeScreen from '../frame/NodeScreen.svelte';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = { Screen: PlayScreen, Inside: NodeScreen };
