import { getContext, setContext } from 'svelte';
import type { NodeId } from '#shared/sim/operation.ts';

/** Who is looking at a run, and what their class has hidden. `painter` and `node` are null for anyone but a student. */
export type Reader = {
  readonly painter: string | null;
  readonly node: NodeId | null;
  readonly hiddenPictures: readonly number[];
};

const CONTEXT = Symbol('reader');
const ANYBODY: Reader = { painter: null, node: null, hiddenPictures: [] };

export function provideReader(reader: () => Reader): void {
  setContext(CONTEXT, reader);
}

/** Call it while a component initialises. */
export function useReader(): () => Reader {
  return getContext<(() => Reader) | undefined>(CONTEXT) ?? (() => ANYBODY);
}
