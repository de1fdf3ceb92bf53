import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { questionsJson } from '#shared/exam/formats/json.ts';
import { moodleXml } from '#shared/exam/formats/moodle.ts';
import { qtiPackage } from '#shared/exam/formats/qti.ts';
import { inScope, loadLanguage } from '#shared/text/scope.ts';
import { programArguments } from '../support/program.ts';
import { examOf } from './support.ts';

function questions(options: string, ...more: string[]) {
  const command = [...programArguments('server/cli/questions.ts'), ...options.split(' '), ...more];
  return spawnSync(process.execPath, command, { encoding: 'utf8' });
}

const OPTIONS = '--skill cart --skill history --level 2 --count 5 --seed 7';
const exam = examOf({ skills: ['cart', 'history'], level: 2, count: 5 });

test('prints the same exam as the page, in each format and language', async () => {
  expect(JSON.parse(questions(OPTIONS).stdout)).toEqual(questionsJson(exam));
  await loadLanguage('de');
  expect(questions(`${OPTIONS} --format moodle --language de`).stdout).toBe(
    inScope({ language: 'de' }, () => moodleXml(exam)),
  );
  const folder = mkdtempSync(path.join(tmpdir(), 'questions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'quiz.zip');
  expect(questions(`${OPTIONS} --format qti --zip`, file).status).toBe(0);
  expect(new Uint8Array(readFileSync(file))).toEqual(qtiPackage(exam));
});

test.each(['json', 'moodle', 'qti'])('writes to a file what it would print: %s', (format) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'questions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'bank');
  const options = `${OPTIONS} --format ${format} --language zh-Hans`;
  expect(JSON.parse(questions(options, '--output', file).stdout)).toEqual({ file, questions: 5, seed: '7' });
  expect(readFileSync(file, 'utf8')).toBe(questions(options).stdout);
});

test.each([
  ['--format qti --zip quiz.zip --output quiz.xml', 'either --zip or --output'],
  ['--format qti --output quiz.zip', '--zip FILE'],
  ['--output missing-folder/quiz.json', 'no such file'],
  ['--count 5001', 'from 1 to 5,000'],
  ['--format gift', 'json, moodle, qti'],
  ['--zip quiz.zip', '--format qti'],
  ['--skill quorum-size --level 1 --count 900', 'different cases at level 1'],
])('refuses %s', (options, allowed) => {
  expect(questions(options)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(allowed),
  });
});
