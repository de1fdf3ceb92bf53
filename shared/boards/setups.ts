import * as v from 'valibot';
import { failInvariant } from '../base/assert.ts';
import type { GroupCount } from '../round/groups.ts';
import { readyForm, type NodeLimits, type ReadyForm } from '../round/ready-form.ts';
import { READY_SETUPS, type ReadySetup, type SetupId } from './boards.ts';

export const SetupIdSchema = v.picklist(READY_SETUPS.map(({ id }) => id));

export function findSetup(id: SetupId | null | undefined): ReadySetup | null {
  return READY_SETUPS.find((setup) => setup.id === id) ?? null;
}

export function setupOf(id: SetupId): ReadySetup {
  return findSetup(id) ?? failInvariant('every ID names a set-up');
}

/** The form that starts a ready set-up. It names the set-up unless the workload does, as the canvas's does. */
export function setupForm(
  setup: ReadySetup,
  students: number,
  limits?: NodeLimits,
  groups?: GroupCount,
): ReadyForm & { readonly setup?: SetupId } {
  return {
    ...readyForm(setup, students, limits, groups),
    ...(setup.board !== undefined && { setup: setup.id }),
  };
}
