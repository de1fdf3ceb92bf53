import { createHash, randomBytes } from 'node:crypto';
import os from 'node:os';
import { revokedInRedis } from '#server/access/revoked-in-redis.ts';
import type { Clock } from '#server/base/clock.ts';
import type { Log } from '#server/monitoring/log.ts';
import { storeErrorOf } from '#server/stores/redis-retry.ts';
import { RedisRecordingReader } from '#server/stores/redis-reader.ts';
import { RedisFencedWriter } from '#server/stores/fenced-writer.ts';
import { PROBE } from '#server/stores/redis-keys.ts';
import { AppendOnlyRewriter, REMAINS_WARNING } from '#server/stores/redis-rewrite.ts';
import { RedisStore } from '#server/stores/redis-store.ts';
import { connectRedis, type Redis } from '#server/stores/redis.ts';
import { StoreError, type Store } from '#server/stores/store.ts';
import type { Sharing } from './owners.ts';
import { choosePeerAddress, isLocalAddress, peerCandidates, type PeerSettings } from './peer-address.ts';
import { RedisCodes } from './redis-codes.ts';
import { RedisOwners, type Machine } from './redis-owners.ts';
import { RedisAssets } from './shared-assets.ts';

/** Joins the processes that share the classes in a Redis. Throws StoreError and ConfigError. */
export async function openShared(
  url: string,
  settings: PeerSettings,
  clock: Clock,
  log: Log,
): Promise<{ store: Store; sharing: Sharing }> {
  // Leases get their own connection, so that a long recording cannot delay them.
  const [line, leases] = await Promise.all([connect(url), connect(url)]);
  const owners = new RedisOwners(new RedisFencedWriter(leases), clock, thisMachine(log));
  const assets = new RedisAssets(line, clock);
  const parts = { owned: new RedisFencedWriter(line), reader: new RedisRecordingReader(line), clock };
  const rewriter = new AppendOnlyRewriter(line, clock, (reason) => log.warn({ reason }, REMAINS_WARNING));
  const store = new RedisStore(
    { ...parts, holdingOf: (id) => owners.holdingOf(id) },
    {
      async verify() {
        await Promise.all([probe(line), probe(leases)]);
      },
      close() {
        owners.close();
        assets.close();
        line.close();
        leases.close();
      },
    },
    rewriter,
  );
  // Distinguishes successive processes on the same port.
  const run = randomBytes(2).toString('hex');
  let name = run;
  const sharing: Sharing = {
    owners,
    codes: new RedisCodes(line),
    assets,
    revokedTokens: revokedInRedis(line, clock),
    get name() {
      return name;
    },
    async start(port) {
      name = `${os.hostname()}:${port} ${run}`;
      owners.standAt(await choosePeerAddress(await peerCandidates(leases, url, port, settings), name));
      rewriter.start();
    },
  };
  return { store, sharing };
}

/**
 * A demoted primary still answers PING, so the probe is a write. Deleting a key that does not exist adds nothing to the
 * append-only file, and succeeds when memory is full: the server stays reachable for deleting recordings.
 */
async function probe(redis: Redis): Promise<void> {
  await redis.send(['DEL', PROBE]).catch((error: unknown) => {
    throw storeErrorOf('unwritable', 'cannot write to Redis', error);
  });
}

function thisMachine(log: Log): Machine {
  let reported: string | null = null;
  return {
    id: createHash('sha256').update(os.hostname()).digest('hex').slice(0, 8),
    isLocal: isLocalAddress,
    onMisadvertised(address) {
      if (address === reported) return;
      reported = address;
      log.error(
        { address },
        'a server on another machine advertises an address that leads to this machine; set PEER_ADDRESS on that server',
      );
    },
  };
}

async function connect(url: string): Promise<Redis> {
  try {
    return await connectRedis(url);
  } catch (error) {
    throw new StoreError('unreadable', `REDIS_URL: cannot connect to Redis: ${(error as Error).message}`);
  }
}
