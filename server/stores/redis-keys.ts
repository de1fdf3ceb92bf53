import { classroomOf } from '#shared/classroom/recording-id.ts';

const key = (name: string) => `quorum-call:${name}`;

/** Hash: how many bytes of each recording are stored compressed, counted before compression. */
export const SIZES = key('sizes');
/** Sorted set: each active recording's last write, in Unix milliseconds. A recording is active only if listed. */
export const TOUCHED = key('touched');
/** Sorted set: when each recording was set aside. */
export const ASIDE = key('set-aside');
/** Hash: the classroom of each room code. */
export const CODES = key('codes');

/** Empty string: it exists while erased data is waiting for a rewrite of the append-only file. */
export const REWRITE_DUE = key('rewrite-due');

/** Never exists: health checks delete it to see whether Redis accepts writes. */
export const PROBE = key('probe');

/** String that expires: a built file, gzipped. `path`: its URL path. */
export function assetKey(path: string): string {
  return key(`asset:${path}`);
}

/** Empty string that expires: a sign-in token that has been signed out, by its hash. */
export function revokedTokenKey(hash: string): string {
  return key(`signed-out:${hash}`);
}

/** String that expires: a classroom's lease. Its value is the owner's fencing token. */
export function ownerKey(classroom: string): string {
  return key(`owner:${classroom}`);
}

/** The keys of a recording and its related data. `gunzip(packed) + text` is the recording, byte for byte. */
export function keysOf(recording: string) {
  const classroom = classroomOf(recording);
  return {
    /** String: the uncompressed tail. */
    text: key(`text:${recording}`),
    /** String: concatenated gzip members. */
    packed: key(`packed:${recording}`),
    /** Hash: the restart snapshot. Fields: `text` (gzipped), the writer's fencing `token`, and the write's `number`. */
    bookmark: key(`bookmark:${recording}`),
    /**
     * Hash: the classroom file. It has the same fields, with `text` uncompressed, plus the count of appended `lines`
     * (in the fields `1`, `2` and so on) and the total `size`.
     */
    people: key(`people:${classroom}`),
    peopleAside: key(`people-aside:${classroom}`),
  };
}
