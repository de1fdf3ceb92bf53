import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { programArguments } from '../support/program.ts';

const root = path.join(import.meta.dirname, '../..');
const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-call-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Checks the lines as `npm run check` does, in a child process. */
function check(lines: readonly string[], ...options: string[]) {
  const file = path.join(folder, 'history.jsonl');
  writeFileSync(file, lines.map((line) => `${line}\n`).join(''));
  const args = [...programArguments('server/cli/check.ts'), file, ...options];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  return { status, stdout, stderr };
}

const write = (value: number, call: number) =>
  JSON.stringify({ client: 1, op: 'write', key: 'x', value, out: null, call, ret: call + 5, status: 'ok' });
const read = (out: number, call: number) =>
  JSON.stringify({ client: 2, op: 'read', key: 'x', value: null, out, call, ret: call + 5, status: 'ok' });

test('the exit status gives the verdict', { timeout: 60_000 }, () => {
  expect(check([write(1, 0), read(1, 10)]).status).toBe(0);
  expect(check([write(1, 0), write(2, 10), read(1, 20)]).status).toBe(1);
  expect(check([write(1, 0), write(1, 1), write(2, 2), read(1, 3)], '--steps', '0').status).toBe(3);
  expect(check([write(1, 0)]).status).toBe(4);
});

test('of several violations, the earliest on any key is reported', { timeout: 60_000 }, () => {
  const onY = (line: string) => line.replace('"x"', '"y"');
  const late = [write(1, 0), write(2, 100), read(1, 200)];
  const early = [write(1, 10), write(2, 20), read(1, 30)].map(onY);
  const { brokenAt, witness } = JSON.parse(check([...late, ...early]).stdout);
  expect([brokenAt, witness.at(-1).key]).toEqual([35, 'y']);
});

test('a key that is only read gets a hint at --model', { timeout: 60_000 }, () => {
  expect(JSON.parse(check([read(0, 10)]).stdout).hint).toContain('--model counter');
});

const event = (process: number, type: string, f: string, value: number | null, more: object = {}) =>
  JSON.stringify({ process, type, f, value, ...more });

test('a register that starts at 0 gets a hint, and a stale read does not', { timeout: 60_000 }, () => {
  const hintOf = (...lines: string[]) => JSON.parse(check(lines).stdout).hint;
  expect(hintOf(read(0, 0), write(0, 10))).toContain('add a write of that value before');
  expect(hintOf(write(1, 0), write(2, 10), read(1, 20))).toBeUndefined();
});

test('doubtful times get a hint or no verdict, and --strict-times refuses them', { timeout: 60_000 }, () => {
  const history = (times: unknown[]) =>
    [
      [1, 'invoke', 'read', null],
      [1, 'ok', 'read', 1],
      [0, 'invoke', 'write', 1],
      [0, 'ok', 'write', 1],
    ].map((fields, index) => event(...fields, { index, time: times[index] }));
  const byIndex = check(history([30, 40, 10, 20]));
  expect(byIndex.status).toBe(3);
  expect(JSON.parse(byIndex.stdout)).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('line 3 is out of order by time'),
    anomalies: [],
  });
  const unreadable = history(['1ms', '2ms', '3ms', '4ms']);
  expect(JSON.parse(check(unreadable).stdout).hint).toContain('line 1: time must be');
  expect(check(unreadable, '--strict-times')).toMatchObject({ status: 2, stdout: '' });
  const refused = check(history([30, 40, 10, 20]), '--strict-times');
  expect([refused.status, refused.stdout]).toEqual([2, '']);
  expect(refused.stderr).toMatch(/line 3 is out of order by time.*remove the indexes/);
  const judged = JSON.parse(check(history([10, 20, 40, 30]), '--strict-times').stdout);
  expect(judged).toMatchObject({ verdict: 'violated', hint: expect.stringContaining('the time at line 4') });
});

test('times in seconds get no verdict where their unit matters', { timeout: 60_000 }, () => {
  const lines = [
    ...[event(0, 'invoke', 'write', 1, { time: 0.5 }), event(0, 'ok', 'write', 1, { time: 1.5 })],
    ...[event(1, 'invoke', 'read', null, { time: 60.5 }), event(1, 'ok', 'read', null, { time: 61.5 })],
  ];
  const { status, stdout } = check(lines, '--consistency', 'bounded-staleness');
  expect([status, JSON.parse(stdout).reason]).toEqual([
    3,
    expect.stringContaining('time is read as nanoseconds'),
  ]);
});

test('an invalid line is reported, and nothing goes to standard output', { timeout: 60_000 }, () => {
  const { status, stdout, stderr } = check([write(1, 0), '{"op":']);
  expect([status, stdout]).toEqual([2, '']);
  expect(stderr).toContain('line 2: is not JSON');
});

test(
  'an unsupported encoding is rejected by name, and EDN is detected from the content',
  { timeout: 60_000 },
  () => {
    const args = [...programArguments('server/cli/check.ts'), '-'];
    const judge = (input: Buffer) =>
      spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8', input });
    const names = '{"client":1,"op":"write","key":"seat","value":"Zoë","call":1,"ret":2}';
    expect(judge(Buffer.from(names, 'latin1'))).toMatchObject({
      status: 2,
      stdout: '',
      stderr: 'standard input: is not valid UTF-8 (see line 1): save it as UTF-8\n',
    });
    const event = (type: string, value: string) =>
      `{:type :${type}, :process 0, :f :txn, :value [[:r 1 ${value}]]}`;
    expect(judge(Buffer.from(`[${event('invoke', 'nil')}\n${event('ok', '[7]')}]`)).status).toBe(1);
  },
);

test('a history with several data types is checked key by key', { timeout: 60_000 }, () => {
  const like = (out: number, call: number) =>
    JSON.stringify({
      client: 1,
      op: 'increment',
      key: 'likes',
      value: 1,
      out,
      call,
      ret: call + 5,
      status: 'ok',
    });
  const post = JSON.stringify({ client: 1, op: 'append', key: 'feed', value: 'hello', call: 0, ret: 5 });
  const feed = (out: string[], call: number) =>
    JSON.stringify({ client: 2, op: 'read', key: 'feed', out, call, ret: call + 5 });
  expect(check([like(1, 0), like(2, 10), post, feed(['hello'], 20)]).status).toBe(0);
  const lost = check([like(1, 0), like(1, 10), post, feed(['hello'], 20)]);
  expect(lost.status).toBe(1);
  expect(JSON.parse(lost.stdout)).toMatchObject({ model: 'counter + kv', operations: 4, keys: 2 });
});
