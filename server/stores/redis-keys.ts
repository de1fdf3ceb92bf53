import { classroomOf } from '../../shared/classroom/recording-id.ts';

const key = (name: string) => `quorum-call:${name}`;

/** Hash: how many bytes of each recording are packed. */
export const SIZES = key('sizes');
/** Sorted set: when each recording was last written to, calendar milliseconds. One that is not here is not there. */
export const TOUCHED = key('touched');
/** Sorted set: when each recording was set aside. */
export const ASIDE = key('set-aside');
/** Hash: the classroom of each room code. */
export const CODES = key('codes');

/** Never exists: health checks delete it to see whether Redis accepts writes. */
export const PROBE = key('probe');

/** String that expires: a built file, gzipped. `path`: its URL path. */
export function assetKey(path: string): string {
  return key(`asset:${path}`);
}

/** String that expires: the token of the process that has a classroom. */
export function ownerKey(classroom: string): string {
  return key(`owner:${classroom}`);
}

/** Where a recording is, and what belongs to it. `gunzip(packed) + text` is the recording, byte for byte. */
export function keysOf(recording: string) {
  const classroom = classroomOf(recording);
  return {
    /** String: what is not packed yet. */
    text: key(`text:${recording}`),
    /** String: gzip members one after another. */
    packed: key(`packed:${recording}`),
    /** Hashes: `text`, which a bookmark has packed; whose `token` put it there, and the `number` that it had among theirs. */
    bookmark: key(`bookmark:${recording}`),
    /** It also has the number of `lines` that were appended to `text`, in the fields `1`, `2` and so on, and the `size` of it all. */
    people: key(`people:${classroom}`),
    peopleAside: key(`people-aside:${classroom}`),
  };
}
