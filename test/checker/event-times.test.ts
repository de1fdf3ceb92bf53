import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseTimestamp, UNITS_PER_NANOSECOND } from '#shared/checker/formats/timestamps.ts';
import { checkFile } from '#shared/checker/check-file.ts';
import { seconds } from '#shared/checker/phrases.ts';
import { readHistory } from '#shared/checker/read-history.ts';
import { judged } from '../support/checker/judge-text.ts';
import { sweepSize } from '../support/sweep.ts';

/** One client's lines after the other's: the read comes first in the file. */
const EVENTS = [
  [1, 'invoke', 'read', null],
  [1, 'ok', 'read', 1],
  [0, 'invoke', 'write', 1],
  [0, 'ok', 'write', 1],
] as const;

const edn = (times: readonly unknown[], field = 'time'): string =>
  EVENTS.map(
    ([process, type, f, value], i) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${value ?? 'nil'}, :${field} ${String(times[i])}}`,
  ).join('\n');
const json = (times: readonly unknown[]): string =>
  EVENTS.map(
    ([process, type, f, value], i) =>
      `{"process":${process},"type":"${type}","f":"${f}","value":${value},"time":${String(times[i])}}`,
  ).join('\n');

/** The verdict on a file with unusable times, and why they were ignored. */
function ignoring(text: string) {
  const { doubt } = readHistory(text);
  return [judged(text).verdict, `line ${doubt?.at}: ${doubt?.reason}`];
}

describe.each([
  ['EDN', edn],
  ['JSON', json],
])('times in %s', (_, format) => {
  test.each([
    '177152039316048319#',
    '-177152039316048319!',
    '1771520393.16048319#',
    '0.000000000#',
    '1.77152039316048319#e18',
    '#E-7',
    '"177152039316048319#"',
    '"2026-02-19T17:00:00.00000000#Z"',
    '"2026-02-19 17:00:0#"',
    '"2026-02-19T17:00:00+0!:30"',
  ])('such as %s decide the order, to the last digit', (template) => {
    const verdictOf = (...ranks: number[]) =>
      judged(format(ranks.map((rank) => template.replace('#', `${rank}`).replace('!', `${9 - rank}`))))
        .verdict;
    expect([verdictOf(3, 4, 1, 2), verdictOf(1, 2, 3, 4)]).toEqual(['ok', 'violated']);
  });

  test.each([
    [[3, 4, 1, '"soon"'], 'line 4: time must be a number of nanoseconds or a date'],
    [[3, 4, 1, '1e999'], 'line 4: time must be'],
    [[3, true, 1, 2], 'line 2: time must be'],
    [['"2026-02-30T00:00:00Z"', 4, 1, 2], 'line 1: time must be'],
    [[3, 4, 1, '"2026-02-19T17:00:00Z"'], 'line 4: time is a date, but a number at 1'],
    [
      [3, 4, 1, format === edn ? 'nil' : 'null'],
      'line 4: time is missing, and the other events are not in time order',
    ],
    [['"10:00:03"', '"10:00:04"', '"10:00:01"', '"10:00:02"'], 'line 1: time must be'],
    [['"3.5ms"', '"4ms"', '"1.5ms"', '"2ms"'], 'line 1: time must be'],
    [['"2026-12-30 10:00:01.5 +0000 UTC"', 4, 1, 2], 'line 1: time must be'],
    [['"3"', '"4"', '"2"', '"1"'], 'line 4: in time order, this process does not alternate'],
  ])('%j cannot be used, and contradict the file, so the verdict is unknown', (times, message) => {
    expect(ignoring(format(times))).toEqual(['unknown', expect.stringContaining(message)]);
  });
});

test('the story and the witness count from the first event', () => {
  const times = [0n, 1n, 3n, 4n].map((second) => 1771520390160483195n + second * 1_000_000_000n);
  const { story, witness } = judged(edn(times));
  expect(story).toContain('read 1 at 1.00 s');
  expect(witness?.[0]).toMatchObject({ call: 0, ret: 1000 });
});

test('equal times are concurrent in a file that is not in time order', () => {
  const write =
    '{:process 2 :type :invoke :f :write :value 5 :time 1}\n{:process 2 :type :ok :f :write :value 5 :time 2}';
  expect(judged(`${edn([5, 7, 7, 9])}\n${write}`).verdict).toBe('ok');
  expect(judged(`${write}\n${edn([5, 7, 7, 9])}`).verdict).toBe('violated');
});

test('a first write at time 0 does not blur the nanoseconds since 1970 that follow', () => {
  const start =
    '{:process 2 :type :invoke :f :write :value 5 :time 0}\n{:process 2 :type :ok :f :write :value 5 :time 0}';
  expect(judged(`${start}\n${edn([1, 2, 3, 4].map((last) => `177152039316048319${last}`))}`).verdict).toBe(
    'violated',
  );
});

test('where some times are missing, the others are still used', () => {
  const { lines, doubt } = readHistory(edn([1e9, 'nil', 7e9, 8e9]));
  expect(lines.map(({ line }) => [line.call, line.ret])).toEqual([
    [1000, 1000],
    [7000, 8000],
  ]);
  expect(doubt).toEqual({ kind: 'missing', at: 2 });
});

test('the index decides although the times are unreadable', () => {
  const text = edn([2, 3, 0, 1], 'index').replaceAll('}', ', :time "10:00:01"}');
  expect(ignoring(text)).toEqual(['ok', expect.stringContaining('line 1: time must be')]);
});

test('strings in index are ignored if they cannot number the events', () => {
  expect(judged(edn(['"2"', '"3"', '"0"', '"1"'], 'index')).verdict).toBe('ok');
  expect(judged(edn(['"9"', '"3"', '"0"', '"1"'], 'index')).verdict).toBe('unknown');
});

test('times under another name raise a doubt if they contradict the file', () => {
  expect(ignoring(edn([0, 7, 0, 7], 'ts'))).toEqual(['unknown', expect.stringContaining('order of ts')]);
  expect(readHistory(edn([1, 2, 3, 4], 'timestamp')).doubt).toBeNull();
  expect(judged(edn([1, 2, 3, 4], 'timestamp')).verdict).toBe('violated');
});

describe('a stale read in one log for each client', () => {
  // The reader's log comes before the second writer's, but it read last, and found the first value.
  const operations = [
    [0, 'write', 1, 10],
    [1, 'read', 1, 50],
    [2, 'write', 2, 30],
  ];
  const file = (fieldsOf) =>
    operations
      .flatMap(([process, f, value, time]) =>
        ['invoke', 'ok'].map((type, step) =>
          JSON.stringify({
            process,
            type,
            f,
            value: f === 'read' && type === 'invoke' ? null : value,
            ...fieldsOf(time + step, type, process),
          }),
        ),
      )
      .join('\n');
  const check = (text) => checkFile(text, { model: null, consistency: 'linearizable' });

  test.each([
    ['at', (time) => ({ at: time })],
    ['ms', (time) => ({ ms: `${time}ms` })],
    ['createdAt', (time) => ({ createdAt: `2026-02-19T17:00:${time}Z` })],
    ['Zeit', (time) => ({ Zeit: `17:00:${time}` })],
    ['begin', (time, type) => (type === 'invoke' ? { begin: time } : { end: time })],
  ])('does not pass if the times are in %s', (field, fieldsOf) => {
    const { judgement, isWithheld } = check(file(fieldsOf));
    expect([judgement.verdict, isWithheld]).toEqual(['unknown', true]);
    expect(judgement.reason).toContain(`if ${field} is the time`);
  });

  test('is found by its times, and named without a key', () => {
    const { judgement, orderedBy } = check(file((time) => ({ time })));
    expect([judgement.verdict, orderedBy]).toEqual(['violated', 'time']);
    expect(judgement.reason).not.toContain('null');
    expect(judgement.story).not.toMatch(/-0\.0* s/);
  });

  test('is in the order of the file if its other fields are names, or allow the same verdict', () => {
    const { judgement, orderedBy } = check(
      file((_time, _type, process) => ({ node: `n${9 - process}`, retries: 0 })),
    );
    expect([judgement.verdict, orderedBy]).toEqual(['ok', 'file']);
  });
});

test('a time just before the first event prints without a sign', () => {
  expect(seconds(-0.001)).toBe('0.00 s');
});

describe('logs', () => {
  const lines = EVENTS.map(([process, type, f, value]) => `${process}\t:${type}\t:${f}\t${value ?? 'nil'}`);
  const log = (seconds: number[]) =>
    lines
      .map((line, i) => `INFO [2026-03-01 00:02:1${seconds[i]},247] worker - jepsen.print ${line}`)
      .join('\n');

  test('take their times from the logger', () => {
    expect(judged(log([0, 7, 8, 9])).story).toContain('read 1 at 7.00 s');
    expect(readHistory(log([3, 4, 1, 2])).doubt).toEqual({ kind: 'against-index', at: 3 });
  });

  test('ignore a column of times', () => {
    const text = lines.map((line) => `${line}\t1771520393`).join('\n');
    expect(ignoring(text)).toEqual(['violated', expect.stringContaining('line 1: has a number after')]);
  });
});

test('a date is the same instant as in JavaScript', async () => {
  const dates = fc.date({ min: new Date('1600-01-01'), max: new Date('2500-01-01'), noInvalidDate: true });
  const property = fc.property(dates, (date) => {
    expect(parseTimestamp(date.toISOString())?.units).toBe(
      BigInt(date.getTime()) * 1_000_000n * UNITS_PER_NANOSECOND,
    );
  });
  await fc.assert(property, { numRuns: sweepSize(500, 125), seed: 1 });
});

test('a cas with its key beside its two values is refused with the right form', () => {
  const text =
    '{:process 0 :type :invoke :f :read :value ["y" nil]}\n{:process 1 :type :invoke :f :cas :value ["x" "a" "b"]}';
  expect(() => judged(text)).toThrow('line 2: the value of a cas must be [from to], or [key [from to]]');
});

test('the largest 64-bit integer as ret gets advice for a call without an answer', () => {
  const line = (ret: string) => `{"op":"write","key":"x","value":1,"call":1,"ret":${ret}}`;
  expect(() => judged(line('9223372036854775807'))).toThrow('write "ret": null and "status": "unknown"');
  expect(() => judged(line('1771520393160483191'))).toThrow('use times relative to the start');
});
