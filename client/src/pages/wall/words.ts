import { outcomeWords } from '../../../../shared/describe/outcome-words.ts';
import { counted, plural } from '../../text/format.ts';
import type { ClusterOutcome } from './headline-style.ts';
import { formatList } from '../../text/lists.ts';

const NAMED_MAX = 4;

/** What clusters have done, after their number. */
const DID: Readonly<Record<ClusterOutcome, (count: number) => string>> = {
  lost: (): string => 'lost writes',
  conflicts: (count: number): string =>
    `${plural(count, { one: 'holds', other: 'hold' })} conflicting values`,
  'split-brain': (count: number): string =>
    `${plural(count, { one: 'accepts', other: 'accept' })} writes on more than one side`,
  fail: (): string => `had ${outcomeWords.failed.short} writes`,
  info: (): string => `had ${outcomeWords.unknown.short} outcomes`,
  'no-quorum': (): string => 'cannot write',
  ok: (): string => 'accepted every write',
  ready: (count: number): string => plural(count, { one: 'is ready', other: 'are ready' }),
  unseen: (count: number): string => plural(count, { one: 'begins', other: 'begin' }),
};

/** Words of the wall. They are read from the last row: few and plain ones. */
export const wallWords = {
  title: (code: string): string => `${code} · Quorum Call`,
  joinTitle: 'Join this classroom',
  newOwner: (name: string, before: string): string => `Server ${name} took over this class from ${before}.`,
  newOwnerText:
    'The old server’s lease expired. A new fencing token blocks its writes, and the log restored the class.',
  qr: (url: string): string => `QR code of ${url}`,
  more: (count: number): string => `and ${count} more`,

  everybody: 'Everybody',
  allBut: (names: string): string => `All but ${names}`,
  runners: 'All running nodes',
  sidesCounted: (count: number): string => `${count} sides`,
  can: {
    can: (who: string): string => `${who} can write.`,
    partly: (who: string): string => `${who} can write some data.`,
  },
  nobody: { 'not yet': 'Nobody can write yet.', cannot: 'Nobody can write.' },
  notYet: (who: string): string => `${who} cannot write yet.`,
  cannot: (who: string): string => `${who} cannot.`,
  /** Two sides take writes and do not hear of each other's. */
  apart: (who: string): string => `${who} accept writes independently.`,
  healing: 'The partition has healed. Replicas still differ.',
  meet: (keys: number): string =>
    plural(keys, {
      one: 'Conflict: choose which value to keep.',
      other: 'Conflicts: choose which values to keep.',
    }),

  newAddress: 'New address',
  nodes: (count: number): string => counted(count, { one: 'node', other: 'nodes' }),

  students: (count: number): string => counted(count, { one: 'student', other: 'students' }),
  someClusters: (shown: number, of: number): string => `${shown} of ${of} clusters`,
  clusters: (count: number): string => counted(count, { one: 'cluster', other: 'clusters' }),
  cluster: (number: number): string => `Cluster ${number}`,
  clusterOf: (number: number, of: number): string => `Cluster ${number} of ${of}`,
  did: DID,
  conflicts: (count: number): string => counted(count, { one: 'conflict', other: 'conflicts' }),
  lost: 'lost',
  cut: 'cut',
  writes: 'Writes',
  openCluster: (name: string): string => `Enlarge ${name}`,
  allClusters: 'All clusters',
  now: 'Now',

  paused: 'EYES UP',
  pausedText: 'Time is paused.',
  deciding: (nodes: readonly string[]): string =>
    `Time is paused while ${nodes.length > NAMED_MAX ? `${nodes.length} nodes` : formatList(nodes)} ${plural(nodes.length, { one: 'decides', other: 'decide' })}.`,
  replay: 'Open the replay',
  ended: 'This class is over. Its recording can be replayed.',
  over: 'This class is over',
  reviewing: 'Checking the recordings…',
  moreRuns: (count: number): string => `with ${counted(count, { one: 'more run', other: 'more runs' })}`,
  learned: 'What we learned',
  podium: 'Podium',
  rightAnswers: (count: number): string => `${count} right`,
  replays: 'Watch it again',
  waiting: 'Waiting for the classroom…',
  offline: 'Connection lost. This is not part of the exercise. Reconnecting…',
  instructorAway: 'The instructor’s console is reconnecting. The class is still running.',
  noConsole: 'To use the clicker, open the console in this browser, or click the console’s window.',
  notFound: 'There is no classroom with this code.',
  failed: (why: string): string => `Couldn’t show this classroom: ${why}`,
} as const;
