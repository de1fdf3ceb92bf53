import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  'rule.majority':
    'Each of the {n} nodes has a copy. A write is confirmed once <b>a majority of all {n}</b> copies have it, counting the node that took it.',
  'rule.w':
    'Each of the {n} nodes has a copy. A write is confirmed once <b>W\u00a0=\u00a0{w}</b> copies have it, counting the node that took it.',
  question: 'At which nodes can a write be confirmed?',
  hint: 'Tap every such node. No message crosses a zigzag.',
  none: 'At none of them',
  copies: '{count, plural, one {# copy} other {# copies}}',
  can: '{node} can confirm a write.',
  cannot: '{node} cannot confirm a write.',
  down: '{node} is down, so it takes no write and counts for no other node.',
  reach:
    '{count, plural, one {On its side, only its own copy is running.} other {On its side, # copies are running: {nodes}.}}',
  'needs.majority': 'A majority of {n} is {w}.',
  'needs.w': 'A write needs {w}.',
  bothSides: 'W is no majority here, so more than one side can confirm writes.',
  allDown:
    '{count, plural, one {{nodes} is down, so it takes no write and counts for no other node.} other {{nodes} are down, so they take no writes and count for no other node.}}',
  'side.can':
    '{nodes} can confirm a write: {count, plural, one {its side has # running copy} other {their side has # running copies}}.',
  'side.cannot':
    '{nodes} cannot confirm a write: {count, plural, one {its side has only # running copy} other {their side has only # running copies}}.',
  caption: 'On each side, one running node gets a write, and tries to reach {w} copies.',
  'example.majority.needed':
    'Work out how many copies a write needs. A majority is more than half of all nodes, including those that are down. Here that is 3 of 5.',
  'example.majority.count':
    'Count the running nodes on each side of the partition. The left side has 1, because n2 is down. The right side has 3.',
  'example.majority.result':
    'Every running node on a side with enough copies can confirm a write: n3, n4 and n5. If no side has enough, no node can.',
  'example.w.needed':
    'W is the number of copies that a write needs. Here W = 2, which is less than a majority.',
  'example.w.count':
    'Count the running nodes on each side of the partition. The left side has 2. The right side also has 2, because n5 is down.',
  'example.w.result':
    'Both sides have enough copies, so n1, n2, n3 and n4 can all confirm writes. The two sides will then disagree.',
});
