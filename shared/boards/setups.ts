import * as v from 'valibot';
import { failInvariant } from '../base/assert.ts';
import type { GroupCount } from '../round/groups.ts';
import { readyForm, type NodeLimits, type ReadyForm } from '../round/ready-form.ts';
import { READY_SETUPS, type ReadySetup, type SetupId } from './boards.ts';
import { regionsForm } from './canvas/regions/layout.ts';
import { findRegionsSetup } from './canvas/regions/setups.ts';

export const SetupIdSchema = v.picklist(READY_SETUPS.map(({ id }) => id));

export function findSetup(id: SetupId | null | undefined): ReadySetup | null {
  return READY_SETUPS.find((setup) => setup.id === id) ?? null;
}

export function setupOf(id: SetupId): ReadySetup {
  return findSetup(id) ?? failInvariant('every ID names a set-up');
}

/** The live class's three rounds are known by their system and workload. Any other set-up decides the groups too. */
export function isNamedSetup({ id, board }: Pick<ReadySetup, 'id' | 'board'>): boolean {
  return board !== undefined || findRegionsSetup(id) !== null;
}

/** The form that starts a ready set-up. */
export function setupForm(
  setup: ReadySetup,
  students: number,
  limits?: NodeLimits,
  groups?: GroupCount,
): ReadyForm & { readonly setup?: SetupId } {
  const regions = findRegionsSetup(setup.id);
  return {
    ...(regions === null
      ? readyForm(setup, students, limits, groups)
      : regionsForm(regions, students, limits)),
    ...(isNamedSetup(setup) && { setup: setup.id }),
  };
}
