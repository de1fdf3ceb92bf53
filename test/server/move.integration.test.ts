import { execFile } from 'node:child_process';
import { readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { keysOf, ownerKey } from '#server/stores/redis-keys.ts';
import { connectRedis } from '#server/stores/redis.ts';
import { startApp, openClass, temporaryFolder } from '../support/app.ts';
import { join } from '../support/browser-line.ts';
import { programArguments } from '../support/program.ts';
import { linesOf } from '../support/recordings.ts';
import { SAFE, startRedis } from '../support/redis-server.ts';

const root = path.resolve(import.meta.dirname, '../..');
const OLD = '2026-01-02-abcdefgh';

type Ended = { readonly status: number; readonly stdout: string; readonly stderr: string };

function move(...args: string[]): Promise<Ended> {
  const command = [...programArguments('server/cli/move.ts'), ...args];
  return new Promise((resolve) => {
    execFile(process.execPath, command, { cwd: root }, (error, stdout, stderr) => {
      resolve({ status: typeof error?.code === 'number' ? error.code : 0, stdout, stderr });
    });
  });
}

/** A folder with a class that was played, one of several acts, and recordings that are damaged, torn and empty. */
async function someFolder(): Promise<string> {
  const app = await startApp();
  const room = await openClass(app.url, { nodes: 60 });
  await join(app.url, room.code);
  // There is a restart snapshot once there is something that a reopening would compute again.
  await new Promise((resolve) => setTimeout(resolve, 500));
  await app.stop();
  const text = (id: string) =>
    linesOf(id, 30)
      .map((line) => `${line}\n`)
      .join('');
  const files = {
    [`${OLD}.jsonl`]: text(OLD),
    [`${OLD}-2-1.jsonl`]: text(`${OLD}-2-1`),
    [`${OLD}.people.json`]: '{"Zoë":"not a list that anybody knows"}\n',
    'torn.jsonl': `${text('torn')}{"chain":"12`,
    'damaged.jsonl': text('damaged').replace('"seq":9', '"seq":8'),
    'strange.jsonl': Buffer.from([0, 255, 10, 195]),
    'empty.jsonl': '',
  };
  for (const [name, content] of Object.entries(files)) await writeFile(path.join(app.folder, name), content);
  await utimes(path.join(app.folder, `${OLD}.jsonl`), 1_700_000_000, 1_700_000_000);
  return app.folder;
}

async function contents(folder: string): Promise<Map<string, string>> {
  const names = (await readdir(folder)).filter((name) => /\.(jsonl|json|bookmark)$/.test(name)).sort();
  return new Map(
    await Promise.all(
      names.map(async (name) => [name, await readFile(path.join(folder, name), 'base64')] as const),
    ),
  );
}

test('a folder moves to Redis and back, byte for byte', async () => {
  const folder = await someFolder();
  const before = await contents(folder);
  expect([...before.keys()].some((name) => name.endsWith('.bookmark'))).toBe(true);
  const redis = await startRedis();
  const there = await move(folder, redis.url);
  expect(there.status).toBe(1);
  expect(there.stderr).toContain('damaged.jsonl is damaged at line');
  expect(there.stderr).toContain('torn.jsonl ends in the middle of a line');
  const recordings = [...before.keys()].filter((name) => name.endsWith('.jsonl')).length;
  expect(JSON.parse(there.stdout)).toMatchObject({
    classes: recordings - 1,
    recordings,
    failed: [],
    alreadyThere: [],
  });
  expect(JSON.parse(there.stdout).damaged.sort()).toEqual([OLD, 'damaged', 'empty', 'strange']);
  expect(await contents(folder)).toEqual(before);

  const back = path.join(await temporaryFolder(), 'new');
  expect(JSON.parse((await move(redis.url, back)).stdout).failed).toEqual([]);
  expect(await contents(back)).toEqual(before);
  expect((await stat(path.join(back, `${OLD}.jsonl`))).mtimeMs).toBe(1_700_000_000_000);

  // Again it moves what is missing alone.
  await rm(path.join(back, `${OLD}.jsonl`));
  const again = JSON.parse((await move(redis.url, back)).stdout);
  expect(again).toMatchObject({ classes: 1, recordings: 2 });
  expect(again.alreadyThere).toHaveLength(recordings - 2);
  expect(await contents(back)).toEqual(before);
});

test('a class that is in use is left out, and a place that cannot be used is named', async () => {
  const folder = await someFolder();
  const server = await startRedis();
  const redis = await connectRedis(server.url);
  onTestFinished(() => redis.close());
  await redis.send(['SET', ownerKey(OLD), 'somebody 1']);
  const { status, stdout } = await move(folder, server.url);
  expect(status).toBe(1);
  expect(JSON.parse(stdout).failed).toEqual([
    { id: OLD, reason: expect.stringContaining('another process') },
  ]);
  expect(await redis.send(['EXISTS', keysOf(OLD).text])).toBe(0);

  const missing = await move('./nowhere', server.url);
  expect([missing.status, missing.stderr]).toEqual([2, './nowhere: no such folder\n']);
  const unsafe = await startRedis([...SAFE, '--appendonly', 'no', '--requirepass', 'secret']);
  const refused = await move(folder, unsafe.url.replace('//', '//:secret@'));
  expect(refused.status).toBe(2);
  expect(refused.stderr).toMatch(/appendonly is no/);
  expect(refused.stderr).not.toContain('secret');
  const app = await startApp();
  expect((await move(app.folder, server.url)).stderr).toMatch(/is locked by process \d+/);
});
