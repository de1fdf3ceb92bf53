import { locationOf } from '#shared/classroom/recording-id.ts';
import type { Disk } from './disk.ts';
import { StoreError } from './store.ts';

const MB = 1_000_000;

/** The free space that a new class needs, and the part of it that a class needs for its next act. */
const RESERVE = { bytes: 256 * MB, shareOfSmallDisk: 0.1, shareForAct: 1 / 8 };

/** Refuses to begin a class or an act on a nearly full disk, so that running ones can still store their answers. */
export async function checkFreeSpace(disk: Disk, folder: string, recording: string): Promise<void> {
  const { act, cluster } = locationOf(recording);
  if (cluster > 1) return;
  const { bavail, blocks, bsize } = await disk.statfs(folder);
  const free = bavail * bsize;
  const reserve = Math.min(RESERVE.bytes, RESERVE.shareOfSmallDisk * blocks * bsize);
  const needed = act === 1 ? reserve : RESERVE.shareForAct * reserve;
  if (free >= needed) return;
  throw new StoreError(
    'unwritable',
    `the server's disk is nearly full (${Math.floor(free / MB)} MB free, ${Math.ceil(needed / MB)} MB needed): delete old classes or other files`,
  );
}
