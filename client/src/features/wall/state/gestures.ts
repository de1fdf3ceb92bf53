import { getContext, setContext, type Snippet } from 'svelte';
import type { GestureLayout } from '../../../diagrams/base/gesture-layout.ts';

/** The teacher's controls on a cluster's picture. Only a wall on the teacher's own screen has them. */
export type Gestures = Snippet<[GestureLayout]>;
type ReadGestures = () => Gestures | undefined;

const KEY = Symbol('gestures');

export function provideGestures(read: ReadGestures): void {
  setContext(KEY, read);
}

export function useGestures(): ReadGestures {
  return getContext<ReadGestures | undefined>(KEY) ?? (() => undefined);
}
