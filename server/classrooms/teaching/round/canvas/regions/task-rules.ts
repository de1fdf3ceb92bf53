import { countPlans } from '#shared/boards/canvas/regions/plans.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { nextTaskOf, withRound } from '#shared/boards/canvas/regions/task-records.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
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

/** What to store when the round changes from `before`. `now`: virtual time. */
export function storedWithTasks(
  round: CanvasRound,
  before: CanvasRound,
  { tasks = [] }: Act,
  roster: Roster,
  now: number,
): Pick<Act, 'canvas' | 'tasks'> {
  const { task } = round;
  if (task === undefined) return { canvas: round };
  const isJustCut = before.phase === 'predict' && round.phase === 'paint';
  return {
    canvas: isJustCut ? { ...round, task: { ...task, isSettling: true } } : round,
    tasks: withRound(tasks, round, now, (plans) => countPresent(plans, roster)),
  };
}

/** By plan, the votes of the students who are present. */
export function countPresent(plans: Readonly<Record<string, number>>, roster: Roster): number[] {
  return countPlans(Object.values(roster.votesOfPresent(plans)).filter((plan) => plan !== undefined));
}
