/** The groups of the round Three regions. */
export const REGIONS = ['A', 'B', 'C'] as const;

export const TASK_IDS = ['stop-one', 'stop-all', 'two-leaders'] as const;
export type TaskId = (typeof TASK_IDS)[number];

/** The round changes its system for the last task, so it takes two acts. */
export const REGIONS_SETUPS = [
  {
    id: 'regions',
    board: 'regions',
    system: 'etcd',
    workload: 'canvas',
    knobs: {},
    tasks: ['stop-one', 'stop-all'],
  },
  {
    id: 'regions-failover',
    board: 'regions',
    continues: 'regions',
    system: 'primary-replica',
    workload: 'canvas',
    knobs: { mode: 'asynchronous', failover: 'automatic', majority: false, failoverAfter: 3000 },
    tasks: ['two-leaders'],
  },
] as const;
export type RegionsSetup = (typeof REGIONS_SETUPS)[number];

/** Null for any other ready set-up, and without one. */
export function findRegionsSetup(id: string | null | undefined): RegionsSetup | null {
  return REGIONS_SETUPS.find((setup) => setup.id === id) ?? null;
}

/** From 1. */
export function taskNumber(task: TaskId): number {
  return TASK_IDS.indexOf(task) + 1;
}
