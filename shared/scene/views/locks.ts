import { openingValue } from '../../analysis/copies.ts';
import { lookUp } from '../../base/table.ts';
import { outcomeOf } from '../../describe/outcome.ts';
import type { NodeId } from '../../sim/operation.ts';
import { valuesHeld } from '../anomalies.ts';
import type { Note } from '../model.ts';
import type { NodeDetail, Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { sceneWords } from '../words.ts';

const words = sceneWords.locks;

export function locks(subject: Subject): Overlay {
  const isLocked = (node: NodeId, key: string): boolean =>
    lookUp(subject.view(node).data, key)?.version.startsWith('locked') === true;
  const { nodes } = subject.simulation.world;
  const isInDoubt = nodes.some((node) => subject.view(node).role === 'in doubt');
  const isKeyLocked = (key: string): boolean => nodes.some((node) => isLocked(node, key));
  const doubt: Note[] = isInDoubt ? [{ text: words.inDoubt, tone: 'plain', isDetail: true }] : [];
  return {
    node: (node) => ({
      ...detailOf(subject, node),
      // Each account lives on one node, so "no copy" would be on all the others.
      ...(subject.keys.some((key) => subject.copies(key).has(node)) ? {} : { holdings: [] }),
    }),
    // Whether an account can still be read is what a question here asks.
    tag: (node, key) =>
      isLocked(node, key) && !subject.isQuestion ? { text: words.locked, tone: 'bad', icon: 'lock' } : null,
    request: (operation) => {
      const outcome = outcomeOf(operation);
      const cause = 'cause' in outcome ? outcome.cause : null;
      const hasWaited = outcome.kind === 'pending' || cause === 'vote-timeout';
      const isBlocked = hasWaited ? isKeyLocked(operation.key) : cause === 'locked';
      return { notes: isBlocked ? [{ text: words.blocked, tone: 'bad', icon: 'lock' }] : [] };
    },
    summary: subject.isQuestion ? [] : subject.keys.some(isKeyLocked) ? doubt : totalOf(subject),
  };
}

/** The money in the accounts in view, provided that no transfer has involved any other. */
function totalOf(subject: Subject): Note[] {
  const { keys, history, simulation } = subject;
  const transfers = history.filter(({ kind }) => kind === 'transfer');
  const isClosed = transfers.every(({ key, to = key }) => keys.includes(key) && keys.includes(to));
  const isSettled = transfers.every(({ returned }) => returned !== null);
  if (transfers.length === 0 || !isClosed || !isSettled || !subject.isHistoryComplete) return [];
  let [sum, opening] = [0, 0];
  for (const key of keys) {
    const start = openingValue(simulation.plan.workload, key);
    const balance = valuesHeld(subject, key)[0] ?? start;
    if (start === null || typeof balance !== 'number') return [];
    sum += balance;
    opening += start;
  }
  const { total, wrongTotal } = sceneWords.accounts;
  return [
    sum === opening ? { text: total(sum), tone: 'good' } : { text: wrongTotal(sum, opening), tone: 'bad' },
  ];
}

function detailOf(subject: Subject, node: NodeId): NodeDetail {
  const { facts } = subject.view(node);
  const find = (pattern: RegExp): string | undefined => facts.find(([label]) => pattern.test(label))?.[1];
  const notes: Note[] = [];
  const willCrash = subject.options.planned.some(
    (command) =>
      command.kind === 'operate' &&
      command.node === node &&
      command.operation.options?.['crash'] !== undefined,
  );
  if (willCrash) notes.push({ text: sceneWords.planned.crash, tone: 'warning', icon: 'planned' });
  const prepared = find(/^prepared for /);
  const guess = /^decided for itself: (\w+)/.exec(prepared ?? '')?.[1];
  if (guess !== undefined)
    return { role: null, notes: [{ text: sceneWords.accounts.guessed(guess), tone: 'warning' }] };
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
