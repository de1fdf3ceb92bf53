import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Note } from '../model.ts';
import type { NodeDetail, Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { sceneWords } from '../words.ts';

const words = sceneWords.locks;

export function locks(subject: Subject): Overlay {
  const isLocked = (node: NodeId, key: string): boolean =>
    lookUp(subject.view(node).data, key)?.version.startsWith('locked') === true;
  const { nodes } = subject.fold.world;
  const isInDoubt = nodes.some((node) => subject.view(node).role === 'in doubt');
  return {
    node: (node) => detailOf(subject, node),
    // Whether an account can still be read is what a question here asks.
    tag: (node, key) =>
      isLocked(node, key) && !subject.isQuestion ? { text: words.locked, tone: 'bad', icon: 'lock' } : null,
    request: ({ key, returned, error }) => {
      const isBlocked =
        returned === null ? nodes.some((node) => isLocked(node, key)) : /\block/i.test(error ?? '');
      return { notes: isBlocked ? [{ text: words.blocked, tone: 'bad', icon: 'lock' }] : [] };
    },
    summary: isInDoubt && !subject.isQuestion ? [{ text: words.inDoubt, tone: 'plain', isDetail: true }] : [],
  };
}

function detailOf(subject: Subject, node: NodeId): NodeDetail {
  const { facts } = subject.view(node);
  const find = (pattern: RegExp): string | undefined => facts.find(([label]) => pattern.test(label))?.[1];
  const notes: Note[] = [];
  const prepared = find(/^prepared for /);
  if (prepared !== undefined) {
    const pending = [...prepared.matchAll(/=(-?\d+)/g)].map(([, balance]) => balance).join(', ');
    notes.push({ text: words.prepared, tone: 'plain' });
    if (pending !== '') notes.push({ text: words.pending(pending), tone: 'plain' });
  }
  if (find(/ is committed, /) !== undefined) notes.push({ text: words.committed, tone: 'good' });
  const [have, of] =
    find(/^votes for /)
      ?.split(' of ')
      .map(Number) ?? [];
  if (have === undefined || of === undefined) return { notes };
  notes.push({ text: words.undecided, tone: 'warning' });
  return { notes, meter: { kind: 'count', have, need: of, of, text: words.votes(have, of), tone: 'plain' } };
}
