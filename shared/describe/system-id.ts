/** Every system that a class can choose. A test checks that the engine offers exactly these. */
export const SYSTEM_IDS = [
  'etcd',
  'zookeeper',
  'mongodb',
  'dynamo',
  'dynamodb',
  'cassandra',
  'riak',
  'redis-cluster',
  'hbase',
  'couchdb',
  'quorum',
  'last-write-wins',
  'vector-clock',
  'primary-replica',
  'single-copy',
  'two-phase-commit',
  'voldemort',
  'lease',
  'outbox',
  'box-office',
] as const;

/** The compiler asks for each of these in a table. Read it with `lookUp`, since a recording may name any other. */
export type SystemId = (typeof SYSTEM_IDS)[number];
