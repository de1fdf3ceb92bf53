import { outcomeClassWords } from '../../../../shared/describe/outcome-words.ts';
import { counted } from '../../text/format.ts';

/** What became of writes, as every summary of a class says it. */
export const resultsWords = {
  title: 'What happened to the writes',
  act: (number: number): string => `Act ${number}`,
  titledAct: (number: number, title: string): string => `Act ${number}: ${title}`,
  clusters: (count: number): string => counted(count, { one: 'cluster', other: 'clusters' }),
  writesOnly: 'These counts cover writes only. The replay’s judge checks for stale reads.',
  none: 'Nobody wrote anything.',
  ends: {
    ok: outcomeClassWords.ok.short,
    fail: outcomeClassWords.fail.short,
    info: outcomeClassWords.info.short,
    lost: 'lost',
  },
  /** For a legend: what each of these words means. */
  means: {
    ok: outcomeClassWords.ok.meaning,
    fail: outcomeClassWords.fail.meaning,
    info: outcomeClassWords.info.meaning,
    lost: 'The write was confirmed, and is gone in a way that a single copy could not explain.',
  },
  conflicts: (count: number): string => counted(count, { one: 'conflict', other: 'conflicts' }),
  replay: 'Replay',
  replayOf: (system: string, act: number): string => `Replay of act ${act}: ${system}`,
} as const;
