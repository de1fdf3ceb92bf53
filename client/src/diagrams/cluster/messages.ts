import { defineMessages } from '../../text/define-messages.ts';

export const t = defineMessages({
  nodes: '{count, plural, one {# node} other {# nodes}}',
  section: '{title}: {count, plural, one {# node} other {# nodes}}',
  'hubs.member': '{count, plural, one {# member} other {# members}}',
  'hubs.relay': '{count, plural, one {# relay} other {# relays}}',
  bots: '{count, plural, one {# bot} other {# bots}}',
  stopped: '{count} not running',
  leader: 'leader {node}',
  majority: 'has {has, plural, one {# vote} other {# votes}}, needs {needs, number}',
  only: '{count, plural, one {{node}} other {# nodes}}: {reason}',
  hints: '{count, plural, one {# hint waits} other {# hints wait}} for other nodes',
  'queued.cut': '{count, plural, one {# message waits} other {# messages wait}} at the cut',
  'queued.retry': '{count, plural, one {# message waits} other {# messages wait}} for a retry',
  innerCut: 'links cut inside the group',
  voteRequest: 'vote?',
  'key.data': 'message with data',
  'key.query': 'question',
  'key.ack': 'acknowledgement',
  'key.refusal': 'refusal',
  'key.vote': 'vote',
  'key.background': 'heartbeat',
});
