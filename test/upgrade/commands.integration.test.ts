import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { startApp, temporaryFolder } from '../support/app.ts';
import { clockSetTo } from '../support/set-date.ts';
import { recordingsIn } from './class-export.ts';
import { finishSecondLesson, NEXT_WEEK } from './classes-0.3.2.ts';
import { fixturesOf, readJson } from './fixtures.ts';

const FIXTURES = fixturesOf('0.3.2');

/** Runs a command as `npm run` does, and returns the JSON that it prints. Throws unless it succeeds. */
function run(command: string, args: string[], input?: Uint8Array) {
  const cwd = path.join(import.meta.dirname, '../..');
  const program = ['scripts/run.mjs', `server/cli/${command}.ts`, ...args];
  return JSON.parse(execFileSync(process.execPath, program, { cwd, input, encoding: 'utf8' }));
}

async function restoreAndServe(fixture: string, date: number): Promise<string> {
  const folder = await temporaryFolder();
  expect(run('restore', [path.join(fixture, 'data'), '--data', folder]).failed).toEqual([]);
  return (await startApp({ folder, clock: clockSetTo(date) })).url;
}

test('a backup by version 0.3.2 is restored, and its class finishes the lesson', () =>
  finishSecondLesson(path.join(FIXTURES, 'backup'), restoreAndServe, NEXT_WEEK));

test('every recording in a class export by version 0.3.2 verifies as it did then', () => {
  const recordings = recordingsIn(readFileSync(path.join(FIXTURES, 'export/class.zip')));
  const summaries = recordings.map(([name, content]) => [name, run('replay', ['-', '--verify'], content)]);
  expect(summaries).toHaveLength(4);
  expect(Object.fromEntries(summaries)).toMatchObject(readJson(FIXTURES, 'export/verified.json'));
});
