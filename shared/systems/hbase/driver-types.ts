import type { Table } from '../../base/table.ts';
import type { NodeId, Operation } from '../../sim/operation.ts';
import type { ClientState } from '../zookeeper/handle.ts';
import type { ClientTimer } from '../zookeeper/link.ts';
import type { HBaseReply, HBaseRequest } from './types.ts';

/** The types that make up HBase's Java client. */
export type HBaseDriver = {
  readonly knobs: HBaseDriverKnobs;
  readonly state: HBaseDriverState;
  readonly timer: ClientTimer | `call-${string}` | `retry-${string}` | `timeline-${string}`;
  readonly request: HBaseRequest;
  readonly reply: HBaseReply;
};

export type HBaseDriverKnobs = { readonly sessionTimeout: number };

export type HBaseDriverState = {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  readonly client: ClientState;
  /** The location cache: each region's server. */
  readonly locations: Table<string>;
  /** The nodes to which the client has a working connection. */
  readonly reached: Table<boolean>;
  calls: number;
  readonly open: Table<OpenOperation>;
  /** Set if there are spare nodes. Calls then always name their region server, even the node's first. */
  readonly names?: true;
};

/** An operation in progress. */
export type OpenOperation = {
  readonly operation: Operation;
  readonly region: string;
  attempts: number;
  /** The xid of the outstanding ZooKeeper lookup, or 0. `call` is the same for the RPC. */
  lookup: number;
  call: number;
  server: NodeId | null;
  /** True if an attempt may have taken effect. */
  doubtful: boolean;
  /** The current step of an admin command: starting a region server, or unloading and then stopping one. */
  errand?: 'start' | 'unload' | 'stop';
};
