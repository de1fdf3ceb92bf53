import { defineMessages } from '#shared/text/define-messages.ts';

/** In a few words, why a group is not served. */
export const t = defineMessages({
  'reason.electing': 'no leader yet',
  'reason.no-majority': 'no majority',
  'reason.no-route-to-leader': 'leader out of reach',
  'reason.no-route-to-owner': 'owner out of reach',
  'reason.too-few-replicas': 'too few replicas',
  'reason.down': 'down',
  'reason.waiting': 'requests are waiting',
  'reason.timeout': 'requests time out',
  'reason.no-connection': 'connections fail',
  'reason.refused': 'requests are refused',
});
