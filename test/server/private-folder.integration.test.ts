import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, test, vi } from 'vitest';
import { makePrivate } from '#server/stores/private-folder.ts';
import { openClass, temporaryFolder } from '../support/app.ts';
import { join } from '../support/browser-line.ts';
import { programArguments } from '../support/program.ts';
import { startServerProcess } from '../support/server-process.ts';

vi.setConfig({ testTimeout: 120_000 });

const run = promisify(execFile);
const modeOf = async (folder: string) => ((await fs.stat(folder)).mode & 0o777).toString(8);
const command = (name: string, ...args: string[]) =>
  run(process.execPath, [...programArguments(`server/cli/${name}.ts`), ...args]);

/** Whether the group or others have access to a file, and to every folder on the way to it. */
async function isReadableByOthers(folder: string, name: string): Promise<boolean> {
  const file = path.join(folder, name);
  const modes = await Promise.all([file, path.dirname(file), folder].map(modeOf));
  return modes.every((mode) => !mode.endsWith('00'));
}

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

test.each([
  ['a placeholder', '.gitkeep', '700'],
  ['a .gitignore', '.gitignore', '700'],
  ['a file like a recording', 'notes.jsonl', '755'],
])(
  'beside %s, old and new classes are hidden from other users and from Git',
  async (_, theirs, folderMode) => {
    const course = await folderWith();
    const git = async (...args: string[]) => (await run('git', args, { cwd: course })).stdout;
    await git('init');
    const data = path.join(course, 'data');
    const old = '2026-09-01-abcdefgh';
    await fs.mkdir(path.join(data, 'set-aside'), { recursive: true, mode: 0o755 });
    const oldFiles = [`${old}-2-1.bookmark`, `${old}.people.json`, `set-aside/${old}.people.json`];
    for (const name of [theirs, ...oldFiles])
      await fs.writeFile(path.join(data, name), 'text', { mode: 0o644 });
    await git('add', `data/${theirs}`);

    const server = await startServerProcess({ DATA_DIR: data });
    const { id, code } = await openClass(server.url);
    await join(server.url, code, 'Ana');
    await server.kill('SIGTERM');
    await command('recover-link', code, '--data', data);

    for (let round = 0; round < 2; round++) await git('clean', '-fd');
    await git('add', '-A');
    expect(await git('ls-files')).toBe(`data/${theirs}\n`);
    const classFiles = [`${id}.jsonl`, `${id}.people.json`, ...oldFiles];
    const readable = await Promise.all(classFiles.map((name) => isReadableByOthers(data, name)));
    expect(classFiles.filter((_, i) => readable[i])).toEqual([]);
    expect([await modeOf(data), await modeOf(path.join(data, theirs))]).toEqual([folderMode, '644']);
    expect(await fs.readFile(path.join(data, theirs), 'utf8')).toMatch(/^text(\n|$)/);
  },
);

test('rules are added to somebody’s .gitignore only once', async () => {
  const folder = await folderWith('.gitignore');
  const read = () => fs.readFile(path.join(folder, '.gitignore'), 'utf8');
  expect(await makePrivate(folder)).toBeNull();
  const first = await read();
  await makePrivate(folder);
  expect(await read()).toBe(first);
});

test('access that the operator gives to a group afterwards stays', async () => {
  const folder = await folderWith();
  await makePrivate(folder);
  await fs.chmod(folder, 0o755);
  await makePrivate(folder);
  expect(await modeOf(folder)).toBe('750');
});
