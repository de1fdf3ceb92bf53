import { counted } from '../../../../text/format.ts';
import { formatList } from '#shared/text/lists.ts';

const copies = (count: number): string => counted(count, { one: 'copy', other: 'copies' });

export const quorumWords = {
  writeAxis: 'Write waits for (W)',
  readAxis: 'Read waits for (R)',
  votes: (count: number): string => counted(count, { one: 'vote', other: 'votes' }),
  stale: 'stale',
  fresh: 'fresh',

  write: (value: string, count: number): string => `Write ${value} to these copies (W = ${count})`,
  reads: 'How many copies must a read ask? (R)',
  cost: (w: number, r: number): string => `W = ${w}, R = ${r}: you wait for ${copies(w + r)} in all.`,
  designed: (written: readonly string[]): string => `Your write reaches ${formatList(written)}.`,

  target: (isBot: boolean, w: number, r: number): string =>
    `${isBot ? 'A bot' : 'A classmate'} chose W = ${w} and R = ${r}. Tap the ${copies(r)} that the read reaches.`,
  remaining: (count: number): string => `Tap ${count} more.`,
  made: (isStale: boolean): string => (isStale ? 'Your attack succeeded' : 'Your attack failed'),
  received: (isBot: boolean, isStale: boolean): string =>
    `${isBot ? 'A bot' : 'A classmate'} ${isStale ? 'broke' : 'did not break'} your design`,
  written: (written: readonly string[]): string => `Written (W = ${written.length}): ${written.join(', ')}`,
  read: (read: readonly string[]): string => `Read (R = ${read.length}): ${read.toSorted().join(', ')}`,
  staleRead: (value: string): string => `Stale: the read missed every ${value} copy.`,
  freshRead: (value: string, shared: readonly string[]): string =>
    `Fresh: the read found ${value} on ${formatList(shared)}.`,
};
