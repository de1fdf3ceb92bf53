import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/app.ts';

const runScript = (name: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [path.join(import.meta.dirname, '../../scripts', name), ...args], {
    env: { PATH: process.env.PATH },
  });

test('the Windows ZIP has everything that its launcher and the smoke test need', async () => {
  const folder = await temporaryFolder();
  const zip = path.join(folder, 'windows.zip');
  await expect(runScript('windows-zip.mjs', folder, zip)).rejects.toThrow('node.exe is missing');
  for (const name of ['node.exe', 'LICENSE']) writeFileSync(path.join(folder, name), name);
  await runScript('windows-zip.mjs', folder, zip);

  const entries = unzipSync(readFileSync(zip));
  const launcher = strFromU8(entries['quorum-call.cmd']);
  expect(launcher).not.toMatch(/[^\r]\n/);
  const [, ...started] = /^"%~dp0(.+)" "%~dp0(.+)" %\*/m.exec(launcher.replaceAll('\\', '/'));
  expect(started.filter((name) => !(name in entries))).toEqual([]);
  expect(strFromU8(entries['README.txt'])).toMatch(/1\. .*Unblock[^]*Press Esc/);
  // Native code would be for the system that built the ZIP, and Explorer cannot extract paths over 260 characters.
  expect(Object.keys(entries).filter((name) => name.endsWith('.node') || name.length > 150)).toEqual([]);

  for (const [name, bytes] of Object.entries(entries)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), bytes);
  }
  const { stdout } = await runScript('smoke.mjs', path.join(folder, 'app'));
  expect(stdout.match(/^ok: /gm)).toHaveLength(4);
});
