import { keysOf, lookUp } from '../base/table.ts';
import type { NodeId, OperationRecord } from '../sim/operation.ts';
import { isOverwritten } from './anomalies.ts';
import { t } from './messages.ts';
import type { Note } from './model.ts';
import type { SceneContext } from './subject.ts';

/* What the picture of free play chooses for itself, where no lesson says what matters. */

const REQUESTS_MAX = 3;
const NOT_VOTING = ['client', 'spare', 'learner', 'observer', 'cache'];
/** With more recent requests than `calmMax`, only the first of each time slot is followed. */
const BUSY = { calmMax: 8, slotMs: 2000 };

/** The latest few requests, one per node: of students, or of bots while no student has sent one. */
export function followedRequests(subject: SceneContext, lost: ReadonlySet<string>): OperationRecord[] {
  const { simulation, history, options } = subject;
  const { seats } = simulation.class;
  const students = new Set(keysOf(seats).filter((node) => lookUp(seats, node)?.by === 'student'));
  const ofPeople = (operations: readonly OperationRecord[]): readonly OperationRecord[] =>
    operations.some(({ node }) => students.has(node))
      ? operations.filter(({ node }) => students.has(node))
      : operations;
  const recent = ofPeople(history.filter(({ returned }) => (returned ?? Infinity) > options.since));
  // In a busy class, taking the very latest would replace each request before it can be read.
  const slotOf = (operation?: OperationRecord): number =>
    Math.floor((operation?.invoked ?? -Infinity) / BUSY.slotMs);
  const isBusy = recent.length > BUSY.calmMax;
  const latest = recent.filter((one, i) => !isBusy || slotOf(one) !== slotOf(recent[i - 1])).reverse();
  // A write may be lost long after it was confirmed, and that is what the class is waiting for.
  const lastLost = ofPeople(history.filter(({ id }) => lost.has(id)))
    .slice(-1)
    .filter((write) => !latest.some(({ node, returned }) => node === write.node && returned === null));
  const followed = new Map<NodeId, OperationRecord>();
  for (const operation of [...lastLost, ...latest])
    if (followed.size < REQUESTS_MAX && !followed.has(operation.node))
      followed.set(operation.node, operation);
  return history.filter((operation) => followed.get(operation.node) === operation);
}

/** True if a later write has taken its place. */
export function isReplaced(subject: SceneContext, operation: OperationRecord): boolean {
  if (subject.options.isLive !== true || !isOverwritten(subject, operation)) return false;
  // A later write of the same value has changed nothing that the class could see.
  const held = lookUp(subject.view(operation.node).data, operation.key)?.values ?? [];
  return !held.includes(operation.value);
}

/** For a leader that no majority can follow any more. */
export function deposedNotes(subject: SceneContext, node: NodeId): Note[] {
  const { plan, world } = subject.simulation;
  const isLeader = subject.view(node).role === 'leader' && subject.isRunning(node);
  if (subject.options.isLive !== true || plan.system.family !== 'majority' || !isLeader) return [];
  const voters = world.nodes.filter((other) => !NOT_VOTING.includes(subject.view(other).role));
  const hasMajority = 2 * voters.filter((other) => subject.reaches(node, other)).length > voters.length;
  return hasMajority && (world.leader ?? node) === node ? [] : [{ text: t('deposed'), tone: 'warning' }];
}
