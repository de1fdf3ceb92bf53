import { defineMessages } from '#shared/text/define-messages.ts';

/** What the course's terms mean. Any step may show a definition, so it leaves out what a lesson lets students discover. */
export const t = defineMessages({
  'definition.node':
    'One of the servers that run a database together. A node knows only what it has stored, and what messages tell it.',
  'definition.cluster': 'All the nodes that run one database together.',
  'definition.replica': 'A copy of the data, or the node that keeps this copy.',
  'definition.client':
    'A program that sends requests to the database, such as an app on a customer’s device.',
  'definition.confirmed':
    'A write is confirmed once the database has answered OK to the client that sent it.',
  'definition.partition':
    'A network fault in which some nodes cannot reach the others, although all of them keep running. Pictures show it as a red zigzag.',
  'definition.heal': 'A partition heals when the network works again, so that messages reach the other side.',
  'definition.timeout': 'The time after which a node or a client stops waiting for an answer.',
  'definition.heartbeat': 'A small message that a node sends regularly, to show that it is still running.',
  'definition.leader': 'The node that decides the order of all writes. Pictures show it with a crown.',
  'definition.follower': 'A node that copies the leader’s writes, in the leader’s order.',
  'definition.primary':
    'The node that accepts the writes, and sends them to the other copies. Some databases call it the master or the leader.',
  'definition.election': 'A vote in which the nodes choose a new leader.',
  'definition.failover': 'Another node takes over the work of a node that seems to have failed.',
  'definition.majority':
    'More than half of all the nodes, including those that cannot be reached: two of three, or three of five.',
  'definition.quorum': 'The number of nodes that must take part in a request for it to succeed.',
  'definition.stale':
    'A read is stale if it returns an old value although a newer write was confirmed before the read began.',
  'definition.history':
    'The record of all requests: when each one was sent, when it was answered, and what the answer was.',
  'definition.linearizable':
    'Every request seems to act on a single copy, at one moment between being sent and being answered.',
  'definition.consistency':
    'In the CAP theorem: the database answers as if it had only a single copy. The exact name for this is linearizability. Other kinds of consistency promise less.',
  'definition.availability':
    'In the CAP theorem: every request to a running node gets an answer that is not an error. In everyday use: the share of requests that succeed.',
  'definition.partition-tolerance':
    'The P in CAP: the network may lose any messages between nodes, and the database’s promises must hold even then.',
  'definition.cap':
    'During a network partition, a database cannot guarantee both consistency and availability.',
  'definition.cp':
    'A database that stays consistent during a partition. In return, some requests are not served.',
  'definition.ap': 'A database that stays available during a partition. In return, its copies can disagree.',
  'definition.eventual-consistency':
    'The copies may differ for a while. Once writes stop and messages arrive, all copies agree.',
  'definition.causal-consistency': 'Nobody sees a write without the earlier writes that it depends on.',
  'definition.split-brain': 'Both sides of a partition accept writes, and neither side knows of the other’s.',
  'definition.conflict': 'Two changes to the same value, each made without knowing of the other.',
  'definition.concurrent':
    'Two writes are concurrent if neither writer knew of the other write. They need not happen at the same instant.',
  'definition.merge': 'To combine copies that differ into one value, by a rule.',
  'definition.timestamp': 'The time of a write, as one computer’s clock showed it.',
  'definition.last-write-wins':
    'A rule for conflicts: keep the value with the latest timestamp, and discard the others.',
  'definition.vector-clock':
    'One counter per node, stored with a value. It says how many of each node’s writes the value’s writer knew of.',
  'definition.siblings':
    'Concurrent values that the database keeps side by side, until a client chooses or merges them.',
  'definition.crdt':
    'A conflict-free replicated data type. Copies that have received the same changes hold the same value, in whatever order the changes arrived.',
  'definition.latency': 'The time between sending a request and getting its answer.',
  'definition.shard': 'A part of the data that is stored separately from the rest, on nodes of its own.',
  'definition.transaction': 'Several changes that must all take effect (commit), or none of them (abort).',
  'definition.coordinator':
    'The node that handles a request or a transaction: it asks the other nodes, and collects their answers.',
  'definition.lease': 'A lock that expires after a fixed time, unless its holder renews it.',
});
