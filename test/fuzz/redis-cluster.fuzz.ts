import { everyFourth, longFuzz } from '../support/long-fuzz.ts';
import { redisFuzz, redisMembersFuzz, redisMoves } from '../systems/redis-cluster/redis-fuzz.ts';

/** Every shape's and settings' claims in turn; some move slots from one shard to another. */
const settings = [
  redisFuzz(),
  { ...redisFuzz(), sizes: [9] },
  redisFuzz({ requireFullCoverage: false }),
  { ...redisFuzz({ minReplicasToWrite: 1 }), sizes: [6] },
  redisMoves(),
  redisMoves({ appendOnly: true }),
  redisFuzz({ appendOnly: true }),
];

/** Every fourth run with machines that come and go. */
longFuzz(
  'Redis Cluster keeps its epochs and agrees in the end under faults',
  everyFourth([redisMembersFuzz(), redisMembersFuzz({ appendOnly: true })], settings),
);
