import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { PEOPLE, withPlace } from '#server/cli/support/location.ts';
import { realClock } from '#server/base/clock.ts';
import { CODES, keysOf } from '#server/stores/redis-keys.ts';
import { connectRedis } from '#server/stores/redis.ts';
import { StoreError } from '#server/stores/store.ts';
import { BackupFolder } from '#server/stores/transfer/backup-folder.ts';
import { backUp } from '#server/stores/transfer/backup.ts';
import { moveAll } from '#server/stores/transfer/move.ts';
import { classesInBackup } from '#server/stores/transfer/restore-backup.ts';
import { restoreAll } from '#server/stores/transfer/restore.ts';
import { openClass, startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { startRedis } from '../support/redis-server.ts';

const root = path.resolve(import.meta.dirname, '../..');
const SOURCE = { role: 'source', folderAccess: 'unlocked' };
const TARGET = { role: 'target', folderAccess: 'unlocked' };
const CLEAN = { failed: [], damaged: [], warnings: [] };
const ignore = () => undefined;

function command(name, ...args) {
  return new Promise((resolve) => {
    const script = ['bin/quorum-call.mjs', name, ...args];
    execFile(process.execPath, script, { cwd: root }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, stderr, result: stdout === '' ? null : JSON.parse(stdout) }),
    );
  });
}

async function backupOf(location) {
  const folder = await temporaryFolder();
  const result = await withPlace(location, SOURCE, (place) =>
    backUp(place, new BackupFolder(folder), PEOPLE, ignore),
  );
  return { folder, result };
}

function restore(folder, location, { isDryRun = false, replaces = false } = {}) {
  const backup = new BackupFolder(folder);
  return withPlace(location, TARGET, async (to) => {
    const classes = await classesInBackup({ backup, to, reader: PEOPLE, replaces }, await backup.classes());
    return restoreAll(classes, to, isDryRun, ignore);
  });
}

const move = (from, to) =>
  withPlace(from, SOURCE, (source) =>
    withPlace(to, TARGET, (target) => moveAll(source, target, PEOPLE, ignore)),
  );

const kept = await mkdtemp(path.join(tmpdir(), 'quorum-call-'));
afterAll(() => rm(kept, { recursive: true }));
let played = null;

/** Two classes of a stopped server, each with a student and a restart snapshot, and a good backup of them. */
async function play() {
  const app = await startApp();
  const rooms = [await openClass(app.url), await openClass(app.url)];
  for (const { code, secret } of rooms) {
    const { line } = await join(app.url, code, 'Ana');
    await line.request('confirm', {});
    await (await connectInstructor(app.url, code, secret)).timePasses(300);
    await line.request('operate', { ref: newRef(), request: { kind: 'read', key: 'colour' } });
  }
  await app.stop();
  const { folder, result } = await backupOf({ folder: app.folder });
  expect(result).toMatchObject({ classes: 2, ...CLEAN });
  await cp(app.folder, path.join(kept, 'data'), { recursive: true });
  await cp(folder, path.join(kept, 'backup'), { recursive: true });
  return rooms;
}

/** Copies that a test may damage. */
async function copies() {
  const [room, other] = await (played ??= play());
  const folder = await temporaryFolder();
  await cp(kept, folder, { recursive: true });
  return { ...room, other: other.id, data: path.join(folder, 'data'), backup: path.join(folder, 'backup') };
}

const edit = (change) => async (file) => writeFile(file, change(await readFile(file, 'utf8')));
const lines = (change) => edit((text) => `${change(text.trimEnd().split('\n')).join('\n')}\n`);
const flipBit = (text, at) =>
  text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ 1) + text.slice(at + 1);
const fromOther = (file, { id, other }) => cp(file.replace(id, other), file);
const withoutSnapshot = (harm) => async (file) => {
  await rm(file.replace('.jsonl', '.bookmark'));
  await harm(file);
};

const DAMAGE = [
  ['an emptied recording', '.jsonl', edit(() => ''), 'is empty'],
  [
    'a flipped bit in line 3',
    '.jsonl',
    lines((all) => all.with(2, flipBit(all[2], 40))),
    'is damaged at line 3',
  ],
  ['a lost line', '.jsonl', lines((all) => all.toSpliced(1, 1)), 'is damaged at line 2'],
  ['a recording cut in its header', '.jsonl', edit((text) => text.slice(0, 100)), 'is damaged at line 1'],
  [
    'a recording cut in a line',
    '.jsonl',
    edit((text) => text.slice(0, text.indexOf('"operate"'))),
    'is cut off',
  ],
  ['a recording cut at a line break', '.jsonl', lines((all) => all.slice(0, -3)), 'is cut off'],
  ['a recording cut before a join', '.jsonl', withoutSnapshot(lines((all) => all.slice(0, 1))), 'is cut off'],
  ["another class's recording", '.jsonl', fromOther, 'holds another recording'],
  ['an emptied people file', '.people.json', edit(() => ''), 'is damaged'],
  ['a people file cut to 100 bytes', '.people.json', edit((text) => text.slice(0, 100)), 'is damaged'],
  ['a flipped bit in a people file', '.people.json', edit((text) => flipBit(text, 4)), 'is damaged'],
  ["another class's people file", '.people.json', fromOther, 'belongs to another class'],
];

test.each(DAMAGE)(
  '%s is named by backup, restore and move, and can be repaired',
  async (_, suffix, harm, fault) => {
    const room = await copies();
    const { id, other, data, backup } = room;
    const file = id + suffix;
    await harm(path.join(data, file), room);
    const harmed = await readFile(path.join(data, file));
    const named = { failed: [], damaged: [id], warnings: [expect.stringContaining(`${file} ${fault}`)] };
    const refused = {
      alreadyThere: [other],
      failed: [{ id, reason: expect.stringContaining(`${file} ${fault}`) }],
    };

    const bad = await backupOf({ folder: data });
    expect(bad.result).toMatchObject({ classes: 2, ...named });
    expect(await readFile(path.join(bad.folder, file))).toEqual(harmed);
    expect(await restore(bad.folder, { folder: await temporaryFolder() }, { isDryRun: true })).toMatchObject(
      named,
    );
    expect(await move({ folder: data }, { folder: await temporaryFolder() })).toMatchObject(named);
    expect(await move({ folder: backup }, { folder: data })).toMatchObject(refused);
    expect(await restore(backup, { folder: data })).toMatchObject(refused);
    expect((await restore(bad.folder, { folder: data }, { replaces: true })).failed).toMatchObject([{ id }]);
    expect(await readFile(path.join(data, file))).toEqual(harmed);

    expect(await restore(backup, { folder: data }, { replaces: true })).toMatchObject({
      restored: [{ id }],
      alreadyThere: [other],
      ...CLEAN,
    });
    expect(await readFile(path.join(data, file))).toEqual(await readFile(path.join(backup, file)));
    expect((await backupOf({ folder: data })).result).toMatchObject(CLEAN);
  },
);

test.each(['.jsonl', '.people.json'])('a missing %s is named by backup, and restored', async (suffix) => {
  const { id, data, backup } = await copies();
  await rm(path.join(data, id + suffix));
  const named = {
    classes: 2,
    damaged: [id],
    warnings: [expect.stringContaining(`${id}${suffix} is missing`)],
  };
  expect((await backupOf({ folder: data })).result).toMatchObject(named);
  expect(await move({ folder: data }, { folder: await temporaryFolder() })).toMatchObject(named);
  expect(await restore(backup, { folder: data })).toMatchObject({ restored: [{ id }], ...CLEAN });
  expect((await backupOf({ folder: data })).result).toMatchObject(CLEAN);
});

test.each(['.jsonl', '.people.json'])(
  'only a backup shows that a %s has lost its last line',
  async (suffix) => {
    const { id, data, backup } = await copies();
    await rm(path.join(data, `${id}.bookmark`));
    await edit((text) => text.slice(0, -5))(path.join(data, id + suffix));
    expect((await backupOf({ folder: data })).result).toMatchObject({
      damaged: [],
      warnings: [expect.stringContaining('ends in the middle of a line')],
    });
    expect((await restore(backup, { folder: data })).failed).toEqual([
      { id, reason: expect.stringContaining("is shorter than the backup's") },
    ]);
  },
);

test.each([
  ...DAMAGE.filter(([name]) => !name.includes('join')),
  ['a missing file', '.jsonl', (file) => rm(file)],
])('%s in a backup fails a dry run, although the server has the class', async (_, suffix, harm) => {
  const room = await copies();
  const { id, other, data, backup } = room;
  await harm(path.join(backup, id + suffix), room);
  expect(await restore(backup, { folder: data }, { isDryRun: true })).toMatchObject({
    alreadyThere: [other],
    failed: [{ id, reason: expect.stringContaining(id + suffix) }],
  });
});

test('a class that a newer version wrote is not replaced, and nobody is advised to', async () => {
  const { id, data, backup } = await copies();
  const file = path.join(data, `${id}.people.json`);
  await edit((text) => text.replace(/"version":\d+/, '"version":99'))(file);
  const newer = await readFile(file);
  const refused = [{ id, reason: expect.stringMatching(/could not be checked.*newer version/) }];
  for (const replaces of [false, true])
    expect((await restore(backup, { folder: data }, { replaces })).failed).toEqual(refused);
  expect((await move({ folder: backup }, { folder: data })).failed).toEqual(refused);
  expect(await readFile(file)).toEqual(newer);
  const { folder, result } = await backupOf({ folder: data });
  const told = { damaged: [id], warnings: [expect.stringMatching(/with that version\.$/)] };
  expect(result).toMatchObject(told);
  expect(await restore(folder, { folder: await temporaryFolder() })).toMatchObject(told);
});

/** A place whose people file of one class is read by `read`. */
const withPeople = (place, id, read) => ({
  ...place,
  active: {
    list: () => place.active.list(),
    read: (...args) => place.active.read(...args),
    sizeOf: (one) => place.active.sizeOf(one),
    readSide: async (one) => (one === id ? read : (text) => text)(await place.active.readSide(one)),
  },
});

test('a class that keeps changing is not replaced', async () => {
  const { id, data, backup: folder } = await copies();
  const backup = new BackupFolder(folder);
  const noDelay = vi.spyOn(realClock, 'after').mockImplementation((_, task) => {
    const immediate = setImmediate(task);
    return () => clearImmediate(immediate);
  });
  onTestFinished(() => noDelay.mockRestore());
  let reads = 0;
  const result = await withPlace({ folder: data }, TARGET, async (place) => {
    const to = withPeople(place, id, (text) => text + '\n'.repeat(reads++ % 2));
    const classes = await classesInBackup(
      { backup, to, reader: PEOPLE, replaces: true },
      await backup.classes(),
    );
    return restoreAll(classes, place, false, ignore);
  });
  expect(result).toMatchObject({
    restored: [],
    failed: [{ id, reason: expect.stringMatching(/could not be checked.*changed too often/) }],
  });
});

test('a dry run names a class that the backup could not read', async () => {
  const { id, other, data } = await copies();
  const folder = await temporaryFolder();
  const fail = () => Promise.reject(new StoreError('unreadable', 'EIO'));
  await withPlace({ folder: data }, SOURCE, (place) =>
    backUp(withPeople(place, id, fail), new BackupFolder(folder), PEOPLE, ignore),
  );
  expect(await restore(folder, { folder: data }, { isDryRun: true })).toMatchObject({
    alreadyThere: [other],
    failed: [{ id, reason: expect.stringContaining('could not be copied when the backup was made (EIO)') }],
  });
});

test('a restore repeats the warning about a torn recording, and can still repair from it', async () => {
  const { id, data } = await copies();
  const file = path.join(data, `${id}.jsonl`);
  await edit((text) => `${text}{"line":"en`)(file);
  const { folder } = await backupOf({ folder: data });
  await writeFile(file, '');
  expect(await restore(folder, { folder: data }, { replaces: true })).toMatchObject({
    ...CLEAN,
    restored: [{ id }],
    warnings: [expect.stringContaining('ends in the middle of a line')],
  });
});

test('a changed room code in backup.json is noticed', async () => {
  const { id, code, data, backup } = await copies();
  await edit((text) => text.replace(code.replace('-', ''), '222222'))(path.join(backup, 'backup.json'));
  expect((await restore(backup, { folder: data })).failed).toEqual([
    { id, reason: expect.stringContaining('room code') },
  ]);
});

test('a renamed file is not left out silently', async () => {
  const { id, data } = await copies();
  await rename(path.join(data, `${id}.jsonl`), path.join(data, `${id} (1).jsonl`));
  expect((await backupOf({ folder: data })).result).toMatchObject({
    damaged: [id],
    warnings: [expect.stringContaining('(1).jsonl was left out'), expect.stringContaining('is missing')],
  });
});

test('damage in Redis is named, and repaired from a backup', async () => {
  const { id, code, other, data, backup } = await copies();
  const { url } = await startRedis();
  const redis = await connectRedis(url);
  onTestFinished(() => redis.close());
  expect(await move({ folder: data }, { redis: url })).toMatchObject({ classes: 2, ...CLEAN });
  const { packed, people } = keysOf(id);
  for (const harm of [
    ['SETRANGE', packed, '60', 'damage'],
    ['DEL', packed],
    ['HSET', people, 'text', '{"version":3,"co'],
  ]) {
    await redis.send(harm);
    const { result } = await backupOf({ redis: url });
    expect([...result.damaged, ...result.failed.map((one) => one.id)]).toEqual([id]);
    expect(await restore(backup, { redis: url }, { isDryRun: true })).toMatchObject({
      alreadyThere: [other],
      failed: [{ id, reason: expect.stringContaining('--replace') }],
    });
    expect(await restore(backup, { redis: url }, { replaces: true })).toMatchObject({
      restored: [{ id }],
      ...CLEAN,
    });
    expect((await backupOf({ redis: url })).result).toMatchObject({ classes: 2, ...CLEAN });
  }
  await redis.send(['DEL', CODES]);
  await restore(backup, { redis: url });
  expect(String(await redis.send(['HGET', CODES, code.replace('-', '')]))).toBe(id);
});

test('an export has a version, and names a damaged recording', async () => {
  const { id, secret, data } = await copies();
  const { url } = await startApp({ folder: data });
  const download = async () => {
    const response = await fetch(`${url}/api/classes/${id}/export`, {
      headers: { authorization: `Bearer ${secret}` },
    });
    const files = unzipSync(new Uint8Array(await response.arrayBuffer()));
    return [
      JSON.parse(strFromU8(files['class.json'])),
      files['WARNINGS.txt'] && strFromU8(files['WARNINGS.txt']),
    ];
  };
  expect(await download()).toMatchObject([{ version: 1, damaged: false, warnings: [] }, undefined]);
  await lines((all) => all.with(2, flipBit(all[2], 40)))(path.join(data, `${id}.jsonl`));
  expect(await download()).toMatchObject([
    { damaged: true },
    expect.stringContaining('is damaged at line 3'),
  ]);
});

describe('the commands', () => {
  test('say what is damaged and what to do, with status 1', async () => {
    const { id, data, backup } = await copies();
    await writeFile(path.join(data, `${id}.people.json`), '');
    const told = {
      status: 1,
      stderr: expect.stringMatching(`${id}.people.json is damaged.*--class ${id} --replace`),
    };
    expect(await command('backup', await temporaryFolder(), '--data', data)).toMatchObject(told);
    expect(await command('restore', backup, '--data', data)).toMatchObject(told);
    expect((await command('recover-link', '--data', data)).result.damaged).toEqual([id]);
    expect((await command('restore', backup, '--data', data, '--replace')).status).toBe(2);
    expect(await command('restore', backup, '--data', data, '--class', id, '--replace')).toMatchObject({
      status: 0,
      stderr: '',
      result: { restored: [{ id }] },
    });
  });

  test('verify a backup without creating a folder, and name files that are gone or unlisted', async () => {
    const { data, backup } = await copies();
    const files = (await readdir(backup)).filter((name) => !['backup.json', '.gitignore'].includes(name));
    for (const name of files) await rm(path.join(backup, name));
    await writeFile(path.join(backup, 'extra.jsonl'), '');
    const { status, stderr } = await command('restore', backup, '--dry-run', '--data', `${data}-new`);
    expect([status, existsSync(`${data}-new`)]).toEqual([1, false]);
    for (const name of files) expect(stderr).toContain(`${name} is missing`);
    expect(stderr).toContain('extra.jsonl is not listed');
  });

  test('accept a new disk as empty, and warn of a store or backup without classes', async () => {
    const [empty, disk] = [await temporaryFolder(), await temporaryFolder()];
    await mkdir(path.join(disk, 'lost+found'));
    await writeFile(path.join(disk, '.DS_Store'), '');
    const warned = { status: 1, stderr: expect.stringContaining('has no classes') };
    expect(await command('backup', disk, '--data', empty)).toMatchObject(warned);
    expect(await command('restore', disk, '--data', empty)).toMatchObject(warned);
    expect(await command('move', empty, await temporaryFolder())).toMatchObject(warned);
  });
});
