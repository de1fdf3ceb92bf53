import type { OperationKind, OperationRequest } from '#shared/sim/operation.ts';
import type { Knobs } from '#shared/systems/system.ts';
import type { Host } from './hosts.ts';

/** A program that must be on this machine: with the Debian package that has it, or with who else has it. */
export type Program = { readonly name: string } & (
  | { readonly package: string }
  | { readonly notInDebian: string }
);

/** A node of a real cluster: its host, and a folder that outlives its process. */
export type RealNode = Host & { readonly folder: string };

/** Everything that a system's module needs to know of the cluster that it runs. */
export type Site = {
  readonly nodes: readonly RealNode[];
  /** Those of the nodes that belong to the cluster at the beginning. */
  readonly members: readonly RealNode[];
  /** For files that all nodes share; it lasts as long as the cluster. */
  readonly folder: string;
  /** The simulator's settings with their defaults: the real servers are given the same. */
  readonly knobs: Knobs;
  /** Starts the server of a node that joins, on an empty disk. */
  startFresh(node: RealNode): Promise<void>;
};

/**
 * The answer that a client got. `error: null`: it gave up without a word of the server. `status` and `conflicts`, the
 * number of other versions that wait unseen, are for systems that say so. `applied`: whether a `cas` wrote.
 */
export type Reply =
  | {
      readonly ok: true;
      readonly value?: string | null;
      readonly applied?: boolean;
      readonly status?: number;
      readonly conflicts?: number;
    }
  | { readonly ok: false; readonly error: string | null };

/**
 * A system that can be measured. To add one, write a module that exports this and name it in `measure.ts`: it says
 * how a node is started and what a client does. Hosts, faults, times and files are the same for all.
 */
export type RealSystem = {
  /** The simulator's name of it. */
  readonly id: string;
  readonly programs: readonly Program[];
  /** The operations and settings that it can do; a script with others is refused. */
  readonly kinds: readonly OperationKind[];
  readonly knobs: readonly string[];
  /** The server with its version, and how its client is used with these settings. */
  source(knobs: Knobs): Promise<{ readonly server: string; readonly client: string }>;
  cluster(site: Site): RealCluster;
};

export type RealCluster = {
  /** The command line of a node's server: for its first start and for each one after a crash. */
  server(node: RealNode): readonly string[];
  /**
   * Called when all members run: makes them one cluster, and resolves when it serves. `leader`: the node that must lead;
   * null where the system has no leader. Throws if another one does.
   */
  form(leader: RealNode | null): Promise<void>;
  /** Asks as the client at a node. Resolves when that client has an answer or gives up. */
  request(node: RealNode, operation: OperationRequest): Promise<Reply>;
};
