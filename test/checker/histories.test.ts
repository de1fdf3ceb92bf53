import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { anomaliesOf } from '#shared/checker/anomalies.ts';
import { check } from '#shared/checker/check.ts';
import { prepare } from '#shared/checker/prepare.ts';
import { readHistory } from '#shared/checker/read-history.ts';

const parseHistory = (text: string) => prepare(readHistory(text).lines);

const folder = path.join(import.meta.dirname, '../histories');
const files = readdirSync(folder).filter((file) => file.endsWith('.jsonl'));

describe.each(files)('%s', (file) => {
  const history = parseHistory(readFileSync(path.join(folder, file), 'utf8'));
  const [, anomaly, judgement] = /^(.+)-(good|bad)\.jsonl$/.exec(file) ?? [];

  test('gets the verdict and the anomaly in its file name', () => {
    const isBad = judgement === 'bad';
    expect(check(history, 'linearizable').verdict).toBe(isBad ? 'violated' : 'ok');
    const kinds = anomaliesOf(history).map(({ kind }) => kind.replaceAll(' ', '-'));
    if (isBad) expect(kinds).toContain(anomaly);
    else expect(kinds).toEqual([]);
  });
});

test('a description names the clients, the times and the partition between them', () => {
  const text = readFileSync(path.join(folder, 'stale-read-bad.jsonl'), 'utf8');
  const cuts = [{ from: 10, until: null, sides: [['n2'], ['n1', 'n4']] }];
  expect(check(parseHistory(text), 'linearizable', { cuts }).story).toBe(
    "n4 read 3 at 0.05 s, after n2's write of 4 was acknowledged at 0.03 s; they were on opposite sides of the partition that began at 0.01 s.",
  );
});

test.each([
  ['1', '"1"', 'client 2 read "1" at 0.00 s, which nobody had written.'],
  ['"1"', '1', 'client 2 read 1 at 0.00 s, which nobody had written.'],
  ['"a"', '"nothing"', 'client 2 read "nothing" at 0.00 s, which nobody had written.'],
  ['"a"', '""', 'client 2 read "" (an empty string) at 0.00 s, which nobody had written.'],
  ['"1"', '"2"', 'client 2 read 2 at 0.00 s, which nobody had written.'],
])('a description distinguishes lookalike values: %s was written, %s read', (written, seen, story) => {
  const write = `{"client":1,"op":"write","key":"x","value":${written},"call":1,"ret":2}`;
  const read = `{"client":2,"op":"read","key":"x","out":${seen},"call":3,"ret":4}`;
  expect(check(parseHistory(`${write}\n${read}`), 'linearizable').story).toBe(story);
  const elsewhere = read.replace('"key":"x"', '"key":1').replace(`"out":${seen}`, `"out":${written}`);
  const keys = parseHistory(`${write.replace('"x"', '"1"')}\n${elsewhere}`);
  expect(check(keys, 'linearizable').story).toContain(
    ' under the key 1 at 0.00 s, which nobody had written.',
  );
});

test.each([
  ['{"op":"read"', 'line 2: is not JSON'],
  ['{"client":1,"op":"jump","key":"x","call":1,"ret":2}', 'line 2: unknown operation "jump"'],
  [
    '{"client":1,"op":"read","key":"x","out":1,"call":3,"ret":2}',
    'line 2: returned at 2, before its call at 3',
  ],
])('an invalid line is reported: %s', (line, message) => {
  const good = '{"client":1,"op":"write","key":"x","value":1,"call":1,"ret":2}';
  expect(() => parseHistory(`${good}\n${line}\n`)).toThrow(message);
});
