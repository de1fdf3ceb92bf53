import type { Cluster } from '../../../clusters/cluster.ts';

/** Runs an act's rounds, on whichever board. Asynchronous methods throw StoreError. */
export interface RoundHost {
  /** Whether the class is waiting for the reveal after a heal. */
  readonly isCatchingUp: boolean;
  /** Brings the round in line with the network, however it was cut or healed. */
  reconcile(): Promise<void>;
  /** `now`: real milliseconds. */
  tick(cluster: Cluster, now: number): void;
}
