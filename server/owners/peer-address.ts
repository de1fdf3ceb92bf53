import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { get } from 'node:http';
import { isIPv6 } from 'node:net';
import os from 'node:os';
import { ConfigError, type Config } from '#server/config.ts';
import { isLoopback } from '#server/network/urls.ts';
import { hostIn } from '#server/stores/redis-url.ts';
import { RedisRefusal, type Redis } from '#server/stores/redis.ts';
import { reasonOf } from '#server/stores/store.ts';

/** One round each. The first is short, so that a dead candidate costs little. A machine under load needs the others. */
const TIMEOUTS_MS = [3000, 6000, 12_000, 24_000];
/** Any port does for asking the routing table. */
const ANY_PORT = 9;

export type PeerSettings = Partial<Pick<Config, 'PEER_ADDRESS' | 'HOST'>>;

/** The addresses at which other servers might reach this one, the most likely first. */
export async function peerCandidates(
  redis: Redis,
  redisUrl: string,
  port: number,
  { PEER_ADDRESS, HOST }: PeerSettings,
): Promise<string[]> {
  if (PEER_ADDRESS !== undefined)
    return [/:\d+$/.test(PEER_ADDRESS) ? PEER_ADDRESS : `${PEER_ADDRESS}:${port}`];
  const bound = HOST === '0.0.0.0' || HOST === '::' ? undefined : HOST;
  // Behind NAT, Redis sees the address of the gateway.
  const hosts = [await hostSeenBy(redis), await localHostTowards(hostIn(redisUrl)), bound];
  const addresses = hosts.flatMap((host) =>
    host === undefined ? [] : [`${isIPv6(host) ? `[${host}]` : host}:${port}`],
  );
  return [...new Set(addresses)];
}

/** The first candidate at which this very server answers, recognised by its name. Throws ConfigError if there is none. */
export async function choosePeerAddress(candidates: readonly string[], name: string): Promise<string> {
  const failures = new Map<string, string>();
  let pending = candidates;
  for (const timeoutMs of TIMEOUTS_MS) {
    const timedOut: string[] = [];
    for (const address of pending) {
      const signal = AbortSignal.timeout(timeoutMs);
      try {
        if ((await fetchReadiness(address, signal)).includes(JSON.stringify(name))) return address;
        failures.set(address, 'another program answers');
      } catch (error) {
        // Connecting to a host name has timeouts of its own.
        const isTimeout = signal.aborted || reasonOf(error) === 'ETIMEDOUT';
        if (isTimeout) timedOut.push(address);
        failures.set(address, isTimeout ? 'timed out' : (error as Error).message);
      }
    }
    pending = timedOut;
  }
  const tried = [...failures].map(([address, failure]) => ` at ${address} (${failure})`).join(' or');
  throw new ConfigError(
    `PEER_ADDRESS: this server cannot reach itself${tried}. Set PEER_ADDRESS to the HOST:PORT at which other servers can reach it.`,
  );
}

/** Whether a connection to HOST:PORT would stay on this machine. */
export function isLocalAddress(address: string): boolean {
  const url = `http://${address}`;
  const own = Object.values(os.networkInterfaces()).flatMap((infos) => infos ?? []);
  return isLoopback(url) || own.some((info) => info.address === hostIn(url));
}

async function hostSeenBy(redis: Redis): Promise<string | undefined> {
  try {
    const info = String(await redis.send(['CLIENT', 'INFO']));
    return /(?:^| )addr=\[?([^\s/[\]]+)\]?:\d+/.exec(info)?.[1];
  } catch (error) {
    // Some hosted services block CLIENT.
    if (error instanceof RedisRefusal) return undefined;
    throw error;
  }
}

/** The source address of traffic to a host. Connecting a UDP socket sends nothing. */
async function localHostTowards(host: string): Promise<string | undefined> {
  const found = await lookup(host).catch(() => null);
  if (found === null) return undefined;
  const socket = createSocket(found.family === 6 ? 'udp6' : 'udp4');
  try {
    socket.connect(ANY_PORT, found.address);
    await once(socket, 'connect');
    return socket.address().address;
  } catch {
    return undefined;
  } finally {
    socket.close();
  }
}

function fetchReadiness(address: string, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    // Forwarded requests keep the browser's Host header, so the peer address need not be an allowed host name.
    const headers = { host: 'localhost' };
    get(`http://${address}/readyz`, { headers, signal, agent: false }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (part: string) => (text += part));
      response.on('end', () => resolve(text));
      response.on('error', reject);
    }).on('error', reject);
  });
}
