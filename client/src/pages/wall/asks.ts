import type { NodeId, OperationKind, OperationRecord } from '../../../../shared/sim/operation.ts';
import { isAdministration } from '../../../../shared/sim/operation.ts';
import type { Holdings } from '../../diagrams/stage/cluster/holdings.ts';
import { valueText } from '../../text/operations.ts';
import { askWords as words } from './ask-words.ts';

/** What somebody has asked, and what became of it: the third answer that the last row wants. */
export type Ask = {
  readonly id: string;
  readonly node: NodeId;
  readonly what: string;
  readonly end: OperationRecord['class'] | 'open' | 'lost' | 'gone';
  /** How it ended, in a word or two. */
  readonly word: string;
  /** How long it waits, whole virtual seconds; null where it has ended or has only just begun. */
  readonly seconds: number | null;
};

/** Operations that are looked through for the latest ones: the room forgets what lies further back. */
const LOOK_BACK = 400;
/** An answer is that quick in a healthy cluster: shorter waits are not counted. */
const WAIT_MIN_MS = 1000;
const READS: readonly OperationKind[] = ['read', 'sync', 'watch'];
/** These put one value in the place of another. */
const REPLACES: readonly OperationKind[] = ['write', 'reserve'];
/** Refusals of an application, which say why in plain words: `sold out: 0 left`. */
const PLAIN = /^(taken by [^:]+|held by [^:]+|sold out|insufficient funds)/;

export type Asking = {
  readonly operations: readonly OperationRecord[];
  /** Virtual time. */
  readonly now: number;
  /** Ids of writes that were answered with ok and are in no replica any more. */
  readonly lost: ReadonlySet<string>;
  /** Nodes where a person sits: what bots ask comes after that. */
  readonly people: ReadonlySet<NodeId>;
  readonly holdings: Holdings;
};

/** What was asked last at these nodes, at most once for each: first people's, those that wait or were lost before others. */
export function asksOf(
  { operations, now, lost, people, holdings }: Asking,
  nodes: readonly NodeId[],
  most: number,
): Ask[] {
  const here = new Set(nodes);
  const latest = new Map<NodeId, { record: OperationRecord; place: number }>();
  for (let i = operations.length - 1; i >= Math.max(0, operations.length - LOOK_BACK); i--) {
    const record = operations[i];
    if (record === undefined || !here.has(record.node) || isAdministration(record.kind)) continue;
    const known = latest.get(record.node);
    const isWorse =
      known !== undefined &&
      lost.has(record.id) &&
      !lost.has(known.record.id) &&
      known.record.returned !== null;
    if (known === undefined || isWorse) latest.set(record.node, { record, place: i });
  }
  const weigh = ({ record, place }: { record: OperationRecord; place: number }): number =>
    place +
    (people.has(record.node) ? 4 : 0) * LOOK_BACK +
    (record.returned === null || lost.has(record.id) ? 2 * LOOK_BACK : 0);
  return [...latest.values()]
    .sort((a, b) => weigh(b) - weigh(a))
    .slice(0, most)
    .map(({ record }) =>
      askOf(record, now, lost.has(record.id) ? 'lost' : isReplaced(record, holdings) ? 'gone' : record.class),
    );
}

function askOf(record: OperationRecord, now: number, end: Exclude<Ask['end'], 'open'>): Ask {
  const { id, node, returned, invoked } = record;
  const ask = { id, node, what: words.what(record) };
  if (returned === null) {
    const isWaiting = now - invoked >= WAIT_MIN_MS;
    const word = record.kind === 'watch' ? words.watches : isWaiting ? words.waits : words.asks;
    return { ...ask, end: 'open', word, seconds: isWaiting ? Math.floor((now - invoked) / 1000) : null };
  }
  return { ...ask, end, word: endOf(record, end), seconds: null };
}

/** Whether a value that was saved is held by nobody any more: somebody has put another one in its place. */
function isReplaced(
  { kind, key, value, returned, class: outcome }: OperationRecord,
  { at }: Holdings,
): boolean {
  if (!REPLACES.includes(kind) || returned === null || outcome !== 'ok' || value === null) return false;
  const held = [...at.values()].flatMap((shown) => shown.get(key) ?? []);
  return held.length > 0 && !held.some(({ text }) => text === String(value));
}

function endOf(record: OperationRecord, end: Exclude<Ask['end'], 'open'>): string {
  const { kind, result, error } = record;
  if (end === 'fail' && kind === 'read') return words.unanswered;
  if (end !== 'ok') return PLAIN.exec(error ?? '')?.[0] ?? words.ends[end];
  if (result?.applied === false) return words.notApplied;
  if (!READS.includes(kind)) return words.done[kind] ?? words.ends.ok;
  const values = result?.values ?? (result?.value === undefined ? [] : [result.value]);
  return values.length === 0 ? valueText(null) : values.map(valueText).join(' | ');
}
