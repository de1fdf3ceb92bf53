import { open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { beatLine, describeThis, entryFile, machineMs, placeOfThis } from '#server/stores/lock-entry.ts';
import { lockFolder, acquireLockFile } from '#server/stores/folder-lock.ts';
import { newSecret } from '#server/base/secrets.ts';
import { openClass, temporaryFolder, until } from '../support/app.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { startServerProcess } from '../support/server-process.ts';
import { sweepSize } from '../support/sweep.ts';

vi.setConfig({ testTimeout: 60_000 });

const here = await placeOfThis();
/** Another container of this machine, and another machine. */
const container = { ...here, processes: 'pid:[1]', host: 'web-2' };
const machine = { ...container, machine: 'another' };

/** What a server leaves that was killed, or goes on with. */
async function leave(folder: string, place: typeof here, pid: number, beat = machineMs()): Promise<string> {
  const file = entryFile(folder, newSecret(16));
  const holder = { ...(await describeThis(place)), pid, started: '1' };
  await writeFile(file, `${JSON.stringify(holder)}\n${beatLine(true, beat)}`);
  return file;
}

const locksIn = async (folder: string) => (await readdir(folder)).filter((name) => name.endsWith('lock'));

describe('one server at a folder', () => {
  test('several that start at once over a stale lock: one has it, in every round', async () => {
    const folder = await temporaryFolder();
    // Unequal beginnings, the same in every run.
    let seed = 7;
    const draw = (bound: number) => (seed = (seed * 48_271) % 2_147_483_647) % bound;
    for (let round = 0; round < sweepSize(150, 50); round++) {
      await leave(folder, here, 4_000_000);
      const starters = Array.from({ length: 2 + draw(3) }, async () => {
        for (let turns = draw(12); turns > 0; turns--) await new Promise((resolve) => setImmediate(resolve));
        return acquireLockFile(folder, here);
      });
      const results = await Promise.allSettled(starters);
      const winners = results.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
      expect(winners, `round ${round}`).toHaveLength(1);
      for (const { file } of winners) await rm(file);
      expect(await locksIn(folder), `round ${round}`).toEqual([]);
    }
  });

  test.each([
    ['container', container],
    ['machine', machine],
  ])('one that lives in another %s is not taken for dead, whatever its process number', async (_, place) => {
    const folder = await temporaryFolder();
    const lock = await lockFolder(folder);
    await expect(acquireLockFile(folder, place)).rejects.toThrow(
      /^DATA_DIR: .+ is locked by process \d+ on .+, another container or machine, since .+\. Stop that server/,
    );
    await lock.verify();
    await lock.release();
    expect(await locksIn(folder)).toEqual([]);
  });

  test('one that was killed in another container or on another machine is waited for, and not for long', async () => {
    const folder = await temporaryFolder();
    await leave(folder, container, 1, machineMs() - 60_000);
    await leave(folder, machine, 1);
    const { file } = await acquireLockFile(folder, here);
    expect(await locksIn(folder)).toEqual([path.basename(file)]);
  });

  test('a lock file that a person deletes is made again, and no second server comes in', async () => {
    const folder = await temporaryFolder();
    const lock = await lockFolder(folder);
    for (const name of await locksIn(folder)) await rm(path.join(folder, name));
    await expect.poll(() => lock.verify().then(() => locksIn(folder)), { timeout: 10_000 }).toHaveLength(1);
    await expect(acquireLockFile(folder, here)).rejects.toThrow('is locked by');
    await lock.release();
  });

  test('whoever has lost a folder may not write to it, and can say why', async () => {
    const folder = await temporaryFolder();
    const lock = await lockFolder(folder);
    await lock.verify();
    const [name = ''] = await locksIn(folder);
    // The other one has found it silent, and leaves a mark.
    const entry = path.join(folder, name);
    const handle = await open(entry, 'r+');
    await rm(entry);
    await handle.write('x', 0);
    await handle.close();
    await expect
      .poll(() => lock.verify().catch(String), { timeout: 10_000 })
      .toMatch(/was taken over by another server.+ has stopped writing/);
    await lock.release();
  });

  test('a server that was frozen and lost its folder writes nothing more, and says why', async () => {
    const folder = await temporaryFolder();
    const server = await startServerProcess({ DATA_DIR: folder });
    const room = await openClass(server.url);
    const teacher = await connectInstructor(server.url, room.code, room.secret);
    const pace = (perMille: number) =>
      teacher.request('command', { ref: newRef(), command: { kind: 'pace', perMille } });
    const recording = () => readFile(path.join(folder, `${room.id}.jsonl`), 'utf8');
    expect((await pace(500)).ok).toBe(true);
    // The clock's permission to go on follows at once. A write that is under way while the process freezes
    // still ends in this file; a server that takes the folder over gives the recordings new files for that.
    await until('the clock may go on', async () => (await recording()).includes('"horizon"'));
    server.child.kill('SIGSTOP');
    const { file } = await acquireLockFile(folder, machine);
    const before = await recording();
    server.child.kill('SIGCONT');
    const { trouble } = await teacher.next('people', (people) => people.trouble !== null);
    expect(trouble).toMatch(/was taken over by another server/);
    expect(await pace(700)).toMatchObject({ ok: false, code: 'cannot-record' });
    await until('the journal has it', () => server.output().includes('recordings cannot be written'));
    expect((await fetch(`${server.url}/healthz`)).status).toBe(503);
    expect(await server.kill('SIGTERM')).toBe(0);
    expect(await recording()).toBe(before);
    expect(await locksIn(folder)).toEqual([path.basename(file)]);
  });

  test('a file of the first version counts by its process number', async () => {
    const folder = await temporaryFolder();
    const holder = await describeThis(here);
    await writeFile(path.join(folder, 'lock'), JSON.stringify({ pid: holder.pid, started: holder.started }));
    await expect(lockFolder(folder)).rejects.toThrow(`is locked by process ${process.pid}`);
    expect(await locksIn(folder)).toEqual(['lock']);
  });
});
