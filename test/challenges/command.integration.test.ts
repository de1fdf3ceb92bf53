import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readSourceInput } from '#server/cli/support/input.ts';
import { LIBRARY } from '#shared/challenges/library.ts';
import { readImported } from '#shared/recording/imported.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { programArguments } from '../support/program.ts';
import { sweepCases } from '../support/sweep.ts';
import { solution, testHere } from './solutions.ts';

const root = path.resolve(import.meta.dirname, '../..');
const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-challenge-'));
afterAll(() => rmSync(folder, { recursive: true }));

function save(name: string, content: string | Buffer): string {
  const file = path.join(folder, name);
  writeFileSync(file, content);
  return file;
}

function challenge(args: readonly string[], input = '') {
  const command = [...programArguments('server/cli/challenge.ts'), ...args];
  return spawnSync(process.execPath, command, { cwd: root, input, encoding: 'utf8' });
}

test('a pass exits with 0', () => {
  const { status, stdout } = challenge(['single', '-'], solution('single-map').source);
  expect([status, JSON.parse(stdout)]).toMatchObject([0, { verdict: 'passes', runs: 300 }]);
});

test('a failure exits with 1, shows its steps and requests, and saves recordings that verify', () => {
  const program = save('store.js', solution('single-readline').source);
  const { status, stdout } = challenge(['both', program, '--record', path.join(folder, 'run.jsonl')]);
  const { verdict, examples } = JSON.parse(stdout);
  expect([status, verdict]).toEqual([1, 'inconsistent']);
  expect(examples[1]).toMatchObject({
    steps: [
      '5.00 s: a partition separates n1 from n2, n3',
      '5.10 s: a client sends n1 a write of x = 2',
      '10.20 s: a client sends n2 a read of x',
    ],
    requests: [
      { node: 'n1', kind: 'write', value: 2 },
      { node: 'n2', kind: 'read', value: null },
    ],
    notes: expect.arrayContaining([expect.stringContaining('n2: received read: größe')]),
  });
  for (const name of ['run.jsonl', 'run-2.jsonl']) {
    const { recording } = readImported({
      text: readFileSync(path.join(folder, name), 'utf8'),
      invalidLine: null,
    });
    expect(verifyRecording(recording!)).toBeNull();
  }
});

test.each(
  sweepCases(
    [
      [['paxos', 'store.js'], 'choose from single, available'],
      [['single', 'missing.js'], 'missing.js: no such file'],
      [['single', 'store.js', '--record', './store.js'], 'is the program'],
      [[], 'Usage:'],
    ] as const,
    (_, index) => index === 0,
  ),
)('%j exits with 2', (args, message) => {
  expect(challenge(args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
});

// This waits for the watchdog in real time.
for (const source of sweepCases(['Array.prototype.lastIndexOf.call({ length: 2 ** 50 }, 1);'], () => false)) {
  test('a built-in function that cannot be interrupted is stopped', () => {
    const { status, stdout } = challenge(['single', '-'], source);
    expect([status, JSON.parse(stdout).verdict]).toEqual([1, 'crashed']);
  });
}

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

test.each([
  ['UTF-8 with a BOM and CRLF', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['CR', (text: string) => text.replaceAll('\n', '\r')],
  ['UTF-16 LE', (text: string) => utf16(`\uFEFF${text}`)],
  ['UTF-16 BE', (text: string) => utf16(`\uFEFF${text}`).swap16()],
  ['Latin-1', (text: string) => Buffer.from(text.replace('≤', ''), 'latin1')],
])('a file in %s runs, and keeps its line numbers', async (_, encode) => {
  const { source } = solution('single-readline');
  const verdictOf = (text: string) =>
    testHere({ challenge: 'single', source: readSourceInput(save('saved.js', encode(text))) }, 1);
  expect(await verdictOf(source)).toMatchObject({ verdict: 'passes' });
  expect(await verdictOf(`${source}missing();`)).toMatchObject({
    verdict: 'crashed',
    line: source.split('\n').length,
  });
});

test('a file in UTF-16 without a byte order mark is refused with the cause', () => {
  expect(() => readSourceInput(save('saved.js', utf16('let a;')))).toThrow(
    'UTF-16 without a byte order mark',
  );
});

test('the library followed by a solution runs in Node.js itself', () => {
  const bodies = [
    { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1'] },
    { type: 'write', msg_id: 2, key: 0, value: 7 },
    { type: 'read', msg_id: 3, key: 0 },
  ];
  const input = bodies.map((body) => `${JSON.stringify({ src: 'c1', dest: 'n1', body })}\n`).join('');
  const program = save('maelstrom.cjs', `${LIBRARY}${solution('single-map').source}node.show({});`);
  const { stdout } = spawnSync(process.execPath, [program], { input, encoding: 'utf8' });
  expect(
    stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).body),
  ).toEqual([
    { type: 'init_ok', in_reply_to: 1 },
    { type: 'write_ok', in_reply_to: 2 },
    { type: 'read_ok', in_reply_to: 3, value: 7 },
  ]);
});
