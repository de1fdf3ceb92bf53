import type { OperationRecord } from '../../../../shared/sim/operation.ts';
import { plural } from '../../text/format.ts';

/** What a node can say about why a request waits or ended as it did. */
export const reasonWords = {
  has: (holder: string, { kind, key }: OperationRecord) =>
    `${holder} has ${kind === 'lock' ? 'the ' : ''}${key}.`,
  tooFew: (answer: number, all: number, needed: number) =>
    `${answer} of ${all} nodes ${plural(answer, { one: 'answers', other: 'answer' })}, but ${needed} are needed.`,
  noAnswer: (nodes: readonly string[]) =>
    nodes.length > 3 ? `No answer from ${nodes.length} nodes.` : `No answer from ${nodes.join(', ')}.`,
  noLeader: 'There is no leader yet.',
  maybeOld: 'This may be stale.',

  holds: (key: string, value: string) => `Your node now holds ${key} = ${value}.`,
} as const;
