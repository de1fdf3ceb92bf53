import { AT_ONCE, canGoOn, readStored } from '../read-stored.ts';
import { StoreError, type Store } from '../store.ts';
import {
  byClass,
  readBytes,
  withoutBreak,
  type Failure,
  type Listed,
  type PeopleReader,
  type Place,
} from './place.ts';

export type Moved = {
  classes: number;
  recordings: number;
  bytes: number;
  /** Classes of which the target has the same or a later state. They stay as they are. */
  readonly alreadyThere: string[];
  readonly failed: Failure[];
  /** Recordings that are moved as they are, and that no server goes on with. */
  readonly damaged: string[];
  /** Classes whose room code belongs to another class there: they can only be replayed. */
  readonly withoutCode: string[];
};

const OUTDATED = 'the target has an older copy of this class; delete that copy first, or use backup';

/**
 * Copies every class with its people and bookmarks to another place, byte for byte, and deletes nothing. `tell`: how much
 * is done, from 0 to 1.
 */
export async function moveAll(
  from: Place,
  to: Place,
  people: PeopleReader,
  onProgress: (share: number) => void,
): Promise<Moved> {
  const moved: Moved = {
    classes: 0,
    recordings: 0,
    bytes: 0,
    alreadyThere: [],
    failed: [],
    damaged: [],
    withoutCode: [],
  };
  const classes = byClass(await from.active.list());
  let done = 0;
  for (const [classroom, recordings] of classes) {
    onProgress(done++ / classes.size);
    try {
      // The first recording comes last: where it is, all of its class is.
      if ((await to.active.sizeOf(recordings.at(-1)?.id ?? classroom)) !== null) {
        if (await isAhead(from, to, recordings)) moved.failed.push({ id: classroom, reason: OUTDATED });
        else moved.alreadyThere.push(classroom);
        continue;
      }
      // Before the class, which an attempt that is broken off leaves whole or not there. It leads nowhere until then.
      const code = people.codeIn((await from.store.readSide(classroom)) ?? '');
      const isFree = code === null || (await to.takeCode(code, classroom));
      await from.hold(classroom, () =>
        to.hold(classroom, () => moveClass(from.store, to, recordings, moved)),
      );
      if (!isFree) moved.withoutCode.push(classroom);
      moved.classes++;
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      moved.failed.push({ id: classroom, reason: error.message });
    }
  }
  return moved;
}

/** Whether the class has continued at the source since it was copied. */
async function isAhead(from: Place, to: Place, recordings: readonly Listed[]): Promise<boolean> {
  for (const { id } of recordings) {
    if (((await from.active.sizeOf(id)) ?? -1) > ((await to.active.sizeOf(id)) ?? -1)) return true;
  }
  return false;
}

async function moveClass(from: Store, to: Place, recordings: readonly Listed[], moved: Moved): Promise<void> {
  const any = recordings[0]?.id ?? '';
  const people = await from.readSide(any);
  // The target may have continued the class and deleted its first recording: its people must not be replaced then.
  const isBegun = (await to.active.sizeOf(any)) !== null && (await to.store.readSide(any)) !== undefined;
  if (people !== undefined && !isBegun) await to.store.writeSide(any, withoutBreak(people));
  for (const { id, touched } of recordings) {
    const bytes = (await readBytes(from, id)) ?? Buffer.alloc(0);
    const { reading, valid } = await readStored(bytes, AT_ONCE);
    const snapshot = await from.readSnapshot(id);
    if (snapshot !== undefined) await to.store.writeSnapshot(id, [withoutBreak(snapshot)]);
    // It may be left from an attempt that was broken off.
    if ((await to.active.sizeOf(id)) === null) await to.put(id, bytes, valid, touched);
    if ((await readBytes(to.store, id))?.equals(bytes) !== true)
      throw new StoreError('unwritable', `the target has a different recording named ${id}`);
    if (!canGoOn(reading)) moved.damaged.push(id);
    moved.recordings++;
    moved.bytes += bytes.length;
  }
}
