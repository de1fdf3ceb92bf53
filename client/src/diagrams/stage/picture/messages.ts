import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  nodes: '{count, plural, one {# node} other {# nodes}}',
  section: '{title}: {count, plural, one {# node} other {# nodes}}',
  'hubs.member': '{count, plural, one {# member} other {# members}}',
  'hubs.relay': '{count, plural, one {# relay} other {# relays}}',
  'hub.member': 'member',
  'hub.relay': 'relay',
  'hub.leader': 'leader',
  phones: '{count, plural, one {# phone} other {# phones}}',
  bots: '{count, plural, one {# bot} other {# bots}}',
  stopped: '{count} not running',
  away: '{count} with a disconnected phone',
  leader: 'leader {node}',
});
