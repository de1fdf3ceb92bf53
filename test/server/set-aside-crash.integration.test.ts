import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { readConfig } from '#server/config.ts';
import { retentionOf } from '#server/retention/expiry.ts';
import { Retention } from '#server/retention/retention.ts';
import { openSignedIn } from '../support/api.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 120_000 });

const DAY = 24 * 3600_000;
const ENV = { RETENTION_DAYS: '30' };
/** The server's own sweep must not run beside the test's. */
const NO_TIMERS = { ...realClock, after: () => () => undefined, every: () => () => undefined };

/** A class with a student and two recordings. */
async function taughtFolder() {
  const { url, folder, stop } = await startApp();
  const room = await openSignedIn(url);
  await join(url, room.code, 'Canary');
  const teacher = await connectInstructor(url, room.code, room.secret);
  const cue = { kind: 'act', forms: [{ system: 'single-copy', nodes: 3 }], overflow: 'share' };
  await teacher.request('cue', { ref: newRef(), cue });
  await stop();
  return { folder, id: room.id };
}

async function copyOf(folder: string): Promise<string> {
  const copy = await temporaryFolder();
  await fs.cp(folder, copy, {
    recursive: true,
    preserveTimestamps: true,
    filter: (file) => !file.endsWith('.lock'),
  });
  return copy;
}

/** Starts a server, and sweeps as of so many days from now. */
async function sweep(folder: string, days: number, disk = fs): Promise<void> {
  const { app, stop } = await startApp({ folder, env: ENV, disk, clock: NO_TIMERS });
  let passed = 0;
  const clock = { ...realClock, now: () => passed, wall: () => Date.now() + passed };
  const policy = retentionOf(readConfig(ENV));
  const retention = new Retention({ registry: app.registry, clock, log: createLog('silent'), policy });
  passed = days * DAY;
  await retention.sweep();
  await stop();
}

/** What a crash would leave after each change to the folder, while its class is set aside on day 31. */
async function crashStates(folder: string): Promise<string[]> {
  const states: string[] = [];
  const disk = { ...fs };
  for (const call of ['rename', 'rm', 'utimes', 'mkdir']) {
    disk[call] = async (...args) => {
      await fs[call](...args);
      states.push(await copyOf(folder));
    };
  }
  await sweep(folder, 31, disk);
  return states;
}

async function classFilesIn(folder: string): Promise<string[]> {
  const names = await fs.readdir(folder, { recursive: true });
  return names.filter((name) => /\.jsonl?$/.test(name)).sort();
}

test('after a crash at any step, the next sweep sets the class aside, and it still gets its week', async () => {
  const { folder, id } = await taughtFolder();
  const files = [`${id}-2-1.jsonl`, `${id}.jsonl`, `${id}.people.json`];
  const states = await crashStates(folder);
  expect(states.length).toBeGreaterThan(8);
  for (const [step, state] of states.entries()) {
    for (const day of [31.1, 37]) {
      await sweep(state, day);
      const setAside = files.map((file) => path.join('set-aside', file));
      expect(await classFilesIn(state), `step ${step}, day ${day}`).toEqual(setAside);
    }
    await sweep(state, 39);
    expect(await fs.readdir(state), `step ${step}`).toEqual([]);
  }
});

test('a class that is used again between the crash and the next sweep gets its recordings back', async () => {
  const { folder, id } = await taughtFolder();
  const whole = await classFilesIn(folder);
  const states = await crashStates(folder);
  const lists = await Promise.all(states.map(classFilesIn));
  const state = states[lists.findIndex((files) => files.join() !== whole.join())];
  const [active] = (await classFilesIn(state)).filter((file) => file.startsWith(id));
  const usedAt = new Date(Date.now() + 31 * DAY);
  await fs.utimes(path.join(state, active), usedAt, usedAt);
  await sweep(state, 40);
  expect(await classFilesIn(state)).toEqual(whole);
});
