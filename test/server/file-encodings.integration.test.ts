import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { BackupFolder } from '#server/stores/transfer/backup-folder.ts';
import { backUp } from '#server/stores/transfer/backup.ts';
import { PEOPLE, withPlace } from '#server/cli/support/location.ts';
import { openClass, startApp, temporaryFolder } from '../support/app.ts';

const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');

test('a request body is the same in UTF-8 and UTF-16, and another encoding is refused with its line', async () => {
  const { url } = await startApp();
  const post = async (body: Buffer) => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${url}/api/classrooms`, { method: 'POST', headers, body });
    return { status: response.status, message: (await response.json()).error?.message };
  };
  expect(await post(utf16('{"system":"etcd","nodes":3}'))).toEqual({ status: 201 });

  const unknownSystem = '{"nodes":3,\n"system":"Zoë"}';
  const inUtf8 = await post(Buffer.from(unknownSystem));
  expect(inUtf8).toEqual({ status: 400, message: expect.stringContaining('Zoë') });
  expect(await post(utf16(unknownSystem).swap16())).toEqual(inUtf8);
  expect(await post(Buffer.from(unknownSystem, 'latin1'))).toEqual({
    status: 415,
    message: 'The request is not valid UTF-8 (see line 2): save it as UTF-8.',
  });
});

test('a backup’s list of classes is the same in UTF-16', async () => {
  const { url, folder } = await startApp();
  await openClass(url, { system: 'etcd', nodes: 3 });
  const target = await temporaryFolder();
  await withPlace({ folder }, { role: 'source', folderAccess: 'unlocked' }, (place) =>
    backUp(place, new BackupFolder(target), PEOPLE, () => undefined),
  );
  const classes = await new BackupFolder(target).classes();
  expect(classes).toHaveLength(1);

  const manifest = path.join(target, 'backup.json');
  const text = await readFile(manifest, 'utf8');
  await writeFile(manifest, utf16(text));
  expect(await new BackupFolder(target).classes()).toEqual(classes);
  await writeFile(manifest, text.replace('\n', '\né'), 'latin1');
  await expect(new BackupFolder(target).classes()).rejects.toThrow(
    'backup.json is not valid UTF-8 (see line 2)',
  );
});
