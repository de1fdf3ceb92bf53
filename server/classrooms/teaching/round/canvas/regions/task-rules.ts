import type { CanvasBoardId } from '#shared/boards/boards.ts';
import { countPlans } from '#shared/boards/canvas/regions/plans.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { nextTaskOf, withRound } from '#shared/boards/canvas/regions/task-records.ts';
import type { CanvasRound, CanvasState } from '#shared/boards/canvas/round.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { Act } from '../../../../state/classroom-state.ts';
import type { Roster } from '../../../../state/roster.ts';

/* How the tasks of Three regions follow the canvas's rounds. Any other act is left as it is. */

/** A new picture that is planned belongs to a task. So does one that replaces a task's picture during its cut. */
export function withTask({ task, ...round }: CanvasRound, { setup: id, tasks = [] }: Act): CanvasRound {
  const setup = findRegionsSetup(id);
  if (setup === null) return round;
  if (round.phase === 'predict')
    return { ...round, task: { id: task?.id ?? nextTaskOf(setup, tasks) ?? setup.tasks[0] } };
  const isContinued = round.phase === 'paint' && tasks.at(-1)?.isRevealed !== true;
  return isContinued && task !== undefined ? { ...round, task } : round;
}

/** The nodes react to a task's cut before the class may paint. */
export function withSettling({ phase, state }: Round<CanvasBoardId>, before: Phase): CanvasState {
  const { task } = state;
  const isJustCut = before === 'predict' && phase === 'paint';
  return task !== undefined && isJustCut ? { ...state, task: { ...task, isSettling: true } } : state;
}

/** The act's attempts, in line with its round. `now`: virtual time. */
export function taskRecords(
  round: CanvasRound,
  { tasks = [] }: Act,
  roster: Roster,
  now: number,
): Pick<Act, 'tasks'> {
  if (round.task === undefined) return {};
  return { tasks: withRound(tasks, round, now, (plans) => countPresent(plans, roster)) };
}

/** By plan, the votes of the students who are present. */
export function countPresent(plans: Readonly<Record<string, number>>, roster: Roster): number[] {
  return countPlans(Object.values(roster.votesOfPresent(plans)).filter((plan) => plan !== undefined));
}
