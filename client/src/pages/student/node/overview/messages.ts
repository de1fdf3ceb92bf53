import { defineMessages } from '#shared/text/define-messages.ts';

/** A node’s work on requests of any kind. */
export const t = defineMessages({
  'job.leadersByKey': 'Each range of keys has its own leader, which orders the writes to it.',
  'job.assigns': 'You are the master. You decide which node serves which keys.',
  'job.serves': 'You serve the keys that the master assigned to you, without consulting it.',
  'job.owns': 'You are the master of some keys. Writes to them go through you.',
  'job.arbitrates': 'You vote in elections but hold no data.',
  'job.rollsBack': 'You are rolling back writes that the other nodes don’t have.',
  'job.startsUp': 'You are copying data from the other nodes before you take part.',
  'job.watches': 'Your node has no vote. It keeps a copy by watching the hub {hub}.',
  'job.watchesSilent': 'The hub {hub} is silent, so your node’s copy may be stale.',
  'job.asksOthers': 'You hold no data. You send requests to the nodes that do.',
  'job.keepsShard': 'You store some of the keys. A transfer commits only if both nodes vote yes.',
  'job.coordinates': 'You ask the participants to vote, then decide to commit or abort.',
  'job.inDoubt': 'You voted yes but haven’t heard the decision. The key stays locked.',
  'job.servesLock': 'You grant the lock, each time with a higher fencing token.',
  'job.isResource': 'You are the resource that the lock protects. Only the lock holder should write here.',
  'job.leaderless': 'You don’t know of a leader, so writes have to wait.',
  'job.alike': 'There is no leader. All nodes are equal, and each accepts writes.',
  'job.conflicts': '{count, plural, one {# key holds} other {# keys hold}} conflicting versions.',
  peers: 'Nodes you can hear',
  peersNone: 'No other node is sending messages to yours at the moment.',
  facts: 'Internal state',
  term: 'Term',
  'job.leaderSilent': 'The leader, {node}, has gone silent. Your node cannot tell why.',
  'job.leaderless.reached':
    '{answering, number} of {voters, number} {voterKind, select, hubs {hubs} nodes {nodes} other {voting nodes}} {answering, plural, one {answers} other {answer}}. That is a quorum, so they can elect a leader.',
  'job.leaderless.missed':
    'Only {answering, number} of {voters, number} {voterKind, select, hubs {hubs} nodes {nodes} other {voting nodes}} {answering, plural, one {answers} other {answer}}. Electing a leader takes a quorum of {needed, number}.',
  'peers.noAnswer': 'no answer',
  'peers.more': 'and {count} more',
  'job.leader.reached':
    '{answering, number} of {voters, number} {voterKind, select, hubs {hubs} nodes {nodes} other {voting nodes}} {answering, plural, one {answers} other {answer}}. Committing a write takes a quorum of {needed, number}: you have it.',
  'job.leader.missed':
    'Only {answering, number} of {voters, number} {voterKind, select, hubs {hubs} nodes {nodes} other {voting nodes}} {answering, plural, one {answers} other {answer}}. Committing a write takes a quorum of {needed, number}.',
  'job.leads': 'Writes come to your node, which sends them to the other copies.',
  'job.onlyCopy': 'Your node holds the only copy, so every request comes to it.',
  'job.follows': 'Writes go to the leader, {node}. Your node keeps a copy.',
  'job.followsPrimary': 'Writes go to the primary, {node}. Your node keeps a copy.',
  'job.primarySilent': 'The primary, {node}, has gone silent. Your node cannot tell why.',
  'job.replicates': 'Your node keeps a copy of the keys of its master, {node}.',
  'job.alone': 'Your node answers without asking anybody, and tells the others afterwards.',
  'job.stores': 'Your node runs {count, number} separate databases, each with its own rules.',
});
