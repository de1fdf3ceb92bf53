import { keysOf } from '../../base/table.ts';
import { isAdministration, type NodeId, type OperationRecord } from '../../sim/operation.ts';
import type { Meter, Note } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { sceneWords } from '../words.ts';
import { copies } from './copies.ts';
import { quorumRule, type QuorumRule } from './quorum-rules.ts';

const words = sceneWords.quorum;

export function quorum(subject: Subject): Overlay {
  const rules = new Map<string, QuorumRule | null>();
  const ruleFor = (key: string): QuorumRule | null => {
    if (!rules.has(key)) rules.set(key, quorumRule(subject, key));
    return rules.get(key) ?? null;
  };
  const hasStores = keysOf(subject.fold.header.stores ?? {}).length > 0;
  // With several stores no one rule holds for a whole side.
  const rule = hasStores ? null : ruleFor(subject.keys[0] ?? '');
  if (rule === null && !hasStores) return copies(subject);
  const request: Overlay['request'] = (operation) => {
    const own = isAdministration(operation.kind) ? null : ruleFor(operation.key);
    return {
      meter: own === null ? null : requestMeter(subject, own, operation, own.isMajority && !hasStores),
    };
  };
  if (rule === null) return { request };
  const summary: Note[] = [{ text: describeRule(subject, rule), tone: 'plain' }];
  if (!rule.isMajority || subject.isQuestion) return { request, summary };
  const { world } = subject.fold;
  if (world.wholeSince === null)
    return { request, summary, group: (nodes) => sideMeter(subject, rule, nodes) };
  return { request, summary, meter: sideMeter(subject, rule, world.nodes) };
}

function describeRule(subject: Subject, { replicas, isMajority, need }: QuorumRule): string {
  const { length } = replicas;
  const needs = (isRead: boolean): number[] => {
    const sent = subject.history.filter(({ kind }) => (kind === 'read') === isRead);
    const planned = subject.options.planned.flatMap((command) =>
      command.kind === 'operate' && (command.operation.kind === 'read') === isRead ? [command.operation] : [],
    );
    const counts = [...sent, ...planned].map(({ options }) => need(isRead, options ?? {}));
    return counts.length === 0 ? [need(isRead, {})] : [...new Set(counts)];
  };
  const [writes, reads] = [needs(false), needs(true)];
  if (isMajority) {
    const majority = Math.floor(length / 2) + 1;
    return writes.every((count) => count === majority)
      ? words.majorityRule(majority, length)
      : words.majority(majority, length);
  }
  // Without a read so far, the default says nothing about the reads to come.
  const hasRead =
    subject.history.some(({ kind }) => kind === 'read') ||
    subject.history.every(({ options }) => options === null);
  const only = (counts: readonly number[]): number | null =>
    counts.length === 1 ? (counts[0] ?? null) : null;
  return words.rule(
    length,
    subject.history.length === 0 ? null : only(writes),
    hasRead && subject.history.length > 0 ? only(reads) : null,
  );
}

function reachOf(subject: Subject, { replicas, isSloppy }: QuorumRule, from: NodeId): number {
  const candidates = isSloppy
    ? subject.fold.world.nodes.filter((node) => subject.view(node).role !== 'spare')
    : replicas;
  return Math.min(replicas.length, candidates.filter((node) => subject.reaches(from, node)).length);
}

function sideMeter(subject: Subject, rule: QuorumRule, nodes: readonly NodeId[]): Meter | null {
  const from = nodes.find((node) => subject.isRunning(node));
  if (from === undefined) return null;
  const of = rule.replicas.length;
  const need = Math.floor(of / 2) + 1;
  const have = reachOf(subject, rule, from);
  const { leader } = subject.fold.world;
  // In a partial partition a node can reach a majority and still not the leader that this majority follows.
  const isShutOut =
    have >= need &&
    leader !== null &&
    !subject.reaches(from, leader) &&
    reachOf(subject, rule, leader) >= need;
  const text = isShutOut ? words.leaderOutOfReach : words.side(have, of, have >= need);
  return { kind: 'count', have, need, of, text, tone: have >= need && !isShutOut ? 'good' : 'bad' };
}

function requestMeter(
  subject: Subject,
  rule: QuorumRule,
  operation: OperationRecord,
  hasSides: boolean,
): Meter | null {
  const of = rule.replicas.length;
  const need = rule.need(operation.kind === 'read', operation.options ?? {});
  if ((hasSides && need === Math.floor(of / 2) + 1) || !subject.sawCurrentNetwork(operation)) return null;
  const have = reachOf(subject, rule, operation.node);
  // A count that contradicts the outcome is not its cause: the links were different then, or something else decided.
  if (operation.returned !== null && (operation.class === 'ok') !== have >= need) return null;
  return {
    kind: 'count',
    have,
    need,
    of,
    text: words.request(have, need),
    tone: have >= need ? 'good' : 'bad',
  };
}
