import type { Component } from 'svelte';
import type { JoinDetails } from '../../frame/join-details.ts';
import type { Wall } from '../state/wall-state.svelte.ts';

export type WallModeProps = { readonly wall: Wall; readonly join: JoinDetails };

/** An activity's part of the wall: everything but the join card, the pause between acts and the class's ending. */
export type WallMode = { readonly Screen: Component<WallModeProps> };
