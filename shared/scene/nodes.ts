import type { Command } from '../engine/command.ts';
import type { NodeId } from '../sim/operation.ts';
import { STATE_FACT } from '../systems/redis-cluster/view.ts';
import type { Holding, Note, SceneNode, SceneRequest } from './model.ts';
import type { Overlay } from './overlay.ts';
import type { Subject } from './subject.ts';
import { shownValues, textOf } from './values.ts';
import { sceneWords as words } from './words.ts';

const LEADING_ROLES = ['leader', 'primary', 'master'];
const ORDINARY_ROLES = ['follower', 'replica', 'shard'];
const ELECTING_ROLES = ['candidate', 'pre-candidate', 'looking'];

export function sceneNode(
  subject: Subject,
  overlay: Overlay,
  node: NodeId,
  requests: readonly SceneRequest[],
): SceneNode {
  const status = statusOf(subject, node);
  const { notes = [], role = roleOf(subject, node), ...detail } = overlay.node?.(node) ?? {};
  return {
    ids: [node],
    label: subject.label(node),
    status,
    role: status === 'up' ? role : words.status[status],
    isLeader:
      status === 'up' &&
      LEADING_ROLES.includes(subject.view(node).role) &&
      !isOtherShard(subject, node) &&
      !isStopped(subject, node),
    isClient: subject.view(node).role === 'client',
    isFocused: subject.options.focus.includes(node),
    holdings: holdingsOf(subject, overlay, node),
    log: [],
    meter: null,
    ...detail,
    notes: [...notes, ...subject.options.planned.flatMap((command) => plannedNote(subject, command, node))],
    requests,
  };
}

function statusOf(subject: Subject, node: NodeId): SceneNode['status'] {
  const { up, paused } = subject.simulation.world.node(node);
  if (!up) return 'crashed';
  if (paused) return 'frozen';
  return subject.view(node).role === 'spare' ? 'spare' : 'up';
}

/** In a system where each key has one owner, a node that keeps none of the keys in view plays no part. */
function isOtherShard(subject: Subject, node: NodeId): boolean {
  return (
    subject.simulation.plan.system.family === 'owner' &&
    subject.keys.every((key) => !subject.copies(key).has(node))
  );
}

/** A Redis Cluster node that refuses every request, as one does on the minority side of a partition. */
function isStopped(subject: Subject, node: NodeId): boolean {
  return subject.fact(node, STATE_FACT) === 'fail';
}

function roleOf(subject: Subject, node: NodeId): string | null {
  const { role, leader } = subject.view(node);
  if (ELECTING_ROLES.includes(role)) return words.noLeader;
  if (role === 'leader') return words.leaders[subject.simulation.plan.system.id] ?? role;
  if (role === 'master' && isOtherShard(subject, node)) return null;
  if (role === 'master' && isStopped(subject, node)) return words.stoppedMaster;
  if (role === 'client' && subject.storyName(node) !== undefined) return null;
  // Where there are several masters, a replica means little without its own.
  if (role === 'replica' && leader !== null && subject.simulation.plan.system.family === 'owner')
    return isOtherShard(subject, node) ? null : words.replicaOf(subject.label(leader));
  return ORDINARY_ROLES.includes(role) ? null : role;
}

function holdingsOf(subject: Subject, overlay: Overlay, node: NodeId): Holding[] {
  const earlier = subject.options.earlier?.at(-1)?.groups.flatMap(({ nodes }) => nodes) ?? [];
  const before = earlier.find(({ ids }) => ids.includes(node));
  const hadNoCopy = before?.holdings.length === 1 && before.holdings[0]?.values.length === 0;
  const holdings = subject.keys.flatMap((key): Holding[] => {
    const copy = subject.copies(key).get(node);
    if (copy === undefined) return [];
    const values = shownValues(subject, key, copy.values).map((value) => {
      const standIn: Note = { text: words.standIn, tone: 'warning' };
      if (copy.isStandIn) return { ...value, tag: standIn };
      return value.isEmpty ? value : { ...value, tag: overlay.tag?.(node, key) ?? null };
    });
    const old = before?.holdings.find((holding) => holding.key === key)?.values ?? [];
    const wasInView = earlier.some((other) => other.holdings.some((holding) => holding.key === key));
    const isChanged = old.length > 0 ? textOf(old) !== textOf(values) : hadNoCopy && wasInView;
    const isReplaced = [old, values].every(
      ([first, second]) => first?.items === null && second === undefined,
    );
    const isInStore = key.includes('/') && subject.storyName(key) !== undefined;
    const needsLabel =
      subject.keys.length > 1 || isInStore || values.some(({ text }) => /^-?\d+$/.test(text));
    return [
      {
        key,
        label: needsLabel ? keyLabel(subject, key) : null,
        values,
        isChanged,
        was: isChanged && isReplaced && old[0]?.isEmpty === false ? textOf(old) : null,
      },
    ];
  });
  const [key] = subject.keys;
  const isExpected = !['client', 'coordinator'].includes(subject.view(node).role);
  if (holdings.length > 0 || key === undefined || !isExpected) return holdings;
  return [{ key, label: null, values: [], isChanged: false, was: null }];
}

/** A key without the name of its store. */
export function keyLabel(subject: Subject, key: string): string {
  return subject.storyName(key) ?? key.slice(key.lastIndexOf('/', key.length - 2) + 1);
}

function plannedNote({ simulation }: Subject, command: Command, node: NodeId): Note[] {
  if (!('node' in command) || command.node !== node) return [];
  const note = (text: string): Note[] => [{ text, tone: 'warning', icon: 'planned' }];
  switch (command.kind) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return note(words.planned[command.kind]);
    case 'skew':
      return note(words.planned.clock(command.offset - simulation.world.node(node).clockOffset));
    case 'jump':
      return note(words.planned.clock(command.by));
    default:
      return [];
  }
}
