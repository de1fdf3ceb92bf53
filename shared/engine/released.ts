import type { Engine } from './api.ts';
import { RELEASED, type Released } from './released/index.ts';

export { RELEASED, type Released };

/** The engine that replays another's recordings. The first released engine also replays those of earlier engines. */
export function playedBy(engine: number): number {
  return Math.max(engine, RELEASED[0] ?? engine);
}

/**
 * Adapts a released engine to the current API. When the API gains a required member, add it here for engines that lack
 * it.
 */
export function adopt(found: Released): Engine {
  return found;
}
