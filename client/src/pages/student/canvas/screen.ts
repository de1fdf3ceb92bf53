import type { Component, Snippet } from 'svelte';
import type { Cells } from '#shared/boards/canvas/picture.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';
import type { StudentState } from '../state/student-state.svelte.ts';

/** What every screen of the canvas gets. */
export type PhaseScreenProps = {
  readonly student: StudentState;
  readonly nodeView: OwnNodeView;
  readonly view: PaintingView;
  /** The node's own copy of the picture. */
  readonly cells: Cells;
  /** The button that opens "Inside your node". */
  readonly inside: Snippet;
};

export type PhaseScreen = Component<PhaseScreenProps>;
