import type { OperationKind, OptionValue, Result } from '../../../shared/sim/operation.ts';
import { counted, duration } from '../ui/format.ts';
import { operationWords, optionText, resultNotes } from '../run/operation-words.ts';
import { valuesText } from './fate-words.ts';

/** The words of a student's own node. Only the real connection is spoken of in other words than the exercise. */
export const student = {
  title: (node: string, product: string) => `${node} · ${product}`,
  yourNode: 'Your node',
  term: 'Term',
  menu: 'Menu',
  /** Who else sits at the node; empty where nobody does. */
  sharing: (others: number) =>
    others === 0 ? '' : `, with ${counted(others, { one: 'other', other: 'others' })}`,
  cluster: (number: number, of: number) => `cluster ${number} of ${of}`,
  nowPlaying: (system: string) => `Now: ${system}`,
  nowNode: (node: string) => `You are node ${node}.`,

  /** Sentences on where the node stands, as far as it can know: none of them tells who is cut off from whom. */
  standing: {
    leads: (answered: number, others: number) =>
      `You decide for everybody. ${answered} of ${others} others answered in the last 3 s.`,
    leadsAlone: (others: number) =>
      `You think you lead, but none of ${others} others answered in the last 3 s.`,
    leadsQuietly: 'You are the leader. No messages have arrived in the last 3 s.',
    leadersByKey: 'Each range of keys has its own leader, which orders the writes to it.',
    follows: (leader: string, age: string) => `You follow ${leader}, heard ${age} ago.`,
    followsSilent: (leader: string, age: string) =>
      `You follow ${leader}, but it has been silent for ${age}.`,
    asking: 'You hear no leader, and ask whether you could lead.',
    standing: 'You ask the others for their votes.',
    assigns: 'You are the master. You decide which node serves which keys.',
    serves: 'You serve the keys that the master gave you. You need not ask it.',
    owns: 'You are the master of some keys. Writes to them go through you.',
    arbitrates: 'You vote, but hold no data.',
    rollsBack: 'You are undoing writes that the others do not have.',
    startsUp: 'You are copying the data of the others before you take part.',
    isSpare: 'Your node has not joined the cluster. The cluster decides without you until you join.',
    asksOthers: 'You hold no data. You ask the nodes that do.',
    keepsShard: 'You keep some of the keys. A transfer needs a yes from both nodes.',
    coordinates: 'You ask the nodes involved for a yes, and then decide.',
    inDoubt: 'You said yes, but do not know what was decided. The key stays locked.',
    servesLock: 'You hand out the lock, each time with a higher token.',
    isResource: 'You are what the lock protects: only its holder should write here.',
    alone: 'You have no leader.',
    leaderless: 'You know no leader, so writes have to wait.',
    down: 'Your node is down. The others cannot tell whether it is down, slow or cut off.',
    paused: 'Your node is paused. Messages from the others wait until it resumes.',
    alike: 'All nodes are equal. Nobody leads, and everybody accepts writes.',
    conflicts: (count: number) =>
      `${counted(count, { one: 'key holds', other: 'keys hold' })} more than one value.`,
  },

  data: 'Data on your node',
  dataEmpty: 'Nothing yet.',
  dataElsewhere: 'Other nodes keep this data.',
  readHint: 'Press Read to see it.',
  facts: 'Inner state',
  siblings: (count: number) => `${count} values at the same time`,
  siblingsText: 'Neither writer had seen the other’s value.',
  lastRead: 'from your last read',
  merge: 'Merge',

  peers: 'Nodes you can hear',
  peersAnswer: (silent: number, all: number) => (silent === 0 ? 'none silent' : `${silent} of ${all} silent`),
  heard: (age: string) => `heard ${age} ago`,
  silent: (age: string) => `silent ${age}`,
  never: 'no answer yet',
  peersNone: 'Nobody has anything to say to your node at the moment.',
  peersMore: (count: number) => `and ${count} more`,
  leaderMark: 'leader',

  messages: 'Messages',
  messagesEmpty: 'Nothing has come or gone yet.',
  ways: { in: 'from', out: 'to', mark: 'your node' },
  peersNamed: (peers: readonly string[]) =>
    peers.length <= 3 ? peers.join(', ') : counted(peers.length, { one: 'node', other: 'nodes' }),
  times: (count: number) => `×${count}`,

  operate: 'Run an operation',
  key: 'Key',
  otherKey: 'Another key…',
  newKey: 'Name of the key',
  value: 'Value',
  otherValue: 'other',
  item: 'Item',
  from: 'from',
  to: 'to',
  options: 'Options',
  option: (name: string, value: OptionValue) => `${name} ${optionText(value)}`,
  kinds: operationWords,
  /** A thing that belongs to the student's own node. */
  own: (node: string, name: string) => (name === '' ? node : `${node} · ${name}`),
  needsValue: 'Choose or type a value first.',
  needsNumber: 'This has to be a whole number.',
  needsKey:
    'A key begins with a letter, a digit, / or {. Use up to 48 letters, digits, spaces or . _ : / - { }',

  history: 'Your operations',
  earlier: (count: number) => counted(count, { one: 'earlier one', other: 'earlier ones' }),
  historyEmpty: 'Your operations appear here, with how they ended.',
  asks: { sending: 'sending', refused: 'not sent' },
  took: (ms: number) => `took ${duration(ms)}`,
  waits: (ms: number) => `for ${duration(ms)}`,
  /** The result beside the word ok; empty where that says it all. */
  result: (kind: OperationKind, result: Result): string =>
    [answerText(kind, result), ...resultNotes(result)].filter((part) => part !== '').join('; '),
  dismiss: 'Dismiss',

  held: 'Held: eyes up',
  heldText: 'Your instructor has stopped time. Look at the wall.',
  released: 'Time goes on.',
  nodeAt: (at: string) => `Your node at ${at}`,
  nodeAtText: 'This is what your node knew then. Your instructor is showing everybody this moment.',
  ended: 'This classroom has ended',
  endedText: 'Thank you for being a node. The whole class can be replayed.',
  pace: (perMille: number) =>
    perMille > 1000
      ? `Time runs ${perMille / 1000} times as fast`
      : `Time runs at 1/${Math.round(1000 / perMille)} of its speed`,
  crashed: 'Your node has crashed',
  crashedText: 'This is part of the exercise. Until your node is restarted, its operations fail or wait.',
  frozen: 'Your node is paused',
  frozenText: 'This is part of the exercise, like a long garbage collection. Your node will not notice.',
  back: 'Your node runs again.',

  /** Sentences that are said aloud, each once. */
  say: {
    role: (role: string, term: number | null) =>
      term === null ? `Your node is ${role}.` : `Your node is ${role} in term ${term}.`,
    group: (group: string) => `You are in ${group}.`,
    allAnswer: 'All nodes answer again.',
  },
} as const;

function answerText(kind: OperationKind, result: Result): string {
  const isEmpty = result.value === undefined && (result.values ?? []).length === 0;
  const text = valuesText(result);
  switch (kind) {
    case 'read':
    case 'watch':
      return `read ${text}`;
    case 'checkout':
      return isEmpty ? '' : `${text} left`;
    case 'like':
    case 'increment':
      return isEmpty ? '' : `now ${text}`;
    default:
      return '';
  }
}
