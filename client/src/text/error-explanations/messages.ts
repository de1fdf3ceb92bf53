import { defineMessages } from '#shared/text/define-messages.ts';

/**
 * The explanations in the error tables of the core course’s systems. Each is its own key, so one that is reworded falls
 * back to English.
 */
export const t = defineMessages({
  // etcd.
  'The change was proposed but not applied within 7 seconds, or a read was not confirmed.':
    'The change was proposed but not applied within 7 seconds, or a read was not confirmed.',
  'The request timed out at a node that became leader within 2 seconds of receiving it.':
    'The request timed out at a node that became leader within 2 seconds of receiving it.',
  'The request timed out, and the connection to the leader, or from the leader to a majority, was broken.':
    'The request timed out, and the connection to the leader, or from the leader to a majority, was broken.',
  'The application gave up because no leader was known or the server was down. A read has had no effect.':
    'The application gave up because no leader was known or the server was down. A read has had no effect.',
  'The request required a leader, and the node knows of none: it is cut off from the majority, or an election is under way.':
    'The request required a leader, and the node knows of none: it is cut off from the majority, or an election is under way.',
  'The leader changed during a linearizable read. The client library retries.':
    'The leader changed during a linearizable read. The client library retries.',
  'The node is a learner: it answers serializable reads only.':
    'The node is a learner: it answers serializable reads only.',
  'The client’s lease expired while it waited for the lock, so it lost its place in the queue.':
    'The client’s lease expired while it waited for the lock, so it lost its place in the queue.',
  'The lease expired or was revoked before the client joined the queue for the lock.':
    'The lease expired or was revoked before the client joined the queue for the lock.',
  'The client unlocked a lock that it does not hold, or its lease has expired by its own clock. The etcd 3.6 client reports this; 3.5 does not.':
    'The client unlocked a lock that it does not hold, or its lease has expired by its own clock. The etcd 3.6 client reports this; 3.5 does not.',
  'The node is transferring leadership and accepts no changes meanwhile. Changes from clients at other nodes are dropped and time out.':
    'The node is transferring leadership and accepts no changes meanwhile. Changes from clients at other nodes are dropped and time out.',
  'The member that received the request has since been removed.':
    'The member that received the request has since been removed.',
  'The whole machine is down. If only its server is down or is not a member, the client keeps dialling until its deadline, then reports “context deadline exceeded”.':
    'The whole machine is down. If only its server is down or is not a member, the client keeps dialling until its deadline, then reports “context deadline exceeded”.',
  'The node or its server crashed before responding, or a cache lost the connection to its member.':
    'The node or its server crashed before responding, or a cache lost the connection to its member.',

  // Cassandra.
  'The coordinator considers too many of the key’s replicas down, and sends nothing.':
    'The coordinator considers too many of the key’s replicas down, and sends nothing.',
  'Too few replicas acknowledged a write within 2 s. Replicas that received it keep it.':
    'Too few replicas acknowledged a write within 2 s. Replicas that received it keep it.',
  'Too few replicas acknowledged an increment within 5 s. A retry may count twice.':
    'Too few replicas acknowledged an increment within 5 s. A retry may count twice.',
  'The Paxos rounds of a conditional write got too few responses, or met contention for too long.':
    'The Paxos rounds of a conditional write got too few responses, or met contention for too long.',
  'Only a minority accepted a conditional write. The next transaction on the key may complete it.':
    'Only a minority accepted a conditional write. The next transaction on the key may complete it.',
  'Too few replicas answered a read within 5 s.': 'Too few replicas answered a read within 5 s.',
  'Digests arrived within 5 s, but the row did not.': 'Digests arrived within 5 s, but the row did not.',
  'Replicas disagreed, and one did not acknowledge the read repair in time.':
    'Replicas disagreed, and one did not acknowledge the read repair in time.',
  'A read at level ANY.': 'A read at level ANY.',
  'A write at level SERIAL without a condition.': 'A write at level SERIAL without a condition.',

  // Dynamo.
  'Fewer than W nodes acknowledged the write. Nodes that received it keep it.':
    'Fewer than W nodes acknowledged the write. Nodes that received it keep it.',
  'The coordinator knows fewer than W healthy nodes for the key and writes nothing.':
    'The coordinator knows fewer than W healthy nodes for the key and writes nothing.',
  'Fewer than R nodes answered a read.': 'Fewer than R nodes answered a read.',
  'The node knows fewer than R healthy nodes for the key and sends no read.':
    'The node knows fewer than R healthy nodes for the key and sends no read.',
  'The write was forwarded to a coordinator, which did not respond.':
    'The write was forwarded to a coordinator, which did not respond.',
  'The node is down or not a member of the ring.': 'The node is down or not a member of the ring.',

  // Riak.
  '503: fewer primaries are up than pr requires.': '503: fewer primaries are up than pr requires.',
  '503: fewer primaries are up than pw requires. Nothing was written.':
    '503: fewer primaries are up than pw requires. Nothing was written.',
  '503: all vnodes have the write and keep it, but they are on fewer nodes than node_confirms requires.':
    '503: all vnodes have the write and keep it, but they are on fewer nodes than node_confirms requires.',
  '503: too few vnodes acknowledged a write within 60 seconds. Those that received it keep it.':
    '503: too few vnodes acknowledged a write within 60 seconds. Those that received it keep it.',
  '503: too few vnodes answered a read within 60 seconds.':
    '503: too few vnodes answered a read within 60 seconds.',
  '400: r, pr, w, dw, pw or node_confirms exceeds n.': '400: r, pr, w, dw, pw or node_confirms exceeds n.',
  '500: too few nodes are up to provide enough vnodes.':
    '500: too few nodes are up to provide enough vnodes.',
  '500: the write would leave more than 100 siblings.': '500: the write would leave more than 100 siblings.',
  '400: the data type has no such operation.': '400: the data type has no such operation.',
  '500: the item or field to remove is not at this node, and no client here has read it.':
    '500: the item or field to remove is not at this node, and no client here has read it.',
  'The node is down, or belongs to no cluster.': 'The node is down, or belongs to no cluster.',

  // The textbook systems. Others share some of these.
  'Too few replicas are reachable or prepared the write in time. After a failover, a replica that has the write may bring it back.':
    'Too few replicas are reachable or prepared the write in time. After a failover, a replica that has the write may bring it back.',
  'The value has the wrong type, such as an increment of a set.':
    'The value has the wrong type, such as an increment of a set.',
  'An increment of a value that is not a whole number.':
    'An increment of a value that is not a whole number.',
  'The primary did not respond for 5 seconds. A read has had no effect.':
    'The primary did not respond for 5 seconds. A read has had no effect.',
  'The primary crashed or is down. A read has had no effect.':
    'The primary crashed or is down. A read has had no effect.',
  'Every node redirects the client to another.': 'Every node redirects the client to another.',
  'The node is down.': 'The node is down.',
  'The node crashed during the operation.': 'The node crashed during the operation.',
  'The node crashed before responding.': 'The node crashed before responding.',
});
