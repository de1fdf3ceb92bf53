import * as v from 'valibot';
import { redisUrlFault } from './stores/redis-url.ts';

/** A setting that is wrong; the message names its key and what would be right. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** A whole number as an environment variable has it: `64 kb`, `1e3` or nothing at all must not become a limit. */
function Whole(fallback: number, min: number, max: number) {
  return v.pipe(
    v.optional(v.string(), String(fallback)),
    v.regex(/^\d{1,12}$/, `must be a whole number from ${min} to ${max}`),
    v.transform(Number),
    v.minValue(min, `must be a whole number from ${min} to ${max}`),
    v.maxValue(max, `must be a whole number from ${min} to ${max}`),
  );
}

const Address = v.pipe(
  v.string(),
  v.check(
    (text) => originOf(text) !== null,
    'must be a comma-separated list of origins such as https://class.example',
  ),
  v.transform((text) => originOf(text) ?? text),
);

/** An address with a path, if need be, but without a slash at its end. */
const Place = v.pipe(
  v.string(),
  v.check((text) => placeOf(text) !== null, 'must be a URL such as https://class.example'),
  v.transform((text) => placeOf(text) ?? text),
);

const Environment = v.object({
  /** 0 takes a free port and prints it. */
  PORT: Whole(3000, 0, 65_535),
  /** Where to listen. Without it everywhere, by IPv4 and IPv6: students come over the LAN. */
  HOST: v.optional(v.pipe(v.string(), v.regex(/^[A-Za-z0-9.:_-]+$/, 'must be a host name or an IP address'))),
  DATA_DIR: v.pipe(
    v.optional(v.string(), './data'),
    v.check((path) => !path.includes('://'), 'must be a folder; use REDIS_URL for Redis'),
  ),
  /** Where recordings and people are kept in the place of a folder, and shared with other processes. */
  REDIS_URL: v.optional(
    v.pipe(
      v.string(),
      v.check(
        (url) => redisUrlFault(url) === null,
        ({ input }) => redisUrlFault(input) ?? '',
      ),
    ),
  ),
  /** Goes on with a Redis whose settings do not keep what classes are promised. */
  REDIS_UNCHECKED: v.optional(v.picklist(['yes', 'no'], 'must be yes or no'), 'no'),
  /** Where other processes reach this one; without it the address that Redis sees, with PORT. */
  PEER_ADDRESS: v.optional(
    v.pipe(v.string(), v.regex(/^([\w.-]+|\[[\da-f:]+\])(:\d{1,5})?$/i, 'must be HOST or HOST:PORT')),
  ),
  /** Lets instructors kill the process that has their class, to show that the class goes on elsewhere. */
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
  /** Where students reach this server when it stands behind another one; else the LAN addresses are shown. */
  PUBLIC_URL: v.optional(Place),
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
  /** How many proxies in front add to X-Forwarded-For; 0 believes the header of nobody. */
  TRUSTED_PROXIES: Whole(0, 0, 10),
  /** Larger clusters fold slower than a laptop can show them at real pace. */
  MAX_NODES: Whole(300, 1, 1000),
  /** In all clusters of a class together. Small clusters cost far less per node than one large one. */
  MAX_CLASS_NODES: Whole(1200, 1, 2000),
  /** Classrooms in memory at once; each holds a world. */
  MAX_CLASSROOMS: Whole(200, 1, 10_000),
  /** A school is one address: generous, against scripts only. */
  CREATE_PER_HOUR: Whole(60, 1, 1_000_000),
  /** Wrong room codes a minute from one address before it has to wait. */
  FAILED_CODES_PER_MINUTE: Whole(30, 1, 1_000_000),
  /** No further classroom is opened while the 99th percentile of the event loop's lateness is beyond this. */
  LAG_MAX_MS: Whole(500, 50, 600_000),
  /** How long recordings are kept; 0 deletes them when they are an hour old. */
  RETENTION_DAYS: Whole(30, 0, 365),
  /** The longest that an instructor may choose to keep a class. */
  RETENTION_MAX_DAYS: Whole(180, 0, 3650),
  /** With the time-out below: how soon a browser that went without a word counts as gone. */
  PING_INTERVAL_MS: Whole(10_000, 50, 60_000),
  PING_TIMEOUT_MS: Whole(10_000, 50, 60_000),
  /** A reload takes a second or two: nobody should see it. */
  AWAY_AFTER_MS: Whole(2000, 0, 600_000),
  /** How long a lost browser's seat is kept when it had not yet said that it stored its token. */
  UNCONFIRMED_AFTER_MS: Whole(30_000, 0, 600_000),
  /** Further time until a lost browser's node is paused or crashed, where the class has it so. */
  LOSS_AFTER_MS: Whole(5000, 0, 600_000),
  /** Time stands when nobody has been there for so long: an idle recording must not grow. */
  IDLE_AFTER_MS: Whole(60_000, 0, 86_400_000),
  /** A classroom that nobody has looked at for so long leaves memory; its code brings it back. */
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
  // An operator who has chosen a retention period must opt in to longer ones.
  if (given['RETENTION_DAYS'] !== undefined) given['RETENTION_MAX_DAYS'] ??= given['RETENTION_DAYS'];
  // Where it is set, MAX_NODES has always limited the whole class as well.
  if (given['MAX_NODES'] !== undefined) given['MAX_CLASS_NODES'] ??= given['MAX_NODES'];
  const result = v.safeParse(Environment, given);
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new ConfigError(`${String(issue.path?.[0].key)}: ${issue.message}`);
}

/** What a proxy maps to this server: without a query and the like, which no page could have. */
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
