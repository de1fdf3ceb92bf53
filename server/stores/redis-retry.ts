import { randomBytes } from 'node:crypto';
import { sleep, type Clock } from '../clock.ts';
import type { Holding, Order, Owned } from './owned.ts';
import { RedisRefusal, RedisSilence } from './redis.ts';
import { StoreError, StoreUnavailable } from './store.ts';

const AGAIN_AFTER_MS = 100;
const KEEP_EVERY_MS = 1000;
/** An owner that has not reached Redis for so long has lost its class. */
export const GIVE_UP_AFTER_MS = 4000;

/** Refusals of a Redis that is about to take orders again. */
const SOON = /^(LOADING|BUSY|TRYAGAIN|MASTERDOWN|READONLY|NOREPLICAS)\b/;

function isOutage(error: unknown): boolean {
  return error instanceof RedisSilence || (error instanceof RedisRefusal && SOON.test(error.message));
}

/** The error that a store throws when a Redis command has failed. `what`: the operation, such as "cannot read X". */
export function storeErrorOf(kind: StoreError['kind'], what: string, cause: unknown): StoreError {
  const message = `${what}: ${(cause as Error).message}`;
  return isOutage(cause) ? new StoreUnavailable(kind, message) : new StoreError(kind, message);
}

/** Asks again while Redis is silent or starts. Throws its last RedisSilence or RedisRefusal. */
async function patiently<T>(clock: Clock, attempt: () => Promise<T>): Promise<T> {
  const until = clock.now() + GIVE_UP_AFTER_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isOutage(error) || clock.now() + AGAIN_AFTER_MS >= until) throw error;
      await sleep(clock, AGAIN_AFTER_MS);
    }
  }
}

/** Reads something that `what` names. Throws StoreError. */
export async function readPatiently<T>(clock: Clock, what: string, read: () => Promise<T>): Promise<T> {
  try {
    return await patiently(clock, read);
  } catch (error) {
    if (!isOfRedis(error)) throw error;
    throw storeErrorOf('unreadable', `cannot read ${what}`, error);
  }
}

/**
 * Sends an order until it is answered: one whose answer was lost tells, when it is sent again, what became of it.
 * Throws StoreError: `unwritable` when nothing was written, `unknown` when nobody can tell, and `broken` when this
 * process may not write there any more.
 */
export async function retryWrite(
  { owned, clock }: { readonly owned: Owned; readonly clock: Clock },
  holding: Holding,
  order: Order,
): Promise<void> {
  let isDoubtful = false;
  const outcome = await patiently(clock, async () => {
    try {
      return await owned.order(holding, order);
    } catch (error) {
      isDoubtful ||= error instanceof RedisSilence;
      throw error;
    }
  }).catch((error: unknown) => {
    if (!isOfRedis(error)) throw error;
    // Redis compares before it refuses for want of space: then what was sent before has not been written either.
    throw storeErrorOf(
      isDoubtful && isOutage(error) ? 'unknown' : 'unwritable',
      'cannot write to Redis',
      error,
    );
  });
  if (outcome === 'differs') throw new StoreError('broken', DIFFERS);
  if (outcome === 'not-owner') throw new StoreUnavailable(isDoubtful ? 'unknown' : 'broken', NOT_OWNER);
}

/** Does something to a class that this process does not serve, while nobody does. Throws StoreError. */
export async function asPassingOwner<T>(
  parts: { readonly owned: Owned; readonly clock: Clock },
  classroom: string,
  task: (holding: Holding) => Promise<T>,
): Promise<T> {
  const holding = { classroom, token: `- ${randomBytes(16).toString('hex')}` };
  await retryWrite(parts, holding, { verb: 'take', forMs: 2 * GIVE_UP_AFTER_MS }).catch((error: unknown) => {
    if (error instanceof StoreError && error.kind !== 'broken') throw error;
    throw new StoreError('unwritable', 'the class is in use by another process');
  });
  const cancel = parts.clock.every(KEEP_EVERY_MS, () => {
    parts.owned.order(holding, { verb: 'keep', forMs: 2 * GIVE_UP_AFTER_MS }).catch(() => undefined);
  });
  try {
    return await task(holding);
  } finally {
    cancel();
    // It ends by itself as well.
    await parts.owned.order(holding, { verb: 'leave' }).catch(() => undefined);
  }
}

function isOfRedis(error: unknown): error is RedisRefusal | RedisSilence {
  return error instanceof RedisRefusal || error instanceof RedisSilence;
}

const NOT_OWNER =
  'lost the lease for this class: another server took it, or Redis was unreachable for too long';
const DIFFERS =
  'the recording in Redis differs from what this server wrote; Redis may have restarted or failed over with older data';
