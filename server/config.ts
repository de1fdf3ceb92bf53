import * as v from 'valibot';
import { DEFAULT_MAX_NODES } from '#shared/teaching/checks/limits.ts';
import { redisUrlFault } from './stores/redis-url.ts';

/** An invalid setting. The message names the key and the valid values. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** An integer in an environment variable. `64 kb`, `1e3` or an empty string must not become a limit. */
function WholeNumber(min: number, max: number) {
  const message = `must be a whole number from ${min} to ${max}`;
  return v.pipe(
    v.string(),
    v.regex(/^\d{1,12}$/, message),
    v.transform(Number),
    v.minValue(min, message),
    v.maxValue(max, message),
  );
}

function Whole(fallback: number, min: number, max: number) {
  return v.optional(WholeNumber(min, max), String(fallback));
}

const Address = v.pipe(
  v.string(),
  v.check(
    (text) => originOf(text) !== null,
    'must be a comma-separated list of origins such as https://class.example',
  ),
  v.transform((text) => originOf(text) ?? text),
);

/** A URL with an optional path and no trailing slash. */
const Place = v.pipe(
  v.string(),
  v.check((text) => placeOf(text) !== null, 'must be a URL such as https://class.example'),
  v.transform((text) => placeOf(text) ?? text),
);

const Environment = v.object({
  /** 0 takes a free port and prints it. */
  PORT: Whole(3000, 0, 65_535),
  /** The address to listen on. By default all, IPv4 and IPv6, because students connect over the LAN. */
  HOST: v.optional(v.pipe(v.string(), v.regex(/^[A-Za-z0-9.:_-]+$/, 'must be a host name or an IP address'))),
  DATA_DIR: v.pipe(
    v.optional(v.string(), './data'),
    v.check((path) => !path.includes('://'), 'must be a folder; use REDIS_URL for Redis'),
  ),
  /** Stores recordings and people in Redis instead of a folder, shared with other processes. */
  REDIS_URL: v.optional(
    v.pipe(
      v.string(),
      v.check(
        (url) => redisUrlFault(url) === null,
        ({ input }) => redisUrlFault(input) ?? '',
      ),
    ),
  ),
  /** Accepts a Redis whose settings do not provide the guarantees that classes need. */
  REDIS_UNCHECKED: v.optional(v.picklist(['yes', 'no'], 'must be yes or no'), 'no'),
  /** Where other processes reach this one. Defaults to the address that Redis sees, with PORT. */
  PEER_ADDRESS: v.optional(
    v.pipe(v.string(), v.regex(/^([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?$/i, 'must be HOST or HOST:PORT')),
  ),
  /** Lets instructors kill the process that owns their class, to demonstrate failover. */
  KILLABLE: v.optional(v.picklist(['yes', 'no'], 'must be yes or no'), 'no'),
  /** Needed to open classes, list recordings and read metrics; see docs/operating/access.md. */
  INSTRUCTOR_PASSWORD: v.optional(
    v.pipe(
      v.string(),
      v.regex(/^\S.{6,254}\S$/u, 'must have 8 to 256 characters, and no space or line break at either end'),
    ),
  ),
  LOG_LEVEL: v.optional(
    v.picklist(
      ['debug', 'info', 'warn', 'error', 'silent'],
      'must be one of debug, info, warn, error, silent',
    ),
    'warn',
  ),
  /** Where students reach this server behind a proxy. Without it, the LAN addresses are shown. */
  PUBLIC_URL: v.optional(Place),
  /** The program that shares this server over the internet: a path, or a name on the PATH. */
  CLOUDFLARED: v.optional(v.string(), 'cloudflared'),
  /** Other origins whose pages may connect. The server's own pages always may. */
  ALLOWED_ORIGINS: v.pipe(
    v.optional(v.string(), ''),
    v.transform((text) =>
      text
        .split(',')
        .map((part) => part.trim())
        .filter((part) => part !== ''),
    ),
    v.array(Address),
  ),
  /** How many proxies append to X-Forwarded-For. With 0, the header is ignored. */
  TRUSTED_PROXIES: Whole(0, 0, 10),
  /** A laptop cannot simulate larger clusters in real time, unless they have hubs. */
  MAX_NODES: Whole(DEFAULT_MAX_NODES, 1, 1000),
  /** The total over all clusters of a class. Small clusters cost far less per node than one large one. */
  MAX_CLASS_NODES: Whole(1200, 1, 2000),
  /** Classrooms in memory at once; each holds a world. */
  MAX_CLASSROOMS: Whole(200, 1, 10_000),
  /** A whole school shares one address, so the limit is generous and only stops scripts. */
  CREATE_PER_HOUR: Whole(60, 1, 1_000_000),
  /** Wrong room codes a minute from one address before it has to wait. */
  FAILED_CODES_PER_MINUTE: Whole(30, 1, 1_000_000),
  /** No new classroom opens while the 99th percentile of event loop lag exceeds this. */
  LAG_MAX_MS: Whole(500, 50, 600_000),
  /** How long a class is kept after its last use; 0 means one hour. `retentionOf` has the defaults of both. */
  RETENTION_DAYS: v.optional(WholeNumber(0, 365)),
  /** The longest that an instructor may choose to keep a class. */
  RETENTION_MAX_DAYS: v.optional(WholeNumber(0, 3650)),
  /** Together with the timeout below, determines how soon a silent browser counts as disconnected. */
  PING_INTERVAL_MS: Whole(10_000, 50, 60_000),
  PING_TIMEOUT_MS: Whole(10_000, 50, 60_000),
  /** How long a connection may stall before its page says so. 0: never. */
  SLOW_AFTER_MS: Whole(2000, 0, 60_000),
  /** A reload takes a second or two and should go unnoticed. */
  AWAY_AFTER_MS: Whole(2000, 0, 600_000),
  /** How long a disconnected browser's seat is reserved if it has not confirmed storing its token. */
  UNCONFIRMED_AFTER_MS: Whole(30_000, 0, 600_000),
  /** Additional time until a disconnected browser's node is paused or crashed, if the class is set to do so. */
  LOSS_AFTER_MS: Whole(5000, 0, 600_000),
  /** Time pauses after this long with nobody connected, so that an idle recording does not grow. */
  IDLE_AFTER_MS: Whole(60_000, 0, 86_400_000),
  /** A classroom is unloaded after this long without visitors. Using its code reloads it. */
  UNLOAD_AFTER_MS: Whole(600_000, 0, 86_400_000),
});

export type Config = {
  readonly [K in keyof v.InferOutput<typeof Environment>]: v.InferOutput<typeof Environment>[K];
};

/** Reads the settings. Throws ConfigError naming the key. */
export function readConfig(environment: Readonly<Record<string, string | undefined>>): Config {
  const given: Record<string, string> = {};
  for (const key of Object.keys(Environment.entries)) {
    const value = environment[key];
    // `PORT=` in a file of settings means that it is not set.
    if (value !== undefined && value !== '') given[key] = value;
  }
  // Where it is set, MAX_NODES has always limited the whole class as well.
  if (given['MAX_NODES'] !== undefined) given['MAX_CLASS_NODES'] ??= given['MAX_NODES'];
  const result = v.safeParse(Environment, given);
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new ConfigError(`${String(issue.path?.[0].key)}: ${issue.message}`);
}

/** The base URL that a proxy maps to this server. Null if invalid, or if it has a query, fragment or user name. */
function placeOf(text: string): string | null {
  const origin = originOf(text);
  if (origin === null) return null;
  const { pathname, search, hash, username } = new URL(text);
  const path = pathname.replace(/(^|[^/])\/+$/, '$1');
  return /^[\w\-.~/%]*$/.test(path) && search + hash + username === '' ? origin + path : null;
}

function originOf(text: string): string | null {
  try {
    const { origin, protocol } = new URL(text);
    return protocol === 'http:' || protocol === 'https:' ? origin : null;
  } catch {
    return null;
  }
}
