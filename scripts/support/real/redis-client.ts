import { answerRequests } from './client-program.ts';
import type { Reply } from './real-system.ts';
import { RedisSlotClient, type RedisRequest } from './redis-slot-client.ts';

/** The client at one node: redis-client.ts SEED. The request `"refresh"` fills its slot cache. */
const client = new RedisSlotClient(process.argv[2] ?? '');
await answerRequests<RedisRequest | 'refresh', Reply>(async (request) => {
  if (request !== 'refresh') return client.execute(request);
  await client.refreshSlots();
  return { ok: true };
});
process.exit();
