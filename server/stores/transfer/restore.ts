import { realClock } from '#server/base/clock.ts';
import { reasonOf, StoreError } from '../store.ts';
import type { StorageFinding } from './class-check.ts';
import { byClass, type PeopleReader, type TransferEndpoint } from './place.ts';
import { addFindings, emptyReport, type Report } from './report.ts';
import { inspectClass, listSetAside } from './stored-class.ts';

/** A class that can be restored. */
export interface Restorable {
  readonly id: string;
  readonly code: string | null;
  /**
   * Checks the copy to restore and what the target has, and plans to add what that lacks. `plan`: null if it lacks
   * nothing. Read-only. Throws StoreError.
   */
  prepare(): Promise<{ readonly plan: Plan | null; readonly findings: readonly StorageFinding[] }>;
}

export type Plan = { readonly recordings: number; apply(): Promise<void> };

export type Restored = Report & {
  readonly restored: { readonly id: string; readonly code: string | null; readonly recordings: number }[];
  /** Classes whose stored copy is intact, and has all that the backup has. */
  readonly alreadyThere: string[];
  /** Classes whose room code belongs to another class by now: they can only be replayed. */
  readonly withoutCode: string[];
};

/**
 * Carries out each class's plan. Restored recordings count as written today; otherwise retention would remove them
 * again at once. `onProgress` gets the fraction done.
 */
export async function restoreAll(
  classes: readonly Restorable[],
  to: TransferEndpoint,
  isDryRun: boolean,
  onProgress: (share: number) => void,
): Promise<Restored> {
  const result: Restored = { restored: [], alreadyThere: [], withoutCode: [], ...emptyReport() };
  for (const [done, one] of classes.entries()) {
    const { id, code } = one;
    onProgress(done / classes.length);
    try {
      const { plan, findings } = await one.prepare();
      addFindings(
        result,
        findings,
        `It was already so in this copy. Use an older backup, with --class ${id} --replace`,
      );
      // Also for a class that is there, which nobody can open if Redis has lost its code.
      if (!isDryRun && code !== null && !(await to.takeCode(code, id))) result.withoutCode.push(id);
      if (plan === null) {
        result.alreadyThere.push(id);
        continue;
      }
      if (!isDryRun) await to.hold(id, () => plan.apply());
      result.restored.push({ id, code, recordings: plan.recordings });
    } catch (error) {
      // Moving files out of the set-aside folder throws raw file system errors.
      if (!(error instanceof StoreError) && !(error instanceof Error && 'syscall' in error)) throw error;
      result.failed.push({ id, reason: error instanceof StoreError ? error.message : reasonOf(error) });
    }
  }
  // The classes are restored even if this fails, and the server then finds them within an hour.
  await to.announceRestore?.().catch(() => undefined);
  return result;
}

/** The classes that retention has set aside in this place. */
export async function classesSetAside(place: TransferEndpoint, reader: PeopleReader): Promise<Restorable[]> {
  const classes: Restorable[] = [];
  for (const [id, recordings] of byClass(await listSetAside(place))) {
    const prepare = async () => ({
      plan: await planRestoreAside(place, id, recordings),
      findings: (await inspectClass(place, id, recordings, reader)).findings,
    });
    classes.push({ id, code: reader.codeIn((await place.setAside.readSide(id)) ?? ''), prepare });
  }
  return classes;
}

export async function planRestoreAside(
  place: TransferEndpoint,
  classroom: string,
  recordings: readonly { readonly id: string }[],
): Promise<Plan | null> {
  const missing = await missingFrom(place, recordings);
  if (missing.length === 0) return null;
  const [active, setAside] = [
    await place.active.readSide(classroom),
    await place.setAside.readSide(classroom),
  ];
  if (active !== undefined && setAside !== undefined)
    throw new StoreError(
      'unwritable',
      'the class exists both in the store and set aside; delete one of the two',
    );
  return {
    recordings: missing.length,
    async apply() {
      for (const { id } of missing) await place.store.aside.restore(id, realClock.wall());
      const [lost] = await missingFrom(place, missing);
      if (lost !== undefined)
        throw new StoreError('unreadable', `${lost.id} expired meanwhile; use a backup`);
    },
  };
}

export async function missingFrom<T extends { readonly id: string }>(
  place: TransferEndpoint,
  recordings: readonly T[],
): Promise<T[]> {
  const sizes = await Promise.all(recordings.map(({ id }) => place.active.sizeOf(id)));
  return recordings.filter((_, index) => sizes[index] === null);
}
