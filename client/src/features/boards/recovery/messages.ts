import { defineMessages } from '#shared/text/define-messages.ts';

/** Why groups whose requests failed are served again. */
export const t = defineMessages({
  'term.failover': 'Failover',
  'term.recovered': 'Recovered',
  'failover.all': '{leader} has taken over as leader, and every group can reach it.',
  'failover.some': '{leader} has taken over as leader, and {groups} can reach it.',
  'leader.all': 'Every group can reach the leader, {leader}, and it has the nodes that it needs.',
  'leader.some': '{groups} can reach the leader, {leader}, and it has the nodes that it needs.',
  nodes: 'The nodes that were out of reach are answering again.',
});
