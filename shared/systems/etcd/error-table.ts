import { etcdDriver } from './driver.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors of etcd's client and `etcdctl`, verbatim (etcdserver/errors, raft.go, clientv3), each with its cause. The
 * class `fail` means that the operation had no effect, and `info` that a write's outcome is unknown.
 */
export const ETCD_ERRORS: readonly ErrorEntry[] = [
  {
    error: 'etcdserver: request timed out',
    when: 'The change was proposed but not applied within 7 seconds, or a read was not confirmed.',
    class: 'info',
  },
  {
    error: 'etcdserver: request timed out, possibly due to previous leader failure',
    when: 'The request timed out at a node that became leader within 2 seconds of receiving it.',
    class: 'info',
  },
  {
    error: 'etcdserver: request timed out, possibly due to connection lost',
    when: 'The request timed out, and the connection to the leader, or from the leader to a majority, was broken.',
    class: 'info',
  },
  {
    error: 'context deadline exceeded',
    when: 'The application gave up because no leader was known or the server was down. A read has had no effect.',
    class: 'info',
  },
  {
    error: 'etcdserver: no leader',
    when: 'The request required a leader, and the node knows of none: it is cut off from the majority, or an election is under way.',
    class: 'fail',
  },
  {
    error: 'etcdserver: leader changed',
    when: 'The leader changed during a linearizable read. The client library retries.',
    class: 'fail',
  },
  {
    error: 'etcdserver: rpc not supported for learner',
    when: 'The node is a learner: it answers serializable reads only.',
    class: 'fail',
  },
  {
    error: 'mutex: session is expired',
    when: 'The client’s lease expired while it waited for the lock, so it lost its place in the queue.',
    class: 'fail',
  },
  {
    error: 'etcdserver: requested lease not found',
    when: 'The lease expired or was revoked before the client joined the queue for the lock.',
    class: 'fail',
  },
  {
    error: 'mutex: lock has already been released',
    when: 'The client unlocked a lock that it does not hold, or its lease has expired by its own clock. The etcd 3.6 client reports this; 3.5 does not.',
    class: 'fail',
  },
  {
    error: 'etcdserver: unhealthy cluster',
    when: 'A member is added before every voting member has been connected for 5 seconds (from etcd 3.6.11, a quorum is enough), or removing a healthy member would leave too few.',
    class: 'fail',
  },
  {
    error: 'etcdserver: re-configuration failed due to not enough started members',
    when: 'After the change, fewer than a majority of members would be known to be running, as when the last member is removed.',
    class: 'fail',
  },
  {
    error: 'etcdserver: can only promote a learner member which is in sync with leader',
    when: "The learner has less than 90 % of the leader's log.",
    class: 'fail',
  },
  {
    error: 'etcdserver: can only promote a learner member',
    when: 'The member to promote is already a voter.',
    class: 'fail',
  },
  {
    error: 'etcdserver: too many learner members in cluster',
    when: 'There is already a learner, and etcd allows only one.',
    class: 'fail',
  },
  {
    error: 'etcdserver: Peer URLs already exists',
    when: 'The joining node is already a member.',
    class: 'fail',
  },
  {
    error: 'etcdserver: member not found',
    when: 'The node to remove or promote is not a member.',
    class: 'fail',
  },
  {
    error: 'rpc error: code = Unknown desc = raft proposal dropped',
    when: 'The node is transferring leadership and accepts no changes meanwhile. Changes from clients at other nodes are dropped and time out.',
    class: 'fail',
  },
  {
    error: 'no leader endpoint given at [127.0.0.1:2379]',
    when: 'A leadership transfer was requested at a node that knows of no leader.',
    class: 'fail',
  },
  {
    error: 'etcdserver: not leader',
    when: 'A leadership transfer was sent to a node that is not the leader.',
    class: 'fail',
  },
  {
    error: 'etcdserver: bad leader transferee',
    when: 'The intended leader is a learner or not a member.',
    class: 'fail',
  },
  {
    error: 'etcdserver: permission denied',
    when: 'A client tried to change the members of a cluster with hubs, where they are fixed.',
    class: 'fail',
  },
  {
    error: 'etcdserver: server stopped',
    when: 'The member that received the request has since been removed.',
    class: 'info',
  },
  {
    error: etcdDriver.refused('n1'),
    when: 'The whole machine is down. If only its server is down or is not a member, the client keeps dialling until its deadline, then reports “context deadline exceeded”.',
    class: 'fail',
  },
  {
    error: etcdDriver.interrupted,
    when: 'The node or its server crashed before responding, or a cache lost the connection to its member.',
    class: 'info',
  },
];
