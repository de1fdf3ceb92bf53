import { etcdDriver } from './driver.ts';
import type { ErrorEntry } from '../system.ts';

/** Errors of etcd's client and `etcdctl`, word for word (etcdserver/errors, raft.go, clientv3). */
export const ETCD_ERRORS: readonly ErrorEntry[] = [
  {
    error: 'etcdserver: request timed out',
    when: 'The change was proposed and not applied within 7 seconds; or a read was not confirmed.',
    class: 'info',
  },
  {
    error: 'etcdserver: request timed out, possibly due to previous leader failure',
    when: 'The same, at a node that became leader up to 2 seconds after the request came.',
    class: 'info',
  },
  {
    error: 'etcdserver: request timed out, possibly due to connection lost',
    when: 'The same, and the connection to the leader, or of the leader to a majority, was broken.',
    class: 'info',
  },
  {
    error: 'context deadline exceeded',
    when: 'The application stopped waiting because no leader was known or the server was down. A read has then certainly failed.',
    class: 'info',
  },
  {
    error: 'etcdserver: leader changed',
    when: 'A linearizable read was under way when the leader changed. The client library tries again.',
    class: 'fail',
  },
  {
    error: 'etcdserver: rpc not supported for learner',
    when: 'The node is a learner: it answers serializable reads only.',
    class: 'fail',
  },
  {
    error: 'mutex: session is expired',
    when: 'The client’s lease ran out while it waited for the lock, so its place in the line is gone.',
    class: 'fail',
  },
  {
    error: 'etcdserver: requested lease not found',
    when: 'The lease ran out, or was revoked, before the client came into the line for the lock.',
    class: 'fail',
  },
  {
    error: 'mutex: lock has already been released',
    when: 'An unlock by a client that does not hold the lock, or whose lease has run out by its own clock. The client of etcd 3.6 says so; that of 3.5 says nothing.',
    class: 'fail',
  },
  {
    error: 'etcdserver: unhealthy cluster',
    when: 'A member is added, and not every voting member has been connected for 5 seconds (from etcd 3.6.11 on a quorum is enough); or the removal of a healthy one would leave too few.',
    class: 'fail',
  },
  {
    error: 'etcdserver: re-configuration failed due to not enough started members',
    when: 'After the change fewer members would be known to run than a majority: the last member is removed, say.',
    class: 'fail',
  },
  {
    error: 'etcdserver: can only promote a learner member which is in sync with leader',
    when: "The learner has less than nine tenths of the leader's log.",
    class: 'fail',
  },
  {
    error: 'etcdserver: can only promote a learner member',
    when: 'The member that is to be promoted votes already.',
    class: 'fail',
  },
  {
    error: 'etcdserver: too many learner members in cluster',
    when: 'There is a learner already, and etcd takes one at a time.',
    class: 'fail',
  },
  {
    error: 'etcdserver: Peer URLs already exists',
    when: 'The node that is to join is a member.',
    class: 'fail',
  },
  {
    error: 'etcdserver: member not found',
    when: 'The node that is to leave, or to be promoted, is no member.',
    class: 'fail',
  },
  {
    error: 'rpc error: code = Unknown desc = raft proposal dropped',
    when: 'The node leads and is handing over to another: it takes no changes then. Those of clients elsewhere are lost, and time out.',
    class: 'fail',
  },
  {
    error: 'no leader endpoint given at [127.0.0.1:2379]',
    when: 'Another node is to lead, and the node that was asked knows of no leader that could hand over.',
    class: 'fail',
  },
  {
    error: 'etcdserver: not leader',
    when: 'The same, and the node that was asked to hand over is not the leader.',
    class: 'fail',
  },
  {
    error: 'etcdserver: bad leader transferee',
    when: 'The node that is to lead is no member, or a learner.',
    class: 'fail',
  },
  {
    error: 'etcdserver: server stopped',
    when: 'The member that was asked has been removed meanwhile.',
    class: 'info',
  },
  {
    error: etcdDriver.refused('n1'),
    when: 'The whole machine is down. Where only its server is, or is no member of the cluster, the client dials on until its deadline, and says “context deadline exceeded” then.',
    class: 'fail',
  },
  {
    error: etcdDriver.interrupted,
    when: 'The node or its server crashed before it had answered.',
    class: 'info',
  },
];
