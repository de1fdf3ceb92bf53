import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { realClock } from '#server/base/clock.ts';
import { withTemporaryLease, retryWrite, readWithRetry, storeErrorOf } from '../redis-retry.ts';
import { RedisRecordingReader } from '../redis-reader.ts';
import { RedisFencedWriter, type ClassroomLease, type FencedWriter } from '../fenced-writer.ts';
import { isId } from '../recording-name.ts';
import { CODES } from '../redis-keys.ts';
import type { RedisDeps } from '../redis-log.ts';
import { AppendOnlyRewriter } from '../redis-rewrite.ts';
import { checkSettings } from '../redis-settings.ts';
import { RedisStore } from '../redis-store.ts';
import { connectRedis, type Redis } from '../redis.ts';
import { StoreError } from '../store.ts';
import type { TransferEndpoint, Shelf } from './place.ts';

const CONNECT_WITHIN_MS = 10_000;
/** A whole recording travels in one command, perhaps over a slow link. */
const TRANSFER_WITHIN_MS = 120_000;

const pack = promisify(gzip);

/** `source`: only read, so its settings do not matter. `unchecked`: a target that may lose data. */
export type RedisRole = 'source' | 'target' | 'unchecked';

/** A Redis that servers may be using. Throws StoreError, ConfigError. */
export async function placeInRedis(url: string, role: RedisRole): Promise<TransferEndpoint> {
  const redis = await connect(url);
  // Lease renewals must not queue behind an upload.
  const leases = await connect(url);
  const close = () => [redis, leases].forEach((connection) => connection.close());
  try {
    if (role !== 'source') await checkSettings(redis, role === 'unchecked');
  } catch (error) {
    close();
    throw error;
  }
  const heldLeases = new Map<string, ClassroomLease>();
  const deps: RedisDeps = {
    owned: splitOrders(new RedisFencedWriter(redis), new RedisFencedWriter(leases)),
    reader: new RedisRecordingReader(redis),
    clock: realClock,
    holdingOf: (classroom) => heldLeases.get(classroom) ?? null,
  };
  // A command reports a refusal itself.
  const rewriter = new AppendOnlyRewriter(redis, realClock, () => undefined);
  return {
    store: new RedisStore(deps, { verify: () => Promise.resolve(), close }, rewriter),
    active: await shelfOf(deps),
    setAside: await shelfOf({ ...deps, reader: new RedisRecordingReader(redis, 'aside') }),
    hold: (classroom, task) =>
      withTemporaryLease(deps, classroom, async (lease) => {
        heldLeases.set(classroom, lease);
        try {
          return await task();
        } finally {
          heldLeases.delete(classroom);
        }
      }),
    async put(id, bytes, valid, touched) {
      const lease = deps.holdingOf(classroomOf(id));
      if (lease === null) throw new StoreError('broken', `no lease is held for ${id}`);
      await retryWrite(deps, lease, {
        verb: 'load',
        log: id,
        at: Math.round(touched),
        size: valid,
        bytes: valid === 0 ? Buffer.alloc(0) : await pack(bytes.subarray(0, valid)),
        rest: bytes.subarray(valid),
      });
    },
    async takeCode(code, classroom) {
      try {
        await redis.send(['HSETNX', CODES, code, classroom]);
        return String(await redis.send(['HGET', CODES, code])) === classroom;
      } catch (error) {
        throw storeErrorOf('unwritable', 'cannot register the room code', error);
      }
    },
    async survey() {
      const ids = await readWithRetry(realClock, 'the room codes', () => redis.send(['HVALS', CODES]));
      return { classIds: [ids].flat().map(String).filter(isId), unreadable: [] };
    },
  };
}

function connect(url: string): Promise<Redis> {
  return connectRedis(url, CONNECT_WITHIN_MS, TRANSFER_WITHIN_MS).catch((error: unknown) => {
    throw storeErrorOf('unreadable', 'cannot connect', error);
  });
}

function splitOrders(data: FencedWriter, leases: FencedWriter): FencedWriter {
  return {
    order: (lease, order) => ('log' in order ? data : leases).order(lease, order),
    ownerOf: (classroom) => leases.ownerOf(classroom),
  };
}

async function shelfOf(deps: RedisDeps): Promise<Shelf> {
  const store = new RedisStore(deps, { verify: () => Promise.resolve(), close: () => undefined });
  // Stops its health check; the connection belongs to the place.
  await store.close();
  return {
    list: () => store.list(),
    read: (id, bytesMax) => store.read(id, bytesMax),
    readSide: (id) => store.readSide(id),
    async sizeOf(id) {
      const found = await readWithRetry(deps.clock, id, () => deps.reader.find(id, 0));
      return found === null ? null : found.packedSize + found.textLength;
    },
  };
}
