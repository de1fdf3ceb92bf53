import type { OperationKind, OperationRecord, Result } from '../../../../shared/sim/operation.ts';
import { valueText } from '../../text/operations.ts';

/** What was asked, and what an operation that succeeds has done with it. No name: the value itself, or the key. */
const DEEDS: Readonly<Record<OperationKind, readonly [done: string, what?: string]>> = {
  read: ['answered', 'your read'],
  watch: ['answered', 'your watch request'],
  sync: ['done', 'your sync'],
  write: ['saved'],
  cas: ['saved'],
  create: ['created'],
  add: ['added'],
  append: ['added'],
  remove: ['removed'],
  delete: ['deleted'],
  increment: ['counted', 'your increment'],
  like: ['counted', 'your like'],
  post: ['posted', 'your post'],
  send: ['sent', 'your message'],
  lock: ['locked for you'],
  unlock: ['unlocked'],
  reserve: ['reserved for you'],
  transfer: ['paid', 'your money'],
  checkout: ['placed', 'your order'],
  join: ['added to the cluster'],
  leave: ['removed from the cluster'],
  lead: ['made the leader'],
  reshard: ['moved'],
};

/** Operations on the key as a whole: their value, where there is one, is only who asks. */
const OF_KEY: ReadonlySet<OperationKind> = new Set(['lock', 'reserve']);

function subject({ kind, key, value }: Pick<OperationRecord, 'kind' | 'key' | 'value'>): string {
  const [, what] = DEEDS[kind];
  return what ?? (value === null || OF_KEY.has(kind) ? key : `“${valueText(value)}”`);
}

/** Sentences on what became of an operation, for somebody who has never heard of a quorum. */
export const fate = {
  ok: (record: OperationRecord) =>
    isRead(record)
      ? `${record.key}: ${valuesText(record.result)}`
      : begin(`${subject(record)} was ${DEEDS[record.kind][0]}.`),
  fail: (record: OperationRecord) => begin(`${subject(record)} was not ${DEEDS[record.kind][0]}.`),
  info: (record: OperationRecord) => `We don’t know whether ${subject(record)} was ${DEEDS[record.kind][0]}.`,
  waits: 'Waiting for an answer.',

  has: (holder: string, { kind, key }: OperationRecord) =>
    `${holder} has ${kind === 'lock' ? 'the ' : ''}${key}.`,
  tooFew: (answer: number, all: number, needed: number) =>
    `${answer} of ${all} nodes ${answer === 1 ? 'answers' : 'answer'}, but ${needed} are needed.`,
  noAnswer: (nodes: readonly string[]) =>
    nodes.length > 3 ? `No answer from ${nodes.length} nodes.` : `No answer from ${nodes.join(', ')}.`,
  noLeader: 'There is no leader yet.',
  maybeOld: 'This may be stale.',

  isThere: (key: string, value: string) => `It was saved: your node now holds ${key} = ${value}.`,
  isOther: (key: string, value: string) => `Your node now holds ${key} = ${value}.`,
} as const;

/** True for operations whose answer is what somebody wants. */
export function isRead({ kind }: Pick<OperationRecord, 'kind'>): boolean {
  return kind === 'read' || kind === 'watch';
}

/** All values of an answer, siblings side by side; `nothing` where it has none. */
export function valuesText(result: Result | null): string {
  const values = result?.values ?? (result?.value === undefined ? [] : [result.value]);
  return values.length === 0 ? valueText(null) : values.map(valueText).join(' | ');
}

function begin(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
