import { defineMessages } from '../../../../text/define-messages.ts';

/** The node panel and its list of messages. */
export const t = defineMessages({
  title: 'Your node at work',
  'caption.you': 'you',
  'caption.leader': 'leader',
  'caption.member': 'member',
  'caption.relay': 'relay',
  'caption.leaderless': 'no leader',
  'caption.others': '{heard, plural, =0 {other nodes} other {heard from #}}',
  'transfer.heartbeat': 'heartbeat',
  'transfer.acks': 'acknowledgements',
  'transfer.vote-request': '“who will lead?”',
  'transfer.replies': 'replies',
  'work.follower.silent': 'The leader, {node}, has gone silent. Your node cannot tell why.',
  'work.leaderless.reached':
    '{answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}} {answering, plural, one {answers} other {answer}}. That is a quorum, so they can elect a leader.',
  'work.leaderless.missed':
    'Only {answering, number} of {voters, number} {hasNonVoters, select, true {voting nodes} other {nodes}} {answering, plural, one {answers} other {answer}}. Electing a leader takes a quorum of {needed, number}.',
  'work.spare': 'Your node has not joined the cluster, which decides without it.',
  'work.paused': 'Your node is frozen. Messages from the others wait until it resumes.',
  'work.down': 'It sends and hears nothing. The others cannot tell whether it is down or cut off.',
  'transfer.gossip': 'gossip',
  messages: 'Latest messages',
  'messages.none': 'No messages yet.',
  'messages.sent': 'To {peers}',
  'messages.received': 'From {peers}',
  'messages.age': '{seconds, plural, =0 {now} other {# s ago}}',
  'messages.nodes': '{count, plural, one {# node} other {# nodes}}',
  'topic.leader-check': '“Am I still the leader?”',
  'topic.heartbeat': 'Heartbeat: “I am still here.”',
  'topic.pre-vote': 'Checking whether an election could be won.',
  'topic.vote-request': '“Vote for me.”',
  'topic.vote': '“You have my vote.”',
  'topic.gossip': 'Gossip: “This is what I know about the others.”',
  noAnswer: 'no answer',
  peersMore: 'and {count} more',
});
