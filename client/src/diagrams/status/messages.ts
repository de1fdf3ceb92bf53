import { defineMessages } from '#shared/text/define-messages.ts';

/** The state of a cluster, its nodes and its links. */
export const t = defineMessages({
  title: 'The cluster',

  'role.leader': 'leader',
  'role.follower': 'follower',
  'role.candidate': 'candidate',
  'role.pre-candidate': 'candidate',
  'role.cache': 'watch cache',
  'role.replica': 'replica',
  'role.primary': 'primary',
  'role.secondary': 'secondary',
  'role.master': 'master',
  'role.server': 'server',
  'role.spare': 'spare',
  'role.removed': 'removed',
  'role.client': 'no copy',
  'role.rollback': 'rolling back',
  'role.startup': 'starting up',

  crashed: 'crashed',
  paused: 'paused',
  away: 'student offline',
  isolated: 'isolated from all other nodes',
  conflict: 'holds {values} conflicting versions',
  term: 'term {term}',
  bot: 'bot',
  moveHint: 'Use the arrow keys to select a node, and Shift with an arrow key to move it to another group.',
  late: '{messages, plural, one {# message still queued} other {# messages still queued}}: next retry in {seconds} s.',

  'headline.quorum': 'Quorum',
  'headline.electing': 'Electing',
  'headline.no-quorum': 'No quorum',
  'headline.serving': 'Serving',
  'headline.partly': 'Partly serving',
  'headline.down': 'Down',
  'headline.split-brain': 'Split brain',
  'headline.healing': 'Healing',
  'headline.conflicts': 'Conflicts',
  unavailable: 'Unavailable',
  conflictCount: 'Conflicts: {conflicts}',

  'status.title': 'Cluster status',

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

  'situation.split-brain': '{rivals} sides accept writes and cannot reach each other.',
  'situation.healing':
    'The links are up, but replicas still differ on {diverged, plural, one {# key} other {# keys}}.',
  'situation.conflicts':
    '{conflicts, plural, one {# key holds} other {# keys hold}} conflicting versions from concurrent writes.',
  'situation.down': 'No node is running.',

  namedSide: '{side}: {state}',
  'votes.quorum':
    '{here} of {voters, select, nodes {{of, plural, one {# node} other {# nodes}}} hubs {{of} hubs} other {{of, plural, one {# voting node} other {# voting nodes}}}}: a majority. Writes are accepted; {leader} leads.',
  'votes.electing':
    '{here} of {voters, select, nodes {{of, plural, one {# node} other {# nodes}}} hubs {{of} hubs} other {{of, plural, one {# voting node} other {# voting nodes}}}}: a majority, but no leader yet.',
  'votes.no-quorum':
    '{here} of {voters, select, nodes {{of, plural, one {# node} other {# nodes}}} hubs {{of} hubs} other {{of, plural, one {# voting node} other {# voting nodes}}}}: no majority ({needed} needed).',
  'side.quorum': 'Enough nodes are reachable, so writes are accepted.',
  sideWithLeader: 'Writes are accepted; {leader} leads.',
  'side.electing': 'There is no leader yet.',
  'side.no-quorum': 'Too few of the nodes that must confirm a write are reachable.',
  'side.serving': 'The nodes are serving requests.',
  'side.partly': 'Service is limited, so some requests may not be served.',
  'side.down': 'Too few of the nodes that hold the data are reachable.',
  'observed.all': 'The latest writes were confirmed.',
  'observed.some': 'Some of the latest writes were not confirmed.',
  'observed.none': 'The latest writes were not confirmed.',
  'observed.nothing': 'No recent write has a result.',
  stranded: 'The leader, {leader}, is out of reach.',
});
