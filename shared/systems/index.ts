// The registry of simulated systems. Each has an entry file, named after it, that implements `RunnableSystem`
// (system.ts). common/ holds shared building blocks, textbook/ the simplified systems, stores/ the combination of
// several systems in one cluster, and program/ the nodes that run a student's program.

import { cassandra } from './cassandra/cassandra.ts';
import { couchdb } from './couchdb/couchdb.ts';
import { dynamo } from './dynamo/dynamo.ts';
import { dynamodb } from './dynamodb/dynamodb.ts';
import { etcd } from './etcd/etcd.ts';
import { mongodb } from './mongodb/mongodb.ts';
import { riak } from './riak/riak.ts';
import { redisCluster } from './redis-cluster/redis-cluster.ts';
import { zooKeeper } from './zookeeper/zookeeper.ts';
import { boxOffice } from './textbook/box-office/box-office.ts';
import { lastWriteWins } from './textbook/last-write-wins.ts';
import { quorum } from './textbook/quorum.ts';
import { lease } from './textbook/lease/lease.ts';
import { outbox } from './textbook/outbox/outbox.ts';
import { vectorClock } from './textbook/vector-clock.ts';
import { primaryReplica } from './textbook/primary-replica/primary-replica.ts';
import { singleCopy } from './textbook/primary-replica/single-copy.ts';
import { hbase } from './hbase/hbase.ts';
import type { RunnableSystem } from './system.ts';
import { twoPhaseCommitSystem } from './textbook/two-phase-commit/two-phase-commit.ts';
import { voldemort } from './voldemort/voldemort.ts';

/** The systems that a class can choose, in the order offered. Those of stores/ and program/ are not listed here. */
export const SYSTEMS: readonly RunnableSystem[] = [
  etcd,
  zooKeeper,
  mongodb,
  dynamo,
  dynamodb,
  cassandra,
  riak,
  redisCluster,
  hbase,
  couchdb,
  quorum,
  lastWriteWins,
  vectorClock,
  primaryReplica,
  singleCopy,
  twoPhaseCommitSystem,
  voldemort,
  lease,
  outbox,
  boxOffice,
];

export function findSystem(id: string): RunnableSystem | undefined {
  return SYSTEMS.find((system) => system.id === id);
}
