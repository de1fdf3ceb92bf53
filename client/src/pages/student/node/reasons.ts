import { keysOf, lookUp } from '../../../../../shared/base/table.ts';
import { outcomeOf } from '../../../../../shared/describe/outcome.ts';
import { valueText } from '../../../../../shared/describe/values.ts';
import type { NodeId, OperationRecord } from '../../../../../shared/sim/operation.ts';
import type { ReplicaView } from '../../../../../shared/sim/protocol.ts';
import type { System } from '../../../../../shared/systems/system.ts';
import { formatList } from '../../../text/lists.ts';
import type { Peer } from './contacts.ts';
import { t } from '../messages.ts';

/** What has to be known of a node to explain what it was asked. */
type Node = {
  readonly id: NodeId;
  readonly system: System;
  readonly view: ReplicaView;
  readonly peers: readonly Peer[];
};

/** An operation with what its node can say about it, in plain sentences that may be empty. */
export type SeenOperation = OperationRecord & {
  /** Why it waits, or why it ended so. */
  readonly reason: string;
  /** What has become of it since. */
  readonly since: string;
};

/** The reasons as they were when operations ended: a minute later everybody answers again. */
export class Reasons {
  readonly #startedAt: number;
  #ended: ReadonlyMap<string, string> = new Map();

  /** `startedAt`: a virtual time. Operations that had ended by then were not observed. */
  constructor(startedAt: number) {
    this.#startedAt = startedAt;
  }

  /** Operations as they are shown, with what can be said now. */
  annotate(operations: readonly OperationRecord[], node: Node): SeenOperation[] {
    const seen = operations.map((record) => ({
      ...record,
      reason: this.#ended.get(record.id) ?? this.#reasonNow(record, node),
      since: afterwards(record, node),
    }));
    const ended = seen.filter(({ returned }) => returned !== null);
    this.#ended = new Map(ended.map(({ id, reason }) => [id, reason]));
    return seen;
  }

  #reasonNow(record: OperationRecord, node: Node): string {
    return record.returned !== null && record.returned <= this.#startedAt ? '' : reasonOf(record, node);
  }
}

/** What this node can say about why an operation waits, failed or ended unknown, or why its answer may be old. */
function reasonOf(record: OperationRecord, node: Node): string {
  const outcome = outcomeOf(record);
  const isInLine = outcome.kind === 'pending' && record.kind === 'lock';
  const namedHolder = outcome.kind === 'failed' ? outcome.holder : null;
  const holder = isInLine ? (firstInLine(record.key, node) ?? null) : namedHolder;
  if (holder !== null && holder !== node.id)
    return t(record.kind === 'lock' ? 'reason.hasLock' : 'reason.hasKey', { holder, key: record.key });
  const silent = silentOf(node);
  if (outcome.kind === 'ok' || outcome.kind === 'not-applied') {
    return record.kind === 'read' && silent.length > 0 && askedNobody(record, node)
      ? `${t('reason.maybeOld')} ${noAnswerText(silent)}`
      : '';
  }
  const tooFew = minorityText(node);
  if (tooFew !== '') return tooFew;
  if (silent.length > 0) return noAnswerText(silent);
  return node.system.hasLeader && node.view.leader === null ? t('reason.noLeader') : '';
}

/**
 * What became of an operation of which nobody could tell, as far as the node's own data show it. Empty while others are
 * silent: what a node holds that is cut off may be undone.
 */
function afterwards(record: OperationRecord, node: Node): string {
  if (outcomeOf(record).kind !== 'unknown' || silentOf(node).length > 0) return '';
  if (node.system.hasLeader && node.view.leader === null) return '';
  const held = lookUp(node.view.data, record.key)?.values;
  if (held === undefined || held.length !== 1) return '';
  const [value = null] = held;
  // An equal value proves nothing: somebody else may have written it.
  return t('reason.holds', { key: record.key, value: valueText(value) });
}

/** Who has a lock for which people stand in line, each with an entry below it: the one with the lowest number. */
function firstInLine(lock: string, { view: { data } }: Node): string | undefined {
  const line = keysOf(data).flatMap((name) => {
    // ZooKeeper numbers the entries in their names, and etcd by revision.
    const place = /-lock-(\d+)$/.exec(name)?.[1] ?? data[name]?.revision;
    // The value is a client's name, and begins with that of its node.
    const node = String(data[name]?.values[0]).split('-')[0];
    const isInLine = name.startsWith(`${lock}/`) && node !== undefined && place !== undefined;
    return isInLine ? [{ place: Number(place), node }] : [];
  });
  return line.sort((a, b) => a.place - b.place)[0]?.node;
}

/** An answer that came at once came from the node's own copy, unless it alone decides. */
function askedNobody({ invoked, returned }: OperationRecord, { view }: Node): boolean {
  return returned === invoked && !['leader', 'primary', 'master'].includes(view.role);
}

export function noAnswerText(nodes: readonly NodeId[]): string {
  return nodes.length > 3
    ? t('reason.noAnswerFromMany', { count: nodes.length })
    : t('reason.noAnswerFrom', { nodes: formatList(nodes, 'commas') });
}

/** Why no majority can decide anything now; empty where one can, or where none is needed. */
export function minorityText(node: Node): string {
  const { answer, all, needed } = quorumOf(node, silentOf(node));
  return answer < needed ? t('reason.tooFew', { answering: answer, all, needed }) : '';
}

/** Those whose silence matters: nobody's, where the leader is heard. */
function silentOf({ peers, view }: Node): NodeId[] {
  if (peers.some(({ id, silent }) => id === view.leader && !silent)) return [];
  return peers.filter(({ silent }) => silent).map(({ id }) => id);
}

/** How many of those who decide answer, and how many have to; 0 where no majority of all is needed. */
function quorumOf(
  { id, system, view, peers }: Node,
  silent: readonly NodeId[],
): { readonly answer: number; readonly all: number; readonly needed: number } {
  const voters = view.members?.voters ?? [id, ...peers.map((peer) => peer.id)];
  const answer = voters.filter((node) => !silent.includes(node)).length;
  const decides = system.family === 'majority' && system.hasLeader;
  return { answer, all: voters.length, needed: decides ? Math.floor(voters.length / 2) + 1 : 0 };
}
