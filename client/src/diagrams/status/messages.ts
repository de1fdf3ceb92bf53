import { defineMessages } from '../../text/define-messages.ts';

/** The state of a cluster, its nodes and its links. */
export const t = defineMessages({
  title: 'The cluster',

  'role.leader': 'leader',
  'role.follower': 'follower',
  'role.candidate': 'candidate',
  'role.pre-candidate': 'candidate',
  'role.client': 'no copy',
  'role.rollback': 'rolling back',
  'role.startup': 'starting up',

  crashed: 'crashed',
  paused: 'paused',
  away: 'student offline',
  isolated: 'isolated from all other nodes',
  conflict: 'holds {values} conflicting values',
  term: 'term {term}',
  bot: 'bot',
  moveHint: 'Use the arrow keys to select a node, and Shift with an arrow key to move it to another group.',
  links: 'Links between {a} and {b}',

  'linkStates.up': 'up',
  'linkStates.cut': 'cut',
  'linkStates.one-way-ab': 'one way',
  'linkStates.one-way-ba': 'one way',
  'linkStates.partly': 'partly cut',

  oneWay: 'one way only, from {from} to {to}',
  openLinks: '{open} of {links, plural, one {# link} other {# links}}',
  wait: '{messages} queued',
  late: '{messages, plural, one {# message still queued} other {# messages still queued}}: next retry in {seconds} s.',
  slowBy: '+{ms} ms',
  lossy: '{percent, number} % lost',
  pressToCut: 'Press Enter to cut, or Shift and Enter to cut one direction.',
  pressToHeal: 'Press Enter to heal.',

  'headline.quorum': 'QUORUM',
  'headline.electing': 'ELECTING',
  'headline.no-quorum': 'NO QUORUM',
  'headline.serving': 'SERVING',
  'headline.partly': 'PARTLY SERVING',
  'headline.down': 'DOWN',
  'headline.split-brain': 'SPLIT BRAIN',
  'headline.healing': 'HEALING',
  'headline.conflicts': 'CONFLICTS',

  'status.title': 'Cluster status',
  'status.minority': 'MINORITY CUT OFF',
  'status.nodes': '{count, plural, one {# node} other {# nodes}}',
  'status.leads': 'leader: {node}',
  'status.more': 'and {count, plural, one {# more side} other {# more sides}}',

  keys: 'Keys',

  'keyServices.read-write': 'works',
  'keyServices.read': 'read only',
  'keyServices.write': 'write only',
  'keyServices.none': 'unavailable',

  moreKeys: 'and {count} more',

  'styles.beat': 'heartbeat',
  'styles.vote': 'vote',
  'styles.data': 'data',
  'styles.answer': 'reply',
  'styles.client': 'client',
  'styles.reset': 'reset',
});
