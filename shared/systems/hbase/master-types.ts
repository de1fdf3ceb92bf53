import type { Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Rows, WalEntry } from './rows.ts';

/** A master's view of the cluster, and its work in progress. It is used only while the master is active. */
export type Master = {
  active: boolean;
  /** True once the region servers have had time to register. No region gets its first assignment before that. */
  ready: boolean;
  /** The live region servers, from their ephemeral znodes. Null until they have been read. */
  servers: readonly string[] | null;
  logs: readonly string[] | null;
  /** Each region's assignment, from its znode. */
  readonly regions: Table<Assignment>;
  /** Dead servers whose logs are being recovered. */
  readonly recoveries: Table<Recovery>;
  readonly openings: Table<Opening>;
  /** The regions that are being moved off a live server. */
  moves?: Table<Move>;
  /** The servers that are being unloaded, and who is waiting for each. */
  unloads?: readonly Unload[];
  /** Set while a balancer run is scheduled. */
  balances?: true;
};

/** A region's move between two servers, by their names. */
export type Move = { readonly from: string; readonly target: string };

export type Unload = { readonly server: string; readonly asker: NodeId; readonly id: number };

/** `server` is null if the region has no znode yet. */
export type Assignment = { readonly server: string | null; readonly version: number };

export type Recovery = {
  /**
   * `look`: reading the log's znode. `fence`: marking it closed. `read`: fetching the log from the data nodes.
   * `replay`: reopening its regions elsewhere.
   */
  phase: 'look' | 'fence' | 'read' | 'replay';
  generation: number;
  pipeline: readonly NodeId[];
  /** The replies of data nodes that lack the latest generation: their older replica, or null if they have none. */
  readonly older: Table<{ readonly generation: number; readonly entries: readonly WalEntry[] } | null>;
  /** The recovered content of each region. Null until the log has been read. */
  regions: Table<{ readonly rows: Rows; readonly sequence: number }> | null;
};

/** A region in transition: it is being opened on `target`, and its znode is updated afterwards. */
export type Opening = {
  readonly target: string;
  readonly from: string | null;
  /**
   * The version of the region's znode at the decision. Publishing is conditional on it, in case another master was
   * first.
   */
  readonly version: number;
  readonly rows: Rows;
  readonly sequence: number;
  opened: boolean;
  /** Set if the target had the region before, and does not serve it until the assignment is published. */
  again?: true;
};
