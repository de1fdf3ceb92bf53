import type { Clock } from '#server/base/clock.ts';
import { revokedTokenKey } from '#server/stores/redis-keys.ts';
import { readWithRetry, storeErrorOf } from '#server/stores/redis-retry.ts';
import type { Redis } from '#server/stores/redis.ts';
import type { RevokedTokens } from './sign-in.ts';

/** The revoked tokens of all servers that share a Redis. */
export function revokedInRedis(redis: Redis, clock: Clock): RevokedTokens {
  return {
    async has(hash) {
      const read = () => redis.send(['GET', revokedTokenKey(hash)]);
      return (await readWithRetry(clock, 'the list of sign-outs', read)) !== null;
    },
    async add(hash, expires) {
      // A duration does not depend on the date of Redis's machine.
      const remainingMs = Math.max(1, Math.ceil(expires - clock.wall()));
      await redis
        .send(['SET', revokedTokenKey(hash), '', 'PX', String(remainingMs)])
        .catch((error: unknown) => {
          throw storeErrorOf('unwritable', 'cannot store the sign-out', error);
        });
    },
  };
}
