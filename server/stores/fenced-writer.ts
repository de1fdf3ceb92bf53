import { ASIDE, keysOf, ownerKey, SIZES, TOUCHED } from './redis-keys.ts';
import type { Redis } from './redis.ts';
import { RedisScript } from './redis-script.ts';

/** A lease on a classroom. `token` is the fencing token, which is new for each acquisition. */
export type ClassroomLease = { readonly classroom: string; readonly token: string };

/**
 * `done`: applied, now or by an earlier attempt whose reply was lost.
 * `not-owner`: the sender does not hold the lease.
 * `differs`: the stored data does not have the length that the sender expects.
 * Only `done` changes anything.
 */
export type FencedWriteOutcome = 'done' | 'not-owner' | 'differs';

/** What happens to the classroom file when a recording is set aside. */
export type SidePlan = 'with it' | 'deleted' | 'stays';

/**
 * A write command for a classroom. `log` is a recording ID. Offsets (`place`) and lengths are bytes of the uncompressed
 * recording, and times are Unix milliseconds. `people` means the classroom file, and `bookmark` the restart snapshot.
 */
export type WriteCommand =
  /** Acquires the lease if it is free. */
  | { readonly verb: 'take'; readonly forMs: number }
  /** Renews the lease for `forMs` from now. */
  | { readonly verb: 'keep'; readonly forMs: number }
  | { readonly verb: 'leave' }
  /** Appends bytes if the recording's length is `place`. At 0 it creates the recording. */
  | { readonly verb: 'append'; readonly log: string; readonly place: number; readonly bytes: Buffer }
  /** Truncates the recording to `place` bytes if its length is `length`. */
  | { readonly verb: 'cut'; readonly log: string; readonly place: number; readonly length: number }
  /** Replaces the `size` bytes at `place` with a gzip member. All earlier bytes must already be compressed. */
  | {
      readonly verb: 'pack';
      readonly log: string;
      readonly place: number;
      readonly size: number;
      readonly bytes: Buffer;
    }
  /** Imports a recording: a gzip member of its first `size` bytes, and the rest. `at`: its modification time. */
  | {
      readonly verb: 'load';
      readonly log: string;
      readonly at: number;
      readonly size: number;
      readonly bytes: Buffer;
      readonly rest: Buffer;
    }
  /** Replaces the classroom file or snapshot. A delayed write, with a lower `number` than the last, is ignored. */
  | {
      readonly verb: 'put';
      readonly log: string;
      readonly what: 'people' | 'bookmark';
      readonly number: number;
      readonly bytes: Buffer;
    }
  /**
   * Appends to a classroom file that this owner has `put`, if its length is `place`. Numbered like `put`, so duplicate
   * and delayed writes are ignored.
   */
  | {
      readonly verb: 'extend';
      readonly log: string;
      readonly number: number;
      readonly place: number;
      readonly bytes: Buffer;
    }
  | { readonly verb: 'drop-bookmark'; readonly log: string }
  | { readonly verb: 'remove'; readonly log: string; readonly people: 'deleted' | 'stays' }
  | { readonly verb: 'set-aside'; readonly log: string; readonly at: number; readonly people: SidePlan }
  | { readonly verb: 'bring-back'; readonly log: string; readonly at: number }
  /** Deletes a set-aside recording and the classroom file that was set aside with it. */
  | { readonly verb: 'remove-aside'; readonly log: string }
  | { readonly verb: 'renew'; readonly log: string; readonly at: number };

/** Fenced writes: only a classroom's lease holder can change it. */
export interface FencedWriter {
  /** Throws RedisRefusal if nothing was done, or RedisNoReply. Orders are idempotent, so a retry is safe. */
  order(lease: ClassroomLease, order: WriteCommand): Promise<FencedWriteOutcome>;
  /** The lease holder's fencing token; null if the classroom has no owner. */
  ownerOf(classroom: string): Promise<string | null>;
}

/**
 * Checks the fencing token and the offset atomically with the write, so a process that was frozen or partitioned cannot
 * write to a recording that another has taken over.
 */
const SCRIPT = new RedisScript(`
local owner, text, packed, bookmark, people, people_aside, sizes, touched, aside = unpack(KEYS)
local token, verb, log, place, size, word, bytes = unpack(ARGV)
local call = redis.call
place, size = tonumber(place), tonumber(size)

if verb == 'take' then call('SET', owner, token, 'NX', 'PX', place) end
if call('GET', owner) ~= token then return -1 end
if verb == 'take' or verb == 'keep' then return call('PEXPIRE', owner, place) end
if verb == 'leave' then return call('DEL', owner) end

if verb == 'put' then
  local key = word == 'people' and people or bookmark
  local last = call('HMGET', key, 'token', 'number', 'lines')
  if last[1] == token and tonumber(last[2]) > place then return 1 end
  call('HSET', key, 'text', bytes, 'token', token, 'number', place, 'size', #bytes)
  for line = 1, tonumber(last[3] or 0) do call('HDEL', key, line) end
  call('HDEL', key, 'lines')
  return 1
end
if verb == 'extend' then
  local last = call('HMGET', people, 'token', 'number', 'lines', 'size')
  if last[1] ~= token then return -2 end
  if tonumber(last[2]) >= place then return 1 end
  if tonumber(last[4]) ~= size then return -2 end
  local line = tonumber(last[3] or 0) + 1
  call('HSET', people, line, bytes, 'lines', line, 'number', place, 'size', size + #bytes)
  return 1
end
if verb == 'drop-bookmark' then call('DEL', bookmark) return 1 end
if verb == 'remove' or verb == 'remove-aside' then
  if verb == 'remove' and word == 'deleted' then call('UNLINK', people) end
  if (verb == 'remove-aside') ~= (call('ZSCORE', aside, log) ~= false) then return 1 end
  if verb == 'remove-aside' then call('UNLINK', people_aside) end
  call('ZREM', touched, log) call('ZREM', aside, log) call('HDEL', sizes, log)
  call('UNLINK', text, packed, bookmark)
  return 1
end
if verb == 'set-aside' then
  if call('ZREM', touched, log) == 0 then return 1 end
  call('ZADD', aside, place, log)
  call('DEL', bookmark)
  if word == 'deleted' then call('DEL', people)
  elseif word == 'with it' and call('EXISTS', people) == 1 then call('RENAME', people, people_aside) end
  return 1
end
if verb == 'bring-back' then
  if call('ZREM', aside, log) == 0 then return 1 end
  call('ZADD', touched, place, log)
  if call('EXISTS', people_aside) == 1 then call('RENAME', people_aside, people) end
  return 1
end
if verb == 'renew' then call('ZADD', touched, 'XX', place, log) return 1 end

if verb == 'load' then
  if call('EXISTS', text) == 1 then return -2 end
  call('SET', text, word)
  call('SET', packed, bytes)
  call('HSET', sizes, log, size)
  call('ZADD', touched, place, log)
  return 1
end
local before = tonumber(call('HGET', sizes, log) or 0)
if verb == 'pack' then
  if before == place + size then return 1 end
  if before ~= place or call('STRLEN', text) < size then return -2 end
  call('APPEND', packed, bytes)
  call('SET', text, call('GETRANGE', text, size, -1))
  call('HSET', sizes, log, place + size)
  return 1
end

local length = before + call('STRLEN', text)
if place > 0 and not call('ZSCORE', touched, log) then return -2 end
if verb == 'cut' then
  if length == place then return 1 end
  if length ~= size or place < before then return -2 end
  call('SET', text, place == before and '' or call('GETRANGE', text, 0, place - before - 1))
  return 1
end
if #bytes > 0 and length == place + #bytes and call('GETRANGE', text, -#bytes, -1) == bytes then return 1 end
if length ~= place then return -2 end
call('APPEND', text, bytes)
local now = call('TIME')
call('ZADD', touched, now[1] * 1000 + math.floor(now[2] / 1000), log)
return 1
`);

const NO_BYTES = Buffer.alloc(0);

export class RedisFencedWriter implements FencedWriter {
  readonly #redis: Redis;

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  async order(lease: ClassroomLease, order: WriteCommand): Promise<FencedWriteOutcome> {
    const {
      text,
      packed,
      bookmark: snapshot,
      people,
      peopleAside,
    } = keysOf('log' in order ? order.log : lease.classroom);
    const own = [ownerKey(lease.classroom), text, packed, snapshot, people, peopleAside];
    const keys = [...own, SIZES, TOUCHED, ASIDE];
    const values = valuesOf(order).map((value) => (typeof value === 'number' ? String(value) : value));
    const reply = await SCRIPT.run(this.#redis, keys, [lease.token, order.verb, ...values]);
    return reply === -1 ? 'not-owner' : reply === -2 ? 'differs' : 'done';
  }

  async ownerOf(classroom: string): Promise<string | null> {
    const token = await this.#redis.send(['GET', ownerKey(classroom)]);
    return Buffer.isBuffer(token) ? token.toString('utf8') : null;
  }
}

type Values = readonly [log: string, place: number, size: number, word: string | Buffer, bytes: Buffer];

function valuesOf(order: WriteCommand): Values {
  switch (order.verb) {
    case 'take':
    case 'keep':
      return ['', order.forMs, 0, '', NO_BYTES];
    case 'leave':
      return ['', 0, 0, '', NO_BYTES];
    case 'append':
      return [order.log, order.place, 0, '', order.bytes];
    case 'cut':
      return [order.log, order.place, order.length, '', NO_BYTES];
    case 'pack':
      return [order.log, order.place, order.size, '', order.bytes];
    case 'load':
      return [order.log, order.at, order.size, order.rest, order.bytes];
    case 'put':
      return [order.log, order.number, 0, order.what, order.bytes];
    case 'extend':
      return [order.log, order.number, order.place, '', order.bytes];
    case 'remove':
      return [order.log, 0, 0, order.people, NO_BYTES];
    case 'set-aside':
      return [order.log, order.at, 0, order.people, NO_BYTES];
    case 'bring-back':
    case 'renew':
      return [order.log, order.at, 0, '', NO_BYTES];
    case 'drop-bookmark':
    case 'remove-aside':
      return [order.log, 0, 0, '', NO_BYTES];
  }
}
