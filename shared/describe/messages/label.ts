import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { Stored } from '../../sim/operation.ts';

/** A message as a student sees it on an arrow. */
export type MessageLabel = {
  /**
   * data: carries a value or an order (write, commit, hint, repair, lock). query: asks (read, vote request, prepare).
   * ack: agrees or confirms. refusal: says no, or is an error. background: periodic upkeep.
   */
  readonly role: 'data' | 'query' | 'ack' | 'refusal' | 'background';
  /** One short lower-case word, rarely two. The same idea has the same word in every system. */
  readonly word: string;
  /** The key that it concerns, as requests and `ReplicaView.data` name it. Null if none, several or unknown. */
  readonly key: string | null;
  /** What it carries, as users know it: several values for siblings, none if it carries nothing. */
  readonly values: readonly Stored[];
};

type Build = (word: string, key?: string | null, values?: readonly Stored[]) => MessageLabel;

function withRole(role: MessageLabel['role']): Build {
  return (word, key = null, values = []) => ({ role, word, key, values });
}

export const data = withRole('data');
export const query = withRole('query');
export const ack = withRole('ack');
export const refusal = withRole('refusal');
export const background = withRole('background');

export const OK = ack('ok');
export const NO = refusal('no');
export const ERROR = refusal('error');
export const REDIRECT = refusal('redirect');
export const HEARTBEAT = background('heartbeat');
export const GOSSIP = background('gossip');
export const CONNECT = background('connect');
export const RENEW = background('renew');
export const COMPARE = background('compare');
export const PRE_VOTE = background('pre-vote');
export const VOTE_REQUEST = query('vote?');
export const VOTE = ack('vote');
/** An administrator's request for the cluster's state, or the answer. Tools poll with these. */
export const STATUS = background('status');

export function read({ key }: { readonly key: string }): MessageLabel {
  return query('read', key);
}

export function confirm({ key }: { readonly key: string }): MessageLabel {
  return ack('ok', key);
}

/** A key's new state. Without a value, it is a deletion. */
export function write(key: string, values: readonly Stored[]): MessageLabel {
  const present = values.filter((value) => value !== null);
  return data(present.length === 0 ? 'delete' : 'write', key, present);
}

/** The answer to a read. */
export function found(values: readonly Stored[], key: string | null = null): MessageLabel {
  const present = values.filter((value) => value !== null);
  return data(present.length === 0 ? 'nothing' : 'value', key, present);
}

/** A write that travels for a special reason, such as a hint or a repair. A deletion keeps its own word. */
export function reworded(word: string, label: MessageLabel): MessageLabel {
  return label.word === 'delete' ? label : { ...label, word };
}

export function inBackground(label: MessageLabel): MessageLabel {
  return { ...label, role: 'background' };
}

/** The values of the versions that are not tombstones. */
export function liveValues(
  versions: readonly { readonly value: Stored; readonly deleted: boolean }[],
): readonly Stored[] {
  return versions.filter(({ deleted }) => !deleted).map(({ value }) => value);
}

/** A batch with more keys than this shows no values: they would not fit on an arrow. */
const MAX_BATCH_KEYS = 3;

/** One label for several changes, oldest first. Of several changes to one key, it shows the last. */
export function batch(labels: readonly MessageLabel[]): MessageLabel | null {
  const latest = new Map<string, MessageLabel>();
  for (const label of labels) if (label.key !== null) latest.set(label.key, label);
  const changes = [...latest.values()];
  if (changes.length <= 1) {
    return changes[0] ?? labels.findLast(({ role }) => role !== 'background') ?? labels.at(-1) ?? null;
  }
  if (changes.length > MAX_BATCH_KEYS) return data('copy');
  const isAllWrites = changes.every(({ word }) => word === 'write');
  const values = changes.flatMap((change) => (change.word === 'write' ? change.values : []));
  return data(isAllWrites ? 'write' : 'copy', null, values);
}

/** A transfer of several keys' states. */
export function transfer<T>(
  word: string,
  entries: readonly (readonly [key: string, held: T])[],
  valuesIn: (held: T) => readonly Stored[],
): MessageLabel {
  if (entries.length > MAX_BATCH_KEYS) return data(word);
  const label = batch(entries.map(([key, held]) => write(key, valuesIn(held))));
  return label === null ? data(word) : reworded(word, label);
}

export function entriesOf<T>(table: Readonly<Table<T>>): (readonly [key: string, held: T])[] {
  return keysOf(table).flatMap((key) => {
    const held = lookUp(table, key);
    return held === undefined ? [] : [[key, held] as const];
  });
}
