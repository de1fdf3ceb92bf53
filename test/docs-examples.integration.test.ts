import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { openClass, startApp, temporaryFolder } from './support/app.ts';
import { connectStudent, join } from './support/browser-line.ts';

const root = path.join(import.meta.dirname, '..');

/** The fenced blocks under a heading of a page, up to the next heading. */
function blocksOf(page: string, heading: string): string[] {
  const sections = readFileSync(path.join(root, 'docs', page), 'utf8').split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  return [...section.matchAll(/^```\w*\n(.*?)\n```$/gms)].map(([, block]) => block);
}

function run(line: string, cwd: string) {
  const [name, ...args] = line.split(' ');
  expect(name).toBe('quorum-call');
  return new Promise((resolve) => {
    const options = { cwd, env: { PATH: process.env.PATH } };
    execFile(
      process.execPath,
      [path.join(root, 'bin/quorum-call.mjs'), ...args],
      options,
      (error, stdout, stderr) => resolve({ status: error?.code ?? 0, stdout, stderr }),
    );
  });
}

test('the backup page, followed as written, brings a lost class back', async () => {
  const cwd = await temporaryFolder();
  const folder = path.join(cwd, 'quorum-call-data');
  const first = await startApp({ folder });
  const room = await openClass(first.url);
  const student = await join(first.url, room.code, 'Ana');
  const [backup] = blocksOf('operating/backup.md', 'Backup');
  expect(await run(backup, cwd)).toMatchObject({ status: 0 });
  await first.stop();
  rmSync(folder, { recursive: true });
  mkdirSync(folder);

  const second = await startApp({ folder });
  for (const line of blocksOf('operating/backup.md', 'Restore')[0].split('\n')) {
    expect(await run(line, cwd)).toMatchObject({ status: 0 });
  }
  const back = await connectStudent(second.url, room.code, student.token);
  expect((await back.next('seat')).class.name).toBe('Ana');
});

test('the script on the formats page has the outcome shown there, and its recording verifies', async () => {
  const cwd = await temporaryFolder();
  writeFileSync(path.join(cwd, 'script.json'), blocksOf('reference/formats.md', 'Script')[0]);
  const { stdout } = await run('quorum-call simulate script.json --record run.jsonl', cwd);
  const [operation] = blocksOf('reference/formats.md', 'Outcome');
  expect(JSON.parse(stdout).operations).toContainEqual(JSON.parse(operation));
  expect(await run('quorum-call replay run.jsonl --verify', cwd)).toMatchObject({ status: 0 });
});

test('the history on the formats page is read, and its read of an unwritten value is a violation', async () => {
  const cwd = await temporaryFolder();
  writeFileSync(path.join(cwd, 'history.jsonl'), blocksOf('reference/formats.md', 'History')[0]);
  const { status, stdout } = await run('quorum-call check history.jsonl', cwd);
  expect([status, JSON.parse(stdout).verdict]).toEqual([1, 'violated']);
});
