import type { Table } from '../../base/table.ts';
import type { NodeId, Operation } from '../../sim/operation.ts';
import type { Cluster } from './cluster.ts';
import type { StealTask } from './plan.ts';
import type { Metadata } from './types.ts';

/** The steps of a join or leave (administrator.ts). Each contacts its servers one at a time. */
export type JobStep =
  /** Get cluster.xml from the first server that responds, then check every server's metadata. */
  | 'bootstrap'
  | 'check'
  /** Add the new server to cluster.xml, without partitions. */
  | 'interim'
  /** For each batch: switch all servers, pause, and have the new owners (stealers) fetch their partitions. */
  | 'change'
  | 'pause'
  | 'steal'
  /** Remove the emptied node from cluster.xml. Optionally, have the servers delete keys that they no longer own. */
  | 'farewell'
  | 'repair'
  /** For `clear-rebalance`, instead of the above: restore the cluster.xml from before a failed change everywhere. */
  | 'restore'
  /** After a failure, `revert` undoes `interim` or `farewell`, `rollback` a `change`, and `undo` a `steal`. */
  | 'revert'
  | 'rollback'
  | 'undo';

export type Job = {
  readonly operation: Operation;
  step: JobStep;
  /** The step's servers, how many have been contacted, and those that succeeded. */
  targets: readonly NodeId[];
  asked: number;
  done: NodeId[];
  /** The metadata that each server returned. */
  readonly found: Table<Metadata>;
  /** The highest version of cluster.xml that any server can have. */
  version: number;
  /** The cluster.xml being set, and the one to restore if that fails. */
  setting: Cluster;
  fallback: Cluster;
  /** The cluster.xml before the first batch and after each batch. */
  clusters: readonly Cluster[];
  /** The index of the current batch, and its fetch tasks. */
  batch: number;
  tasks: readonly StealTask[];
  /** The index of the current task, whether it has started, and the tasks that have failed. */
  task: number;
  isBegun: boolean;
  failed: StealTask[];
  /** The error to report once the rollback has finished. */
  error: string;
};

const EMPTY_CLUSTER: Cluster = { version: 0, nodes: [], owners: [] };

export function createJob(operation: Operation, targets: readonly NodeId[]): Job {
  return {
    operation,
    step: 'bootstrap',
    targets,
    asked: 0,
    done: [],
    found: {},
    version: 0,
    setting: EMPTY_CLUSTER,
    fallback: EMPTY_CLUSTER,
    clusters: [],
    batch: 0,
    tasks: [],
    task: 0,
    isBegun: false,
    failed: [],
    error: '',
  };
}
