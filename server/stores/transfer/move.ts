import { AT_ONCE, isResumable, readStored } from '../read-stored.ts';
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
  /** Classes that the target already has in the same or a later state. They are left unchanged. */
  readonly alreadyThere: string[];
  readonly failed: Failure[];
  /** Corrupt recordings. They are copied unchanged, but cannot be resumed. */
  readonly damaged: string[];
  /** Classes whose room code belongs to another class there: they can only be replayed. */
  readonly withoutCode: string[];
};

const OUTDATED = 'the target has an older copy of this class; delete that copy first, or use backup';

/**
 * Copies every class, with its classroom file and restart snapshots, byte for byte. Deletes nothing. `onProgress` gets
 * the fraction done.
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
      // A class's first recording is copied last, so its presence means that the class is complete.
      if ((await to.active.sizeOf(recordings.at(-1)?.id ?? classroom)) !== null) {
        if (await isAhead(from, to, recordings)) moved.failed.push({ id: classroom, reason: OUTDATED });
        else moved.alreadyThere.push(classroom);
        continue;
      }
      // Register the code first, so that an interruption cannot leave a complete class without it. Until the class is
      // copied, the code leads nowhere.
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
  const anyId = recordings[0]?.id ?? '';
  const people = await from.readSide(anyId);
  // The target may have continued the class and deleted its first recording; if so, keep its classroom file.
  const hasTargetCopy =
    (await to.active.sizeOf(anyId)) !== null && (await to.store.readSide(anyId)) !== undefined;
  if (people !== undefined && !hasTargetCopy) await to.store.writeSide(anyId, withoutBreak(people));
  for (const { id, touched } of recordings) {
    const bytes = (await readBytes(from, id)) ?? Buffer.alloc(0);
    const { reading, valid } = await readStored(bytes, AT_ONCE);
    const snapshot = await from.readSnapshot(id);
    if (snapshot !== undefined) await to.store.writeSnapshot(id, [withoutBreak(snapshot)]);
    // An interrupted attempt may already have copied it.
    if ((await to.active.sizeOf(id)) === null) await to.put(id, bytes, valid, touched);
    if ((await readBytes(to.store, id))?.equals(bytes) !== true)
      throw new StoreError('unwritable', `the target has a different recording named ${id}`);
    if (!isResumable(reading)) moved.damaged.push(id);
    moved.recordings++;
    moved.bytes += bytes.length;
  }
}
