import { lookUp } from '#shared/base/table.ts';
import type { OwnRegionsView, RegionsView } from '#shared/boards/canvas/regions/model.ts';
import { withPlayedLeaders } from '#shared/boards/canvas/regions/played-leaders.ts';
import { playedPlanOf } from '#shared/boards/canvas/regions/plans.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { nextTaskOf, recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { earlierVoteOf } from '../../../../state/own-records.ts';
import type { StoredClassroom } from '../../../../state/stored-classroom.ts';
import type { CanvasParts } from '../canvas-parts.ts';
import { countPresent } from '../regions/task-rules.ts';

export type RegionsSources = {
  readonly canvas: CanvasParts;
  readonly round: CanvasRound;
  readonly stored: Pick<StoredClassroom, 'history' | 'roster'>;
};

export type RegionsViews = {
  readonly forScreens: () => RegionsView;
  /** Nothing in it depends on the other students' plans. */
  readonly forStudent: (person: PersonId) => OwnRegionsView;
};

/** Null unless the class plays Three regions. */
export function regionsViews(
  { canvas, round, stored }: RegionsSources,
  cluster: Cluster,
): RegionsViews | null {
  const { setup: id, tasks = [] } = stored.history.current;
  const setup = findRegionsSetup(id);
  if (setup === null) return null;
  const { task = null, phase, picture } = round;
  const record = recordOf(tasks, picture.number);
  const failure =
    record !== undefined && canvas.tasks.hasFailed(cluster, record) ? ('failed' as const) : null;
  const finding = isRevealed(phase) ? canvas.reviews.of(cluster.id, picture)?.finding : undefined;
  const outcomes = record?.outcomes && withPlayedLeaders(record.outcomes, finding);
  const shared = {
    setup: setup.id,
    leaders: phase === 'predict' ? canvas.tasks.leadersIn(cluster) : [],
    outcomes: task?.showsPlans === true ? (outcomes ?? failure) : null,
  };
  const playedPlan = playedPlanOf(finding);
  return {
    forScreens: () => ({
      ...shared,
      nextTask: nextTaskOf(setup, tasks),
      counts: record === undefined ? [] : (record.counts ?? countPresent(record.plans, stored.roster)),
    }),
    forStudent: (person) => ({
      ...shared,
      task,
      playedPlan,
      plan: lookUp(record?.plans ?? {}, person) ?? null,
      ...earlierVoteOf(stored.roster, person, (id) => id in (record?.plans ?? {})),
    }),
  };
}
