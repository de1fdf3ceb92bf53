import { defineMessages } from '#shared/text/define-messages.ts';

/** A lesson on a phone. */
export const t = defineMessages({
  joined: 'You’re in.',
  lobby: 'The lesson starts soon. Keep this page open.',
  youAre: 'You are',
  node: 'Node {node}',
  nodeText:
    'Your phone plays {node}, {nodes, plural, =1 {the only server} other {one of # nodes in a cluster}}.',
  defaultPrompt: 'Tap the button to send your request.',
  watch: 'Watch your node.',
  turnAhead: 'Your turn is coming up.',
  given: 'Given:',
  you: '{node} (you)',
  review: 'Looking back',
  takeaway: 'What to remember',
  revision: 'Revision page',
  onWall: 'On the wall',
  runOnWall: 'On the wall: {run}',
  'team.alone': 'You are the only student in your team, so your vote decides.',
  'team.named': 'You decide with {names}.',
  'team.more': '{count} more',
  'team.wholeClass': 'The whole class is one team.',
  'team.unnamed':
    'You decide with {count, plural, one {one other student, whose phone says} other {# others, whose phones say}} “{team}” at the top.',
  'partners.bot': 'Your partner is a bot, which has made its move.',
  'partners.none': 'You are the only student in your cluster.',
  'partners.inGroup': '{names} in {group}',
  'partners.named': 'Work with {partners}.',
  inside: 'Inside your node',
  freePlay: 'Free play',
  predictions: 'Predictions',
  score: 'Predictions: {right}/{of}',
});
