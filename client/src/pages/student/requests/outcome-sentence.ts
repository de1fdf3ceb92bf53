import { outcomeOf } from '#shared/describe/outcome.ts';
import { outcomeWords } from '#shared/describe/outcome-words.ts';
import { requestWords, returnsValue } from '#shared/describe/request-words.ts';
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

/** The outcome of a request in a plain sentence, for a student who has never heard of a quorum. */
export function outcomeSentence(record: OperationRecord): string {
  const outcome = outcomeOf(record);
  const subject = subjectOf(record);
  const { participle } = requestWords[record.kind];
  switch (outcome.kind) {
    case 'pending':
      return sentence(outcomeWords.pending.long);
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
