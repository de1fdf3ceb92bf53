import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  nodes: '{count, plural, one {# node} other {# nodes}}',
  section: '{title}: {count, plural, one {# node} other {# nodes}}',
  bots: '{count, plural, one {# bot} other {# bots}}',
  stopped: '{count} not running',
  away: '{count} with a disconnected phone',
  leader: 'leader {node}',
});
