import { BOARDS, type ReadySetup } from '#shared/boards/boards.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { isNamedSetup } from '#shared/boards/setups.ts';
import { chosenGroupCountOf } from '#shared/round/groups.ts';
import { t } from '../clusters/messages.ts';
import type { Move } from '../../frame/activity.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';

/** Opens the choice of groups. */
export function groupsMove({ classroom, groups }: ClusterConsole): Move {
  return {
    label: t('groups.open', { count: groups.filter(({ nodes }) => nodes.length > 0).length }),
    press: () => (classroom.overlay = 'groups'),
  };
}

/** Starts a ready set-up. The canvas keeps the number of groups, unless a lesson, a set-up or the system decided it. */
export function startInSameGroups(
  { classroom, live: { simulation } }: ClusterConsole,
  setup: Pick<ReadySetup, 'id' | 'board'>,
  steps?: PaintingSteps,
): Promise<boolean> {
  if (
    simulation === null ||
    classroom.lesson !== null ||
    BOARDS[classroom.roundMode].layout !== undefined ||
    isNamedSetup(setup)
  )
    return classroom.startSetup(setup, 2, steps);
  return classroom.startSetup(setup, chosenGroupCountOf(simulation), steps);
}
