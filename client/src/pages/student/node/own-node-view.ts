import { lookUp } from '../../../../../shared/base/table.ts';
import type { Mirror } from '../../../../../shared/engine/api.ts';
import type { NodeId, OperationRecord } from '../../../../../shared/sim/operation.ts';
import type { ReplicaView } from '../../../../../shared/sim/protocol.ts';
import { hubsOf } from '../../../../../shared/systems/common/hubs/layout.ts';
import type { System } from '../../../../../shared/systems/system.ts';
import type { Workload } from '../../../../../shared/workloads/workload.ts';
import type { Contacts, Peer } from './contacts.ts';
import type { Exchange, OwnMessage } from '../picture/exchange.ts';
import { Reasons, type SeenOperation } from './reasons.ts';
import type { MessageRow, MessageRows } from './message-rows.ts';

/** A snapshot of the node as its student sees it, rebuilt after every frame. */
export type OwnNodeView = {
  readonly id: NodeId;
  /** The virtual time of the picture. */
  readonly now: number;
  readonly system: System;
  readonly workload: Workload;
  readonly up: boolean;
  readonly paused: boolean;
  readonly view: ReplicaView;
  /** All nodes of the cluster, including this one. */
  readonly nodes: readonly NodeId[];
  /** Every node that it may talk to, and when that was last heard. A node does not know which ones it cannot reach. */
  readonly peers: readonly Peer[];
  /** The latest operations, newest first. */
  readonly operations: readonly SeenOperation[];
  /** All of them, oldest first. */
  readonly history: readonly OperationRecord[];
  readonly messages: readonly MessageRow[];
  /** The latest burst of messages, for the picture. */
  readonly exchange: readonly OwnMessage[];
};

const OPERATIONS_SHOWN = 40;

/** What somebody has seen go by who watches the node; nobody does at a moment of the past. */
export type Watched = {
  readonly messages: MessageRows;
  readonly exchange: Exchange;
  readonly contacts: Contacts;
  readonly reasons: Reasons;
};

/** Builds the view from the node's mirror. */
export function ownNodeViewOf(
  mirror: Mirror,
  nodes: readonly NodeId[],
  watched: Watched | null,
): OwnNodeView {
  const { id, up, paused } = mirror.node;
  const { system, workload, knobs } = mirror.plan;
  const { view } = mirror;
  const peerAs = (node: NodeId): Peer => {
    const heardAt = lookUp(mirror.heard, node) ?? null;
    // Where somebody leads, others than voters may never have to speak.
    const isAsked = heardAt !== null || view.leader === null || view.members?.voters.includes(node);
    return {
      id: node,
      heardAt,
      silent: isAsked === true && watched !== null && watched.contacts.isSilent(node, mirror.now),
    };
  };
  const contacts = view.hub === undefined ? nodes : hubsOf(nodes, knobs);
  const peers = contacts.filter((node) => node !== id).map(peerAs);
  const node = { id, system, workload, up, paused, view, peers, messages: watched?.messages.rows ?? [] };
  const operations = mirror.operations.slice(-OPERATIONS_SHOWN).reverse();
  const reasons = watched?.reasons ?? new Reasons(mirror.now);
  const exchange = watched?.exchange.messages ?? [];
  return {
    ...node,
    nodes,
    exchange,
    now: mirror.now,
    history: mirror.operations,
    operations: reasons.annotate(operations, node),
  };
}
