import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, test, vi } from 'vitest';
import { makePrivate } from '#server/stores/private-folder.ts';
import { openClass, temporaryFolder } from '../support/app.ts';
import { programArguments } from '../support/program.ts';
import { startServerProcess } from '../support/server-process.ts';

vi.setConfig({ testTimeout: 120_000 });

const run = promisify(execFile);
const modeOf = async (folder: string) => ((await fs.stat(folder)).mode & 0o777).toString(8);
const command = (name: string, ...args: string[]) =>
  run(process.execPath, [...programArguments(`server/cli/${name}.ts`), ...args]);

async function folderWith(...names: string[]): Promise<string> {
  const folder = await temporaryFolder();
  await fs.chmod(folder, 0o755);
  for (const name of names) await fs.writeFile(path.join(folder, name), 'theirs');
  return folder;
}

test("in a course's repository, Git neither stages nor cleans data, backups and restored classes", async () => {
  const course = await folderWith();
  const git = async (...args: string[]) => (await run('git', args, { cwd: course })).stdout;
  await git('init');
  const [data, backup, restored] = ['data', 'backup', 'restored'].map((name) => path.join(course, name));
  const server = await startServerProcess({ DATA_DIR: data });
  const { id } = await openClass(server.url);
  await server.kill('SIGTERM');
  await fs.mkdir(backup, { mode: 0o755 });
  await command('backup', backup, '--data', data);
  await command('restore', backup, '--data', restored);

  expect(await git('add', '-A', '--dry-run')).toBe('');
  await git('clean', '-fd');
  for (const folder of [data, backup, restored]) {
    expect(await fs.readdir(folder)).toContain(`${id}.people.json`);
    expect(await modeOf(folder)).toBe('700');
  }
});

test("an earlier release's folder becomes private, and keeps the .gitignore that it has", async () => {
  const id = '2026-09-01-abcdefgh';
  const folder = await folderWith(
    `${id}.jsonl`,
    `${id}-2-1.bookmark`,
    `${id}.people.json`,
    '.DS_Store',
    '.gitignore',
  );
  expect(await makePrivate(folder)).toBeNull();
  expect([await modeOf(folder), await fs.readFile(path.join(folder, '.gitignore'), 'utf8')]).toEqual([
    '700',
    'theirs',
  ]);
});

test.each(['syllabus.md', 'notes.jsonl', '.git'])(
  'a folder that also holds %s is left alone',
  async (name) => {
    const folder = await folderWith(name);
    await makePrivate(folder);
    expect([await modeOf(folder), await fs.readdir(folder)]).toEqual(['755', [name]]);
  },
);

test('access that the operator gives to a group afterwards stays', async () => {
  const folder = await folderWith();
  await makePrivate(folder);
  await fs.chmod(folder, 0o755);
  await makePrivate(folder);
  expect(await modeOf(folder)).toBe('750');
});
