import { ASIDE, keysOf, SIZES, TOUCHED } from './redis-keys.ts';
import { RedisRefusal, type Redis, type Reply } from './redis.ts';
import { RedisScript } from './redis-script.ts';
import type { StoredRecording } from './store.ts';

/**
 * A recording at one instant: `packedSize` bytes compressed to `packedLength`, then `textLength` uncompressed bytes.
 * `text` is the requested part of the latter.
 */
export type RecordingBytes = {
  readonly packedSize: number;
  readonly packedLength: number;
  readonly textLength: number;
  readonly text: Buffer;
};

/** The keys that are stored beside a recording. */
type SideData = 'people' | 'peopleAside' | 'bookmark';

/** Reads that need no lease. Methods throw RedisRefusal or RedisNoReply. */
export interface RecordingReader {
  /** Newest first. With `ids`, only those. */
  list(where: 'here' | 'aside', ids?: readonly string[]): Promise<StoredRecording[]>;
  /** `bytesMax`: how many bytes are needed from the start of the recording; null for all. */
  find(log: string, bytesMax: number | null): Promise<RecordingBytes | null>;
  /** The compressed bytes in `[from, to)`. They are append-only, so they can be read in several calls. */
  packed(log: string, from: number, to: number): Promise<Buffer>;
  beside(log: string, what: SideData): Promise<Buffer | null>;
  /** The used fraction of `maxmemory`, from 0 to 1; 0 if there is no limit or INFO is denied. */
  fullness(): Promise<number>;
  /** A version string that changes whenever the recording or its classroom file does. */
  stamp(log: string): Promise<string>;
}

const FIND = new RedisScript(`
local text, packed, sizes, touched = unpack(KEYS)
local call = redis.call
if not call('ZSCORE', touched, ARGV[1]) then return false end
local size = tonumber(call('HGET', sizes, ARGV[1]) or 0)
local wanted = tonumber(ARGV[2]) - size
return { size, call('STRLEN', packed), call('STRLEN', text), wanted > 0 and call('GETRANGE', text, 0, wanted - 1) or '' }
`);

const LIST = new RedisScript(`
local call = redis.call
local found = ARGV[2] == 'all' and call('ZREVRANGE', KEYS[1], 0, -1, 'WITHSCORES') or {}
for i = 3, #ARGV do
  local touched = call('ZSCORE', KEYS[1], ARGV[i])
  if touched then
    found[#found + 1] = ARGV[i]
    found[#found + 1] = touched
  end
end
local all = {}
for i = 1, #found, 2 do
  local size = tonumber(call('HGET', KEYS[2], found[i]) or 0) + call('STRLEN', ARGV[1] .. found[i])
  all[#all + 1] = { found[i], found[i + 1], size }
end
return all
`);

const READ_SIDE = new RedisScript(`
local found = redis.call('HMGET', KEYS[1], 'text', 'lines')
if not found[1] then return false end
local parts = { found[1] }
for line = 1, tonumber(found[2] or 0) do parts[line + 1] = redis.call('HGET', KEYS[1], line) end
return table.concat(parts)
`);

export class RedisRecordingReader implements RecordingReader {
  readonly #redis: Redis;
  readonly #isAside: boolean;

  /** `view`: `aside` reads the set-aside recordings and classroom files instead of the active ones. */
  constructor(redis: Redis, view: 'here' | 'aside' = 'here') {
    this.#isAside = view === 'aside';
    this.#redis = redis;
  }

  async list(where: 'here' | 'aside', ids?: readonly string[]): Promise<StoredRecording[]> {
    const keys = [where === 'aside' || this.#isAside ? ASIDE : TOUCHED, SIZES];
    const selection = ids === undefined ? ['all'] : ['only', ...ids];
    const found = await LIST.run(this.#redis, keys, [keysOf('').text, ...selection]);
    const recordings = listOf(found).map((entry) => {
      const [id, touched, bytes] = listOf(entry);
      return { id: String(id), bytes: Number(bytes), touched: Number(String(touched)) };
    });
    return recordings.sort((a, b) => b.touched - a.touched);
  }

  async find(log: string, bytesMax: number | null): Promise<RecordingBytes | null> {
    const { text, packed } = keysOf(log);
    const wanted = String(bytesMax ?? Number.MAX_SAFE_INTEGER);
    const found = await FIND.run(
      this.#redis,
      [text, packed, SIZES, this.#isAside ? ASIDE : TOUCHED],
      [log, wanted],
    );
    if (found === null) return null;
    const [packedSize, packedLength, textLength, rest] = listOf(found);
    return {
      packedSize: Number(packedSize),
      packedLength: Number(packedLength),
      textLength: Number(textLength),
      text: bytesOf(rest),
    };
  }

  async packed(log: string, from: number, to: number): Promise<Buffer> {
    const range = [String(from), String(to - 1)];
    return bytesOf(await this.#redis.send(['GETRANGE', keysOf(log).packed, ...range]));
  }

  async beside(log: string, what: SideData): Promise<Buffer | null> {
    const key = keysOf(log)[what === 'people' && this.#isAside ? 'peopleAside' : what];
    const text = await READ_SIDE.run(this.#redis, [key], []);
    return text === null ? null : bytesOf(text);
  }

  async fullness(): Promise<number> {
    const memory = await this.#redis.send(['INFO', 'memory']).then(String, (error: unknown) => {
      if (error instanceof RedisRefusal && /^NOPERM|unknown command/.test(error.message)) return '';
      throw error;
    });
    const [used, limit] = ['used_memory', 'maxmemory'].map((name) =>
      Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(memory)?.[1] ?? 0),
    );
    return used === undefined || !limit ? 0 : used / limit;
  }

  async stamp(log: string): Promise<string> {
    const [touched, people] = await Promise.all([
      this.#redis.send(['ZSCORE', TOUCHED, log]),
      this.#redis.send(['HMGET', keysOf(log).people, 'token', 'number']),
    ]);
    return [touched, ...listOf(people)].map((part) => String(part ?? 'none')).join(' ');
  }
}

function listOf(reply: Reply | undefined): readonly Reply[] {
  if (Array.isArray(reply)) return reply as readonly Reply[];
  throw new TypeError('unexpected reply from Redis: expected an array');
}

function bytesOf(reply: Reply | undefined): Buffer {
  if (Buffer.isBuffer(reply)) return reply;
  throw new TypeError('unexpected reply from Redis: expected a string');
}
