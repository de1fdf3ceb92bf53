import type { Phase } from '#shared/round/phases.ts';
import type { Act } from './classroom-state.ts';

/** The phase of an act's latest round, whichever field its board stores it in. Null until a round is stored. */
export function phaseOf({ canvas, round }: Act): Phase | null {
  return (canvas ?? round)?.phase ?? null;
}
