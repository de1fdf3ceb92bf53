import { MOVEMENT_ERRORS, REMOVAL_ERRORS } from './movement-errors.ts';
import { NO_REPLIES } from './errors.ts';
import type { ErrorEntry } from '../system.ts';

/** The errors of the DataStax Java driver, the server's own that it passes through, and those of admin commands. */
export const CASSANDRA_ERRORS: readonly ErrorEntry[] = [
  {
    error: 'Not enough replica available for query at consistency QUORUM (2 required but only 1 alive)',
    when: 'The coordinator considers too many of the key’s replicas down, and sends nothing.',
    class: 'fail',
  },
  {
    error:
      'Cassandra timeout during SIMPLE write query at consistency QUORUM (2 replica were required but only 1 acknowledged the write)',
    when: 'Too few replicas acknowledged a write within 2 s. Replicas that received it keep it.',
    class: 'info',
  },
  {
    error:
      'Cassandra timeout during COUNTER write query at consistency QUORUM (2 replica were required but only 1 acknowledged the write)',
    when: 'Too few replicas acknowledged an increment within 5 s. A retry may count twice.',
    class: 'info',
  },
  {
    error:
      'Cassandra timeout during CAS write query at consistency SERIAL (2 replica were required but only 1 acknowledged the write)',
    when: 'The Paxos rounds of a conditional write got too few responses, or met contention for too long.',
    class: 'info',
  },
  {
    error: 'CAS operation result is unknown - proposal accepted by 1 but not a quorum.',
    when: 'Only a minority accepted a conditional write. The next transaction on the key may complete it.',
    class: 'info',
  },
  {
    error:
      'Cassandra timeout during read query at consistency QUORUM (2 responses were required but only 1 replica responded)',
    when: 'Too few replicas answered a read within 5 s.',
    class: 'fail',
  },
  {
    error:
      "Cassandra timeout during read query at consistency QUORUM (the replica queried for data didn't respond)",
    when: 'Digests arrived within 5 s, but the row did not.',
    class: 'fail',
  },
  {
    error:
      'Cassandra timeout during read query at consistency QUORUM (timeout while waiting for repair of inconsistent replica)',
    when: 'Replicas disagreed, and one did not acknowledge the read repair in time.',
    class: 'fail',
  },
  {
    error: 'ANY ConsistencyLevel is only supported for writes',
    when: 'A read at level ANY.',
    class: 'fail',
  },
  {
    error: 'You must use conditional updates for serializable writes',
    when: 'A write at level SERIAL without a condition.',
    class: 'fail',
  },
  {
    error: 'Endpoint not alive: n3',
    when: 'nodetool repair: a node that shares keys with this one is considered down.',
    class: 'fail',
  },
  {
    error: NO_REPLIES,
    when: 'nodetool repair: a node timed out. Rows already exchanged are kept.',
    class: 'info',
  },
  {
    error: 'All host(s) tried for query failed (no host was tried)',
    when: 'The node is down.',
    class: 'fail',
  },
  {
    error: 'Connection has been closed',
    when: 'The node crashed during the operation.',
    class: 'info',
  },
  {
    error: MOVEMENT_ERRORS.noPeers,
    when: 'join: no node answered the new node for 30 s.',
    class: 'fail',
  },
  { error: MOVEMENT_ERRORS.others, when: 'join: another node is joining or leaving.', class: 'fail' },
  {
    error: MOVEMENT_ERRORS.exists('n1'),
    when: 'join: the node is already a member, even if it has lost its disk.',
    class: 'fail',
  },
  {
    error: MOVEMENT_ERRORS.sourceDown('n1'),
    when: 'join: a node that must stream a range to the new node is down. The new node stays JOINING.',
    class: 'info',
  },
  {
    error: MOVEMENT_ERRORS.bootstrap,
    when: 'join: no rows arrived for five minutes, or their sender left. The new node stays JOINING, and the join can be retried.',
    class: 'info',
  },
  { error: MOVEMENT_ERRORS.pointless, when: 'leave: it is the only node.', class: 'fail' },
  {
    error: MOVEMENT_ERRORS.tooFew(3, 3),
    when: 'leave: fewer nodes than replicas would remain.',
    class: 'fail',
  },
  { error: MOVEMENT_ERRORS.moving, when: 'leave: the node is still receiving rows.', class: 'fail' },
  { error: MOVEMENT_ERRORS.running, when: 'join: the node is already joining or leaving.', class: 'fail' },
  { error: MOVEMENT_ERRORS.noMember, when: 'leave: the node is still joining, or has left.', class: 'fail' },
  { error: MOVEMENT_ERRORS.leaving, when: 'leave: the node is already leaving.', class: 'fail' },
  {
    error: MOVEMENT_ERRORS.stream,
    when: 'leave: a node that must receive the rows is down, gone or unreachable. The leaving node stays LEAVING.',
    class: 'info',
  },
  {
    error: REMOVAL_ERRORS.stranger,
    when: 'leave with removenode: no current member has that name.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.noMember,
    when: 'leave with removenode: the node is still joining.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.self,
    when: 'leave with removenode, run on the node being removed.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.alive('n1'),
    when: 'leave with removenode: the node running the command considers it up.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.busy,
    when: 'leave with removenode: another removal is in progress on the same node.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.changed('n1'),
    when: 'leave with removenode: the node restarted within 30 s. It remains a member.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.changed('n1'),
    when: 'leave with removenode: the node was in fact up, and has since moved in the ring.',
    class: 'info',
  },
  {
    error: REMOVAL_ERRORS.changed('n1'),
    when: 'leave with removenode: somebody ran removenode force within 30 s. The node is out of the ring.',
    class: 'info',
  },
  {
    error: REMOVAL_ERRORS.restarted('n1'),
    when: 'leave with assassinate: the node restarted within 30 s. It remains a member.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.beating('n1'),
    when: 'leave with assassinate: the node was heard from within 30 s. It remains a member.',
    class: 'fail',
  },
  {
    error: REMOVAL_ERRORS.noServer,
    when: 'leave: the command ran on a spare machine with no server.',
    class: 'fail',
  },
  {
    error: 'ssh: connect to host n1 port 22: Connection timed out',
    when: 'join, leave: the command cannot reach the node.',
    class: 'fail',
  },
  {
    error: 'client_loop: send disconnect: Broken pipe',
    when: 'join, leave: the connection to the node broke. The node may continue, or may have crashed.',
    class: 'info',
  },
];
