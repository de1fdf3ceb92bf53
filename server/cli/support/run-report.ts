import { fatesOf } from '#shared/analysis/fates/fates.ts';
import type { Fate } from '#shared/analysis/fates/model.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { outcomeOf, type RunOutcome } from '#shared/simulate/outcome.ts';

export type RunReport = RunOutcome & { readonly fates: Readonly<Record<string, Fate>> };

/** What `simulate` and `replay` print. */
export function reportOf(simulation: Simulation): RunReport {
  const fates = Object.fromEntries([...fatesOf(simulation)].map(([id, { fate }]) => [id, fate]));
  return { ...outcomeOf(simulation), fates };
}
