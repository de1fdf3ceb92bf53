import { keepsCopies } from '#shared/analysis/empty-copy.ts';
import { keysOf, lookUp } from '#shared/base/table.ts';
import { ownCopy, pendingWrite } from '#shared/describe/own-copy.ts';
import { keyName, nodeName } from '#shared/describe/story-names.ts';
import { t as sceneText } from '#shared/scene/messages.ts';
import type { Holding, LogEntry, Note, SceneNode } from '#shared/scene/model.ts';
import { roleLabel } from '#shared/scene/names.ts';
import { slip } from '#shared/scene/overlay.ts';
import { timeOfDay } from '#shared/scene/units/units.ts';
import { t as viewText } from '#shared/scene/views/messages.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import { storeName } from '#shared/systems/stores/parts.ts';
import { systemFor } from '#shared/systems/system.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { Subject } from './model.ts';
import { drawnValues } from './values.ts';

const LEADING_ROLES = ['leader', 'primary', 'master'];
const ORDINARY_ROLES = ['follower', 'replica', 'shard', 'resource'];
const ELECTING_ROLES = ['candidate', 'pre-candidate', 'looking'];
const LOG_CELLS_MAX = 3;

/** The student's own node: its copy, its role, and what it believes about locks and transactions. */
export function ownState(subject: Subject): SceneNode {
  const { nodeView, view: slideView } = subject;
  const { id, up, paused, labels, system } = nodeView;
  const view = viewInFocus(subject);
  const status = !up ? 'crashed' : paused ? 'frozen' : view.role === 'spare' ? 'spare' : 'up';
  const holdings = holdingsOf(subject);
  const showsLog = slideView.kind === 'log' || slideView.kind === 'votes';
  // A server may keep the write-ahead log of a key that another one serves.
  const hasOnlyLog = system.family === 'owner' && holdings.every(({ values }) => values.length === 0);
  const log = showsLog || hasOnlyLog ? logOf(subject, view) : [];
  const { votes } = view.transaction ?? {};
  return {
    ids: [id],
    label: nodeName(labels, id),
    status,
    role: status === 'up' ? roleOf(subject, view) : sceneText(`status.${status}`),
    isLeader: status === 'up' && LEADING_ROLES.includes(view.role) && view.isRefusing !== true,
    ...(slideView.kind === 'votes' && view.term !== null && { term: view.term }),
    isClient: view.role === 'client',
    isFocused: true,
    // As on the wall, a log stands in place of the values, unless each key has its own server.
    holdings: log.length > 0 && (system.family !== 'owner' || hasOnlyLog) ? [] : holdings,
    log,
    notes: [...lockNotes(nodeView), ...transactionNotes(view)],
    meter:
      votes === undefined
        ? null
        : { kind: 'count', ...votes, need: votes.of, text: viewText('locks.votes', votes), tone: 'plain' },
    requests: [],
  };
}

/** A node has a role in each of its stores. If all keys in view belong to one, only that one counts. */
export function viewInFocus({ nodeView: { view }, keys }: Subject): ReplicaView {
  const parts = view.parts ?? {};
  const [store, ...others] = new Set(keys.map((key) => storeName(parts, key)));
  return store === undefined || others.length > 0 ? view : (lookUp(parts, store) ?? view);
}

/** Whether the cluster's configuration lets a node store a key. */
export function isReplica({ system, nodes, knobs }: OwnNodeView, key: string, node: NodeId): boolean {
  return system.placement?.(key, nodes, knobs)?.includes(node) ?? true;
}

function roleOf({ nodeView }: Subject, { role, roleName = role }: ReplicaView): string | null {
  if (ELECTING_ROLES.includes(role))
    return role === 'candidate' ? viewText('votes.candidate') : sceneText('noLeader');
  const text = roleLabel(roleName);
  const repeatsName = nodeName(nodeView.labels, nodeView.id).toLowerCase() === text.toLowerCase();
  const isOnlyCopy = nodeView.system.id === 'single-copy' && role !== 'client';
  return ORDINARY_ROLES.includes(role) || repeatsName || isOnlyCopy ? null : text;
}

function holdingsOf(subject: Subject): Holding[] {
  const { nodeView, keys } = subject;
  const holdings = keys.flatMap((key) => holdingOf(subject, key) ?? []);
  const [key] = keys;
  const isExpected = keepsCopies(nodeView.view) && nodeView.view.role !== 'coordinator';
  if (holdings.length > 0 || key === undefined || !isExpected) return holdings;
  // The wall draws this as "no copy".
  return [{ key, label: null, values: [], isChanged: false, was: null }];
}

function holdingOf(subject: Subject, key: string): Holding | null {
  const { nodeView, activity, keys } = subject;
  const { id, view, system, workload, labels } = nodeView;
  const named = activity.keys.find((one) => one.key === key);
  const { values: stored, keptFor } = ownCopy(view, key, named?.opening);
  // Where a master assigns the keys, an empty node cannot tell which of them would be its own.
  const isAssigned = system.placement === undefined && systemFor(system, key).judgeKey !== undefined;
  const isOwner = keepsCopies(view) && !isAssigned && isReplica(nodeView, key, id);
  if (stored.length === 0 && !isOwner) return null;
  const tag = keptFor === null ? tagOf(subject, key) : hintTag(nodeName(labels, keptFor));
  const isUncommitted = lookUp(view.data, key)?.isUncommitted === true;
  const values = drawnValues(workload, key, stored).map((value) =>
    value.isEmpty ? value : { ...value, tag, ...(isUncommitted && { state: 'uncommitted' as const }) },
  );
  const write = pendingWrite(view, key);
  const [pending] = write === undefined ? [] : drawnValues(workload, key, [write]);
  const hint = keptFor === null ? view.hints?.findLast((one) => one.key === key) : undefined;
  const [hinted] = hint === undefined ? [] : drawnValues(workload, key, hint.values);
  return {
    key,
    label: keys.length > 1 ? (named?.label ?? keyName(labels, key)) : null,
    values,
    isChanged: false,
    was: null,
    ...(pending && { pending: { ...pending, state: 'uncommitted' } }),
    ...(hint && hinted && { hint: { ...hinted, tag: hintTag(nodeName(labels, hint.owner)) } }),
  };
}

function hintTag(owners: string): Note {
  const text = sceneText('keptFor', { owners });
  return { text, tone: 'warning', badge: { icon: 'hint', text } };
}

/** The timestamp of the node's copy, on a slide that is about timestamps. */
export function shownTimestamp({ nodeView, view }: Subject, key: string): number | undefined {
  const isShown = view.kind === 'clocks' || view.timestamps === true;
  return isShown ? lookUp(nodeView.view.data, key)?.timestamp : undefined;
}

function tagOf(subject: Subject, key: string): Note | null {
  const { isLocked } = lookUp(subject.nodeView.view.data, key) ?? {};
  if (isLocked === true) return { text: viewText('locks.locked'), tone: 'bad', icon: 'lock' };
  const timestamp = shownTimestamp(subject, key);
  return timestamp === undefined ? null : { text: timeOfDay(timestamp), tone: 'plain' };
}

function logOf({ nodeView: { workload, labels }, keys }: Subject, { log = [] }: ReplicaView): LogEntry[] {
  return log
    .filter(({ key }) => keys.includes(key))
    .slice(-LOG_CELLS_MAX)
    .flatMap(({ key, value, ...cell }) =>
      drawnValues(workload, key, [value]).map(({ text, label = text }) => ({
        ...cell,
        text,
        valueLabel: label,
        label: keys.length > 1 ? keyName(labels, key) : null,
      })),
    );
}

/** A client believes that it holds a lock until it gives it back, and only the lock service sees a lease run out. */
function lockNotes({ view, history, knobs, labels, machine, now, up }: OwnNodeView): Note[] {
  const isFenced = knobs['checkTokens'] === true;
  const tokenNotes = (token: number | undefined): Note[] =>
    isFenced && token !== undefined ? [{ text: viewText('lease.token', { token }), tone: 'plain' }] : [];
  const notes: Note[] = [];
  const last = history.findLast(
    ({ kind, class: outcome, returned }) =>
      kind === 'unlock' || (kind === 'lock' && returned !== null && outcome === 'ok'),
  );
  if (last?.kind === 'lock' && (up || machine.hasClient === true))
    notes.push(
      { text: viewText('lease.belief'), tone: 'plain', icon: 'lock' },
      ...tokenNotes(last.result?.token),
    );
  if (view.role.startsWith('lock service')) {
    const leases = view.leases ?? {};
    const lease = keysOf(leases)
      .flatMap((lock) => lookUp(leases, lock) ?? [])
      .find(({ until }) => until > now + machine.clockOffset);
    // A holder's name can carry the number of its acquisition.
    const node = lease && nodeName(labels, lease.holder.replace(/#\d+$/, ''));
    const text = node === undefined ? viewText('lease.free') : viewText('lease.holder', { node });
    notes.push(slip(text, node === undefined ? 'unlocked' : 'lock', 'plain'), ...tokenNotes(lease?.token));
  }
  const { highestToken: token = 0 } = view;
  if (isFenced && token > 0) notes.push({ text: viewText('lease.highestToken', { token }), tone: 'plain' });
  return notes;
}

function transactionNotes({ transaction = {} }: ReplicaView): Note[] {
  const { doubt, isCommitting } = transaction;
  if (doubt === 'wait') return [slip(viewText('locks.prepared'), 'ok', 'plain')];
  if (doubt !== undefined)
    return [slip(viewText('accounts.guessed', { option: doubt }), 'unanswered', 'warning')];
  return isCommitting === true ? [slip(viewText('locks.committed'), 'ok', 'good')] : [];
}
