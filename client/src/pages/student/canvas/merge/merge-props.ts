import type { Snippet } from 'svelte';
import type { OwnMerge } from '#shared/wire/cell-merge.ts';
import type { PhaseScreenProps } from '../screen.ts';
import type { OwnPair } from './pair-text.ts';

/** What the screen of each step gets. */
export type MergeProps = PhaseScreenProps & {
  readonly merge: OwnMerge;
  readonly pair: OwnPair | null;
  /** For a student without a pair: their guess about the others. */
  readonly guess?: Snippet | undefined;
};
