import { realClock } from '#server/base/clock.ts';
import { StoreError } from '../store.ts';
import { peopleFile, recordingFile, type BackupFolder, type ClassEntry } from './backup-folder.ts';
import { isDamage } from './class-check.ts';
import type { PeopleReader, TransferEndpoint } from './place.ts';
import { addFindings, emptyReport, type Report } from './report.ts';
import { inspectClass, listClasses, listSetAside } from './stored-class.ts';

export type BackedUp = Report & { classes: number; recordings: number; bytes: number };

/**
 * Copies and checks every class, including those in use and those set aside. A damaged one is copied as it is.
 * `onProgress` gets the fraction done. Throws StoreError if the backup cannot be written.
 */
export async function backUp(
  from: TransferEndpoint,
  backup: BackupFolder,
  reader: PeopleReader,
  onProgress: (share: number) => void,
): Promise<BackedUp> {
  const result: BackedUp = { classes: 0, recordings: 0, bytes: 0, ...emptyReport() };
  const { classes, strays } = await listClasses(from, [
    ...(await from.active.list()),
    ...(await listSetAside(from)),
  ]);
  result.warnings.push(...strays);
  const warning = await backup.create();
  if (warning !== null) result.warnings.push(warning);
  const entries: ClassEntry[] = [];
  for (const [id, listed] of classes) {
    onProgress((entries.length + result.failed.length) / classes.size);
    try {
      const recordings: ClassEntry['recordings'] = [];
      const { people, findings } = await inspectClass(from, id, listed, reader, async (recording, bytes) => {
        recordings.push({ id: recording, sha256: await backup.write(recordingFile(recording), bytes) });
        result.bytes += bytes.length;
      });
      // Deleted since the listing.
      if (recordings.length === 0 && people === undefined) continue;
      const checksum = people === undefined ? null : await backup.write(peopleFile(id), Buffer.from(people));
      // The version that restores the class may be able to check a newer file.
      const damage = findings.filter((finding) => isDamage(finding) && finding.isNewer !== true);
      const code = reader.codeIn(people ?? '');
      entries.push({ id, code, people: checksum, recordings, ...(damage.length > 0 ? { damage } : {}) });
      const advice = `Keep your older backups, and repair the class from one: restore BACKUP --class ${id} --replace`;
      addFindings(result, findings, advice);
      result.classes++;
      result.recordings += recordings.length;
    } catch (error) {
      if (!(error instanceof StoreError) || error.kind !== 'unreadable') throw error;
      result.failed.push({ id, reason: error.message });
    }
  }
  await backup.finish(entries, result.failed, realClock.wall());
  return result;
}
