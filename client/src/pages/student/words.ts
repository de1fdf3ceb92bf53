import { valuesOf, valuesText } from '../../../../shared/describe/values.ts';
import type { OperationKind, OptionValue, Result } from '../../../../shared/sim/operation.ts';
import { counted, duration, plural } from '../../text/format.ts';
import { optionText, resultNotes } from '../../text/operations.ts';

/** The words of a student's own node. Only the real connection is spoken of in other words than the exercise. */
export const student = {
  decisionsFailed: 'Couldn’t load your decisions. Reload the page.',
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
      `You are the leader. ${answered} of ${counted(others, { one: 'other node', other: 'other nodes' })} responded in the last 3 s.`,
    leadsAlone: (others: number) =>
      `You think you are the leader, but ${plural(others, { one: 'the other node has not', other: `none of the ${others} other nodes` })} responded in the last 3 s.`,
    leadsQuietly: 'You are the leader. No messages have arrived in the last 3 s.',
    leadersByKey: 'Each range of keys has its own leader, which orders the writes to it.',
    follows: (leader: string, age: string) => `Your leader is ${leader}, last heard ${age} ago.`,
    followsSilent: (leader: string, age: string) =>
      `Your leader is ${leader}, but it has been silent for ${age}.`,
    asking: 'You can’t reach a leader, so you are checking whether you could win an election.',
    standing: 'You are a candidate, asking the other nodes for their votes.',
    assigns: 'You are the master. You decide which node serves which keys.',
    serves: 'You serve the keys that the master assigned to you, without consulting it.',
    owns: 'You are the master of some keys. Writes to them go through you.',
    arbitrates: 'You vote in elections but hold no data.',
    rollsBack: 'You are rolling back writes that the other nodes don’t have.',
    startsUp: 'You are copying data from the other nodes before you take part.',
    isSpare: 'Your node has not joined the cluster. The cluster decides without you until you join.',
    asksOthers: 'You hold no data. You send requests to the nodes that do.',
    keepsShard: 'You store some of the keys. A transfer commits only if both nodes vote yes.',
    coordinates: 'You ask the participants to vote, then decide to commit or abort.',
    inDoubt: 'You voted yes but haven’t heard the decision. The key stays locked.',
    servesLock: 'You grant the lock, each time with a higher fencing token.',
    isResource: 'You are the resource that the lock protects. Only the lock holder should write here.',
    alone: 'You have no leader.',
    leaderless: 'You don’t know of a leader, so writes have to wait.',
    down: 'Your node is down. The others cannot tell whether it is down, slow or cut off.',
    paused: 'Your node is paused. Messages from the others wait until it resumes.',
    alike: 'There is no leader. All nodes are equal, and each accepts writes.',
    conflicts: (count: number) =>
      `${counted(count, { one: 'key holds', other: 'keys hold' })} conflicting values.`,
  },

  data: 'Data on your node',
  dataEmpty: 'Nothing yet.',
  dataElsewhere: 'This data is stored on other nodes.',
  readHint: 'Press Read to see it.',
  facts: 'Internal state',
  siblings: (count: number) => `${count} conflicting values`,
  siblingsText: 'The writes were concurrent: neither writer had seen the other’s value.',
  lastRead: 'from your last read',
  merge: 'Merge',

  peers: 'Nodes you can hear',
  peersAnswer: (silent: number, all: number) => (silent === 0 ? 'none silent' : `${silent} of ${all} silent`),
  heard: (age: string) => `heard ${age} ago`,
  silent: (age: string) => `silent ${age}`,
  never: 'no answer yet',
  peersNone: 'No other node is sending messages to yours at the moment.',
  peersMore: (count: number) => `and ${count} more`,
  leaderMark: 'leader',

  messages: 'Messages',
  messagesEmpty: 'No messages sent or received yet.',
  ways: { in: 'from', out: 'to', mark: 'your node' },
  peersNamed: (peers: readonly string[]) =>
    peers.length <= 3 ? peers.join(', ') : counted(peers.length, { one: 'node', other: 'nodes' }),
  times: (count: number) => `×${count}`,

  operate: 'Run an operation',
  key: 'Key',
  otherKey: 'Another key…',
  newKey: 'Key name',
  value: 'Value',
  otherValue: 'other',
  item: 'Item',
  from: 'from',
  to: 'to',
  options: 'Options',
  option: (name: string, value: OptionValue) => `${name} ${optionText(value)}`,
  /** A thing that belongs to the student's own node. */
  own: (node: string, name: string) => (name === '' ? node : `${node} · ${name}`),
  needsValue: 'Choose or type a value first.',
  needsNumber: 'Enter a whole number.',
  needsKey:
    'Start the key with a letter, a digit, / or {. Use up to 48 letters, digits, spaces or . _ : / - { }',

  history: 'Your operations',
  earlier: (count: number) => counted(count, { one: 'earlier one', other: 'earlier ones' }),
  historyEmpty: 'Your operations and their outcomes will appear here.',
  asks: { sending: 'sending', refused: 'not sent' },
  took: (ms: number) => `took ${duration(ms)}`,
  waits: (ms: number) => `for ${duration(ms)}`,
  /** The result beside the word ok; empty where that says it all. */
  result: (kind: OperationKind, result: Result): string =>
    [answerText(kind, result), ...resultNotes(result)].filter((part) => part !== '').join('; '),
  dismiss: 'Dismiss',

  paused: 'Paused: eyes up',
  pausedText: 'Your instructor has paused time. Look at the wall.',
  released: 'Time has resumed.',
  nodeAt: (at: string) => `Your node at ${at}`,
  nodeAtText:
    'This is what your node knew at that time. Your instructor is showing this moment to everybody.',
  ended: 'This classroom has ended',
  endedText: 'Thanks for taking part. You can replay the whole class.',
  pace: (perMille: number) =>
    perMille > 1000
      ? `Time is running at ${perMille / 1000}× speed`
      : `Time is running at 1/${Math.round(1000 / perMille)} speed`,
  crashed: 'Your node has crashed',
  crashedText: 'This is part of the exercise. Until your node is restarted, its operations fail or wait.',
  frozen: 'Your node is paused',
  frozenText: 'This is part of the exercise, like a long garbage collection. Your node will not notice.',
  back: 'Your node is running again.',

  /** Sentences that are said aloud, each once. */
  say: {
    role: (role: string, term: number | null) =>
      term === null ? `Your node is ${role}.` : `Your node is ${role} in term ${term}.`,
    group: (group: string) => `You are in ${group}.`,
    allAnswer: 'All nodes are responding again.',
  },
} as const;

function answerText(kind: OperationKind, result: Result): string {
  const values = valuesOf(result);
  const isEmpty = values.length === 0;
  const text = valuesText(values);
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
