import { keysOf, lookUp } from '#shared/base/table.ts';
import { outcomeOf } from '#shared/describe/outcome.ts';
import { keyName, nodeName, type Labels } from '#shared/describe/story-names.ts';
import { valuesText, valueText } from '#shared/describe/values.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { t } from '../messages.ts';
import type { NodeWork } from './node-work.ts';
import type { NodeSnapshot } from './node-snapshot.ts';
import { isReached } from './quorum.ts';

type Node = NodeSnapshot & { readonly work: NodeWork };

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
      since: afterwards(record, node) || lateValueText(record, node),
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
    return t(record.kind === 'lock' ? 'reason.hasLock' : 'reason.hasKey', {
      holder: nodeName(node.labels, holder),
      key: keyName(node.labels, record.key),
    });
  const silent = silentOf(node);
  if (outcome.kind === 'ok' || outcome.kind === 'not-applied') {
    return record.kind === 'read' && silent.length > 0 && askedNobody(record, node)
      ? joinSentences(t('reason.maybeOld'), noAnswerText(silent, node.labels))
      : '';
  }
  const { quorum } = node.work;
  // At the start of an election, answers are merely on their way.
  if (silent.length > 0 && quorum !== null && !isReached(quorum))
    return t('reason.tooFew', { ...quorum, all: quorum.voters });
  if (silent.length > 0) return noAnswerText(silent, node.labels);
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
  return t('reason.holds', { key: keyName(node.labels, record.key), value: valueText(value) });
}

/** Explains why a read and the copy beside it differ, if the copy's value is known to have arrived later. */
function lateValueText(record: OperationRecord, { view, messages }: Node): string {
  const outcome = outcomeOf(record);
  const held = lookUp(view.data, record.key)?.values;
  if (record.kind !== 'read' || outcome.kind !== 'ok' || held === undefined) return '';
  const value = valuesText(held);
  const arrivals = messages.filter(
    ({ direction, label }) =>
      direction === 'received' && label.key === record.key && valuesText(label.values) === value,
  );
  const isLate =
    arrivals.length > 0 && arrivals.every(({ firstAt }) => firstAt > (record.returned ?? Infinity));
  return isLate && value !== valuesText(outcome.values) ? t('reason.arrivedLater', { value }) : '';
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

export function noAnswerText(nodes: readonly NodeId[], labels: Labels): string {
  return nodes.length > 3
    ? t('reason.noAnswerFromMany', { count: nodes.length })
    : t('reason.noAnswerFrom', {
        nodes: formatList(
          nodes.map((node) => nodeName(labels, node)),
          'commas',
        ),
      });
}

/** The peers whose silence can hold a request up. */
function silentOf({ work }: Node): NodeId[] {
  return [...work.silent];
}
