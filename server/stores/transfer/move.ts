import { AT_ONCE, readStored } from '../read-stored.ts';
import { StoreError, type Store } from '../store.ts';
import { recordingFile } from './backup-folder.ts';
import { describeFinding, isDamage, type StorageFinding } from './class-check.ts';
import {
  compareCopies,
  readBytes,
  withoutBreak,
  writePeople,
  type Listed,
  type PeopleReader,
  type TransferEndpoint,
} from './place.ts';
import { addFindings, emptyReport, USE_NEWER_VERSION, type Report } from './report.ts';
import { inspectClass, listClasses } from './stored-class.ts';

export type Moved = Report & {
  classes: number;
  recordings: number;
  bytes: number;
  /** Classes that the target already has in the same or a later state. They are left unchanged. */
  readonly alreadyThere: string[];
  /** Classes whose room code belongs to another class there: they can only be replayed. */
  readonly withoutCode: string[];
};

const OUTDATED = 'the target has an older copy of this class; delete that copy first, or use backup';
const DAMAGED = 'It is copied as it is; repair the class from a backup with restore --replace.';

/**
 * Checks and copies every class, with its classroom file and restart snapshots, byte for byte. Deletes nothing. `onProgress` gets
 * the fraction done.
 */
export async function moveAll(
  from: TransferEndpoint,
  to: TransferEndpoint,
  people: PeopleReader,
  onProgress: (share: number) => void,
): Promise<Moved> {
  const moved: Moved = {
    classes: 0,
    recordings: 0,
    bytes: 0,
    alreadyThere: [],
    withoutCode: [],
    ...emptyReport(),
  };
  const { classes, strays } = await listClasses(from, await from.active.list());
  moved.warnings.push(...strays);
  let done = 0;
  for (const [classroom, recordings] of classes) {
    onProgress(done++ / classes.size);
    try {
      const { findings } = await inspectClass(from, classroom, recordings, people);
      addFindings(moved, findings, DAMAGED);
      // A class's first recording is copied last, so its presence means that the class is complete.
      if ((await to.active.sizeOf(recordings.at(-1)?.id ?? classroom)) !== null) {
        const reason = await faultOfTarget(from, to, { classroom, recordings, findings }, people);
        if (reason === null) moved.alreadyThere.push(classroom);
        else moved.failed.push({ id: classroom, reason });
        continue;
      }
      // A people file without recordings must not replace one whose class the target has.
      if (recordings.length === 0 && (await to.active.readSide(classroom)) !== undefined) continue;
      // Register the code first, so that an interruption cannot leave a complete class without it. Until the class is
      // copied, the code leads nowhere.
      const code = people.codeIn((await from.store.readSide(classroom)) ?? '');
      const isFree = code === null || (await to.takeCode(code, classroom));
      await from.hold(classroom, () =>
        to.hold(classroom, () => moveClass(from.store, to, classroom, recordings, moved)),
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

/** A class at the source, with what is wrong with it there. */
type Source = {
  readonly classroom: string;
  readonly recordings: readonly Listed[];
  readonly findings: readonly StorageFinding[];
};

/** Why the target's copy of a class cannot stand for the source's; null if it can. */
async function faultOfTarget(
  from: TransferEndpoint,
  to: TransferEndpoint,
  source: Source,
  reader: PeopleReader,
): Promise<string | null> {
  const { classroom, recordings } = source;
  const isKnown = (file: string) => source.findings.some((found) => isDamage(found) && found.file === file);
  const relations = new Map<string, ReturnType<typeof compareCopies>>();
  const { findings } = await inspectClass(to, classroom, recordings, reader, async (id, bytes) => {
    const original = isKnown(recordingFile(id)) ? undefined : await readBytes(from.active, id);
    relations.set(id, original === undefined ? 'same' : compareCopies(bytes, original));
  });
  const damage = findings.filter((found) => isDamage(found) && !isKnown(found.file));
  const newer = damage.find(({ isNewer }) => isNewer === true);
  if (newer !== undefined)
    return `the target's copy could not be checked: ${describeFinding(newer)}. ${USE_NEWER_VERSION}`;
  if (damage.length > 0)
    return `the target's copy is damaged: ${damage.map(describeFinding).join('; ')}. Delete that copy first, or use backup and restore --replace`;
  const states = recordings.map(({ id }) => relations.get(id) ?? 'behind');
  if (states.includes('different'))
    return 'the class has continued differently in both places; delete the copy that you do not want';
  return states.includes('behind') ? OUTDATED : null;
}

async function moveClass(
  from: Store,
  to: TransferEndpoint,
  classroom: string,
  recordings: readonly Listed[],
  moved: Moved,
): Promise<void> {
  const anyId = recordings[0]?.id ?? classroom;
  const people = await from.readSide(anyId);
  // The target may have continued the class and deleted its first recording; if so, keep its classroom file.
  const hasTargetCopy =
    (await to.active.sizeOf(anyId)) !== null && (await to.store.readSide(anyId)) !== undefined;
  if (people !== undefined && !hasTargetCopy) await writePeople(to, classroom, people);
  for (const { id, touched } of recordings) {
    const bytes = (await readBytes(from, id)) ?? Buffer.alloc(0);
    const { valid } = await readStored(bytes, AT_ONCE);
    // A class opens without its restart snapshot too.
    const snapshot = await from.readSnapshot(id).catch(() => undefined);
    if (snapshot !== undefined) await to.store.writeSnapshot(id, [withoutBreak(snapshot)]);
    // An interrupted attempt may already have copied it.
    if ((await to.active.sizeOf(id)) === null) await to.put(id, bytes, valid, touched);
    if ((await readBytes(to.store, id))?.equals(bytes) !== true)
      throw new StoreError('unwritable', `the target has a different recording named ${id}`);
    moved.recordings++;
    moved.bytes += bytes.length;
  }
}
