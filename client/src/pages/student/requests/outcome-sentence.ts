import { outcomeOf, returnsValue } from '#shared/describe/outcome.ts';
import { outcomePhrase } from '#shared/describe/outcomes/outcome-text.ts';
import { valueText, valuesText } from '#shared/describe/values.ts';
import type { OperationKind, OperationRecord } from '#shared/sim/operation.ts';
import { sentence } from '../../../text/format.ts';

/** What a sentence is about, for requests that are not best named by their value or key. */
const SUBJECTS: Readonly<Partial<Record<OperationKind, string>>> = {
  read: 'your read',
  watch: 'your watch request',
  sync: 'your sync',
  increment: 'your increment',
  like: 'your like',
  post: 'your post',
  send: 'your message',
  transfer: 'your money',
  checkout: 'your order',
};

/** Completes "… was": what a successful request has done. */
const PARTICIPLES: Readonly<Record<OperationKind, string>> = {
  read: 'answered',
  write: 'saved',
  delete: 'deleted',
  add: 'added',
  remove: 'removed',
  cas: 'saved',
  increment: 'counted',
  append: 'added',
  merge: 'merged',
  sync: 'done',
  create: 'created',
  watch: 'answered',
  lock: 'locked for you',
  unlock: 'unlocked',
  transfer: 'transferred',
  post: 'posted',
  like: 'counted',
  reserve: 'reserved for you',
  checkout: 'placed',
  send: 'sent',
  join: 'added to the cluster',
  leave: 'removed from the cluster',
  lead: 'made the leader',
  reshard: 'moved',
};

/** The outcome of a request in a plain sentence, for a student who has never heard of a quorum. */
export function outcomeSentence(record: OperationRecord): string {
  const outcome = outcomeOf(record);
  const subject = subjectOf(record);
  const participle = PARTICIPLES[record.kind];
  switch (outcome.kind) {
    case 'pending':
      return sentence(outcomePhrase('pending'));
    case 'ok':
      return returnsValue(record.kind)
        ? `You got: ${valuesText(outcome.values)}`
        : sentence(`${subject} was ${participle}`);
    case 'not-applied':
    case 'failed':
      return sentence(`${subject} was not ${participle}`);
    case 'unknown':
      return `We don’t know whether ${subject} was ${participle}.`;
  }
}

function subjectOf({ kind, key, value }: OperationRecord): string {
  // The value of a lock or a reservation only says who wants it.
  const isAboutKey = value === null || kind === 'lock' || kind === 'reserve' || kind === 'merge';
  return SUBJECTS[kind] ?? (isAboutKey ? key : `“${valueText(value)}”`);
}
