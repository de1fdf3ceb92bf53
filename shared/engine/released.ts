import type { Engine } from './api.ts';
import { RELEASED, type Released } from './released/index.ts';

export { RELEASED, type Released };

/** The engine that plays the recordings of another one: those before the first that was released are given to it. */
export function playedBy(engine: number): number {
  return Math.max(engine, RELEASED[0] ?? engine);
}

/**
 * A released engine as today's code knows engines. Where the door has grown by a member that all must have, it is added
 * here to those that lack it.
 */
export function adopt(found: Released): Engine {
  return found;
}
