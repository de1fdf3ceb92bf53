import type { Protocol } from '../../../sim/protocol.ts';
import { withHubs } from '../../common/hubs/with-hubs.ts';
import { raft } from '../replica.ts';
import { describeReply, describeRequest } from '../words.ts';
import { cache } from './cache.ts';
import { member } from './member.ts';
import type { ProxyMessage } from './messages.ts';

/** etcd as large installations run it: a few members, and many clients that each keep a cache up to date by a watch. */
export const raftWithCaches: Protocol = withHubs(raft, {
  hub: member,
  attached: cache,
  messageKinds: ['forward', 'answer'],
  describeMessage: (message: ProxyMessage) =>
    message.kind === 'forward' ? describeRequest(message.request) : describeReply(message.reply),
});
