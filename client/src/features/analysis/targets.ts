import type { ServiceTargets } from '../../../../shared/checker/scorecard.ts';
import type { Entry, Promised } from '../../../../shared/engine/command.ts';

export const NOTHING_PROMISED: ServiceTargets = { availability: null, window: null };

/** The promises of a class as the judge counts them: shares from 0 to 1. */
export function targetsOf(promised: Promised | undefined): ServiceTargets {
  if (promised === undefined) return NOTHING_PROMISED;
  const { availabilityPerMille, window } = promised;
  return { availability: availabilityPerMille === null ? null : availabilityPerMille / 1000, window };
}

/** The same for a recording: what was promised last counts. */
export function promisedIn(entries: readonly Entry[]): ServiceTargets {
  const last = entries.findLast(({ command }) => command.kind === 'promise')?.command;
  return targetsOf(last?.kind === 'promise' ? last : undefined);
}

/** Promises as a command keeps them. */
export function promiseOf({ availability, window }: ServiceTargets): Promised {
  const availabilityPerMille = availability === null ? null : Math.round(1000 * availability);
  return { availabilityPerMille, window: window === null ? null : Math.round(window) };
}
