import { defineMessages } from '#shared/text/define-messages.ts';

/** Acts, clusters and overflow. */
export const t = defineMessages({
  next: 'Change system',
  start: 'Start this system',
  startFreePlay: 'Start free play',
  ready: 'Or start a ready round',
  starting: 'Starting…',
  text: 'The class moves to a new cluster; nobody has to rejoin. This run’s recording is kept.',

  'groups.open': 'Groups: {count}',
  'groups.title': 'How many groups?',
  'groups.count': '{count, plural, one {# group} other {# groups}}',
  'groups.text': 'The cluster restarts without its data, and students are regrouped. Nobody has to rejoin.',
  'groups.sizes': 'Two groups are a minority and a majority. Three or more are equal in size.',
  'groups.hubs':
    'In a class this large, each of them then has one hub: the server to which its phones connect.',

  'seating.nobody': 'Nobody has joined yet, so bots play every node.',
  'seating.keep':
    '{people, plural, one {# student keeps a node.} other {# students keep their nodes, unless that would leave a group empty.}}',
  'seating.move':
    '{people, plural, one {# student moves} other {# students move}} to the next act, on different nodes if necessary.',
  'seating.clusters': 'There are {clusters} clusters with {nodes} nodes in total.',
  'seating.share': 'Some students will share: there {nodes, plural, one {is # node} other {are # nodes}}.',
  'seating.room':
    'There is also room for {waiting, plural, one {the student who is waiting} other {the # who are waiting}}.',

  'crowd.waiting': '{count} waiting for a free node.',
  'crowd.welcome': 'They can join now.',
  'crowd.sharing':
    '{people, plural, one {# student} other {# students}} share {nodes, plural, one {# node} other {# nodes}}.',
  'crowd.share': 'Let them share nodes',
  'crowd.grow': 'Add more clusters',
  'crowd.more': 'Restart with more nodes',

  'clusters.title': 'Clusters',
  'clusters.number': 'Cluster {number}',
  'clusters.paused': 'paused',
  'clusters.ended': 'ended',
  'clusters.onWall': 'on the wall',
  'clusters.writes.ok': 'ok',
  'clusters.writes.refused': 'refused',
  'clusters.writes.unanswered': 'unanswered',
  'clusters.writes.lost': 'lost',
  'clusters.reach': 'Send commands to',
  'clusters.all': 'All clusters',
  'clusters.one': 'This one',
  'clusters.wall': 'The wall shows',
  'clusters.allOnWall': 'All',
  'clusters.oneOnWall': 'This one',
  'clusters.both': 'Two side by side',
});
