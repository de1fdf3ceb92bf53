import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, test } from 'vitest';
import { startApp, temporaryFolder } from '../support/app.ts';
import { readFixture, unpackFixtures } from '../support/fixture-files.ts';
import { programArguments } from '../support/program.ts';
import { clockSetTo } from '../support/set-date.ts';
import { recordingsIn } from './class-export.ts';
import { finishSecondLesson, NEXT_WEEK as WEEK_AFTER_0_3_2 } from './classes-0.3.2.ts';
import { finishMerge, NEXT_WEEK as WEEK_AFTER_0_4_0 } from './classes-0.4.0.ts';
import { finishCellMerges, NEXT_WEEK as WEEK_AFTER_0_5_0 } from './classes-0.5.0.ts';
import { finishRuleVote, NEXT_WEEK as WEEK_AFTER_0_6_0 } from './classes-0.6.0.ts';
import { finishAfterRounds } from './classes-0.7.0.ts';
import { fixturesOf, readJson, releasesSince } from './fixtures.ts';

/** Runs a command as `npm run` does, and returns the JSON that it prints. Throws unless it succeeds. */
function run(command: string, args: string[], input?: Uint8Array) {
  const cwd = path.join(import.meta.dirname, '../..');
  const program = [...programArguments(`server/cli/${command}.ts`), ...args];
  return JSON.parse(execFileSync(process.execPath, program, { cwd, input, encoding: 'utf8' }));
}

async function restoreAndServe(fixture: string, date: number): Promise<string> {
  const [backup, folder] = [await temporaryFolder(), await temporaryFolder()];
  unpackFixtures(path.join(fixture, 'data'), backup);
  expect(run('restore', [backup, '--data', folder]).failed).toEqual([]);
  return (await startApp({ folder, clock: clockSetTo(date) })).url;
}

test('a backup by version 0.3.2 is restored, and its class finishes the lesson', () =>
  finishSecondLesson(path.join(fixturesOf('0.3.2'), 'backup'), restoreAndServe, WEEK_AFTER_0_3_2));

test('a backup by version 0.4.0 is restored, and its class finishes the merge', () =>
  finishMerge(path.join(fixturesOf('0.4.0'), 'backup'), restoreAndServe, WEEK_AFTER_0_4_0));

test('a backup by version 0.5.0 is restored, and its class merges the remaining cells', () =>
  finishCellMerges(path.join(fixturesOf('0.5.0'), 'backup'), restoreAndServe, WEEK_AFTER_0_5_0));

test('a backup by version 0.6.0 is restored, and its class merges by the rule that it voted for', () =>
  finishRuleVote(path.join(fixturesOf('0.6.0'), 'backup'), restoreAndServe, WEEK_AFTER_0_6_0));

test.each(releasesSince('0.7.0'))(
  'a backup by version %s is restored a week later, with the stories of its rounds',
  (version) => finishAfterRounds(path.join(fixturesOf(version), 'backup'), restoreAndServe, 7 * 24),
);

test.each([
  ['0.3.2', 4],
  ['0.4.0', 1],
  ['0.5.0', 3],
  ['0.6.0', 3],
  ...releasesSince('0.7.0').map((version) => [version, 5]),
])('every recording in a class export by version %s verifies as it did then', (version, count) => {
  const recordings = recordingsIn(readFixture(path.join(fixturesOf(version), 'export/class.zip')));
  const summaries = recordings.map(([name, content]) => [name, run('replay', ['-', '--verify'], content)]);
  expect(summaries).toHaveLength(count);
  expect(Object.fromEntries(summaries)).toMatchObject(readJson(fixturesOf(version), 'export/verified.json'));
});
