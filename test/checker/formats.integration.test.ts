import { describe, expect, test } from 'vitest';
import { CONSISTENCIES } from '#shared/checker/consistencies.ts';
import { toEdn } from '#shared/checker/formats/to-edn.ts';
import { toPorcupine } from '#shared/checker/formats/to-porcupine.ts';
import { MODELS, type HistoryLine } from '#shared/checker/history.ts';
import { judged } from '../support/checker/judge-text.ts';
import { randomHistory } from '../support/checker/random-history.ts';
import { createChance } from '../support/runs.ts';

const textOf = (lines: readonly HistoryLine[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const json = (...lines: object[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const write = (value: string) => `{"client":1,"op":"write","key":"x","value":${value},"call":1,"ret":2}`;
const read = (out: string) => `{"client":2,"op":"read","key":"x","out":${out},"call":3,"ret":4}`;

describe('distinct values stay distinct', () => {
  test.each([
    ['9007199254740992', '9007199254740993', 'violated'],
    ['9007199254740993', '9007199254740993', 'ok'],
    ['-123456789012345678901234567890', '-123456789012345678901234567891', 'violated'],
    ['{"id":[9007199254740993]}', '{"id":[9007199254740992]}', 'violated'],
    ['0.30000000000000004', '0.30000000000000004', 'ok'],
    ['0.1', '0.1000000000000000055', 'violated'],
    ['9007199254740993', '"9007199254740993"', 'violated'],
    ['"say \\"9007199254740993\\""', '"say \\"9007199254740993\\""', 'ok'],
    ['100', '1e2', 'ok'],
    ['1', '"1"', 'violated'],
  ])('%s was written and %s read: %s', (written, seen, verdict) => {
    expect(judged(`${write(written)}\n${read(seen)}`).verdict).toBe(verdict);
  });

  test.each([
    ['"Key":"x"', 'line 2: unknown field Key; the fields are client, op, key, '],
    ['"return":4', 'line 2: unknown field return'],
    ['"__proto__":4', 'line 2: unknown field __proto__'],
    ['"ret":1766520000123456789', 'line 2: ret: 1766520000123456789 has too many digits to compare exactly'],
    [`"value":${'['.repeat(101)}${']'.repeat(101)}`, 'line 2: is nested more than 100 levels deep'],
    [`"value":${'['.repeat(100_000)}${']'.repeat(100_000)}`, 'line 2: is nested more than 100 levels deep'],
  ])('an invalid line is rejected with its number (%#)', (field, message) => {
    expect(() => judged(`${write('1')}\n{"op":"read","out":1,"call":3,${field}}`)).toThrow(message);
  });
});

const EVENTS = [
  ['invoke', 0, 'write', 1],
  ['ok', 0, 'write', 1],
  ['invoke', 1, 'read', null],
  ['ok', 1, 'read', 2],
] as const;
const edn = (value: unknown) => (value === null ? 'nil' : String(value));
const maps = EVENTS.map(
  ([type, process, f, value]) => `{:type :${type}, :process ${process}, :f :${f}, :value ${edn(value)}}`,
);
const tabs = EVENTS.map(([type, process, f, value]) => `${process}\t:${type}\t:${f}\t${edn(value)}`);
const objects = EVENTS.map(([type, process, f, value]) => ({ type, process, f, value }));
const own = [
  { client: 0, op: 'write', key: null, value: 1, call: 1000, ret: 2000 },
  { client: 1, op: 'read', key: null, out: 2, call: 3000, ret: 4000 },
];

/** Each format has the same read of an unwritten value, and passes once that is corrected. */
describe('history formats of other tools', () => {
  const fault = 'client 1 read 2 at 4.00 s, which nobody had written.';

  test.each([
    ['our own lines', json(...own)],
    ['a JSON list', JSON.stringify(own, null, 2)],
    ['a JSON list on one line', JSON.stringify(own)],
    ['JSON objects over several lines', own.map((line) => JSON.stringify(line, null, 2)).join('\n')],
    ['calls and returns as JSON lines', json(...objects)],
    ['calls and returns as a JSON list', JSON.stringify(objects)],
    ['EDN maps, one a line', maps.join('\n')],
    ['EDN maps in a vector, with a comment', `[${maps.join('\n ')} #_{:type :ignored}] ; a test`],
    ['EDN maps in a list, as Knossos has them', `(${maps.join('\n ')}\n)`],
    ['records of jepsen.history', maps.map((map) => `#jepsen.history.Op${map}`).join('\n')],
    ["Jepsen's history.txt", tabs.join('\r\n')],
    ['the same, copied from a terminal', tabs.join('\n').replaceAll('\t', '    ')],
    ['EDN maps with the line ends of an old Mac', maps.join('\r')],
    ["Porcupine's logs", tabs.map((line) => `INFO  jepsen.util - ${line}`).join('\n')],
    [
      "Jepsen's log",
      tabs
        .map((line) => `2026-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${line}`)
        .join('\n'),
    ],
  ])('%s', (_, text) => {
    expect(judged(text)).toMatchObject({ verdict: 'violated', operations: 2, story: fault });
    const corrected = text.replace(/2(\D*)$/, '1$1').replace(/"out": ?2/, '"out":1');
    expect(judged(corrected)).toMatchObject({ verdict: 'ok', operations: 2 });
  });

  test('each key in a [key value] tuple is a separate register', () => {
    const event = (type: string, process: number, f: string, value: string) =>
      `{:type :${type}, :f :${f}, :value ${value}, :process ${process}, :time ${process}}`;
    const text = [
      event('invoke', 0, 'write', '[:a 1]'),
      event('ok', 0, 'write', '[:a 1]'),
      event('invoke', 0, 'cas', '[:b [nil 2]]'),
      event('ok', 0, 'cas', '[:b [nil 2]]'),
      event('invoke', 0, 'read', '[:a nil]'),
      event('ok', 0, 'read', '[:a 1]'),
    ].join('\n');
    expect(judged(text)).toMatchObject({ verdict: 'ok', keys: 2 });
    expect(judged(text.replace('[:a 1]}', '[:a 2]}'))).toMatchObject({ verdict: 'ok' });
    expect(judged(text.replace(/\[:a 1\](?!.*\[:a 1\])(?![^]*\[:a 1\])/, '[:a 2]')).verdict).toBe('violated');
  });

  test('Porcupine’s key-value tests: an absent key holds the empty string, and appends extend it', () => {
    const line = (process: number, type: string, f: string, value: string) =>
      `{:process ${process}, :type :${type}, :f :${f}, :key "3", :value ${value}}`;
    const history = (last: string) =>
      [
        line(0, 'invoke', 'get', 'nil'),
        line(0, 'ok', 'get', '""'),
        line(0, 'invoke', 'put', '"x 0 0 y"'),
        line(0, 'ok', 'put', '"x 0 0 y"'),
        line(1, 'invoke', 'append', '"x 1 0 y"'),
        line(0, 'invoke', 'get', 'nil'),
        line(0, 'ok', 'get', last),
      ].join('\n');
    expect(judged(history('"x 0 0 yx 1 0 y"')).verdict).toBe('ok');
    expect(judged(history('"x 1 0 y"')).verdict).toBe('violated');
  });

  test('a failed compare-and-set counts as a read only where the file reports a mismatch', () => {
    const log = (prefix: string, error: string) =>
      [
        '0\t:invoke\t:write\t1',
        '0\t:ok\t:write\t1',
        '1\t:invoke\t:cas\t[1 2]',
        `1\t:fail\t:cas\t[1 2]${error}`,
      ]
        .map((line) => prefix + line)
        .join('\n');
    expect(judged(log('INFO  jepsen.util - ', '')).verdict).toBe('violated');
    expect(judged(log('', '\t[:precondition-failed "expected 1"]')).verdict).toBe('violated');
    expect(judged(log('', '\t:no-leader')).verdict).toBe('vacuous');
    expect(judged(log('', '')).verdict).toBe('vacuous');
  });

  test('Elle’s transactions read and write several keys atomically', () => {
    const txn = (process: number, from: number, to: number, asked: string, answered: string) =>
      [
        [from, 'invoke', asked],
        [to, 'ok', answered],
      ].map(([time, type, value]) => ({
        time,
        map: `{:type :${String(type)}, :f :txn, :value [${String(value)}], :process ${process}, :time ${String(time)}}`,
      }));
    const history = (...transactions: ReturnType<typeof txn>[]) =>
      transactions
        .flat()
        .sort((a, b) => Number(a.time) - Number(b.time))
        .map(({ map }) => map)
        .join('\n');
    const skew = (second: string) =>
      history(
        txn(0, 1, 5, '[:r :x nil] [:append :y 1]', '[:r :x nil] [:append :y 1]'),
        txn(1, 2, 6, '[:r :y nil] [:append :x 2]', `[:r :y ${second}] [:append :x 2]`),
        txn(2, 7, 8, '[:r :x nil] [:r :y nil]', '[:r :x [2]] [:r :y [1]]'),
      );
    expect(judged(skew('[1]'))).toMatchObject({ verdict: 'ok', operations: 3 });
    expect(judged(skew('nil'))).toMatchObject({
      verdict: 'violated',
      story:
        'No order of these operations explains their results: client 0 read nothing under :x, appended 1 under :y in one ' +
        'transaction at 0.000000005 s; client 1 read nothing under :y, appended 2 under :x in one transaction at 0.000000006 s.',
    });
    expect(CONSISTENCIES.map((each) => judged(skew('[1]'), each).verdict)).toEqual(
      CONSISTENCIES.map(() => 'ok'),
    );
    expect(judged(skew('nil'), 'sequential').verdict).toBe('violated');
    expect(judged(skew('nil'), 'causal').verdict).toBe('unknown');
    const registers = (seen: string) =>
      history(
        txn(0, 1, 2, '[:w 1 1] [:w 2 1]', '[:w 1 1] [:w 2 1]'),
        txn(1, 3, 4, '[:read 2 nil]', `[:read 2 ${seen}]`),
      );
    expect(['1', 'nil'].map((seen) => judged(registers(seen)).verdict)).toEqual(['ok', 'violated']);
    expect(() => judged(registers('1').replace('[:w 1 1]', '[:inc 1 1]'))).toThrow(
      'line 1: the value and out of a txn',
    );
  });

  test('nemesis events, sets, counters and calls without a response', () => {
    const lines = [
      '{:type :info, :process :nemesis, :f :start, :value nil, :time 1}',
      '{:type :invoke, :process 0, :f :add, :value 5, :time 2}',
      '{:type :info, :process 0, :f :add, :value 5, :error :timed-out, :time 3}',
      '{:type :invoke, :process 1, :f :read, :value nil, :time 4}',
    ];
    const ending = (value: string) => [
      ...lines,
      `{:type :ok, :process 1, :f :read, :value ${value}, :time 5}`,
    ];
    const verdictOf = (value: string) => judged(ending(value).join('\n')).verdict;
    expect(['0', '5', '6', '#{}', '#{5}', '[4]'].map(verdictOf)).toEqual([
      ...['ok', 'ok', 'violated'],
      ...['ok', 'ok', 'violated'],
    ]);
  });

  test.each([
    ['client,op,key,value\nn1,write,x,1', 'is a table: a history has one JSON object per line'],
    ['n1 {"n1":1}\nwrite x\n', 'is a ShiViz log'],
    [
      '{"system":"etcd","seed":7,"nodes":3,"steps":[],"until":1}',
      'is a script: export the history of its run with `simulate --history FILE`',
    ],
    ['{"chain":"dae1","line":"header"}', 'is a recording: export its history with `replay --history FILE`'],
    ['{:valid? true}', 'is a Jepsen result: use history.edn'],
    [`My run\n\n${write('1')}`, 'line 1: is not JSON or EDN: remove the text before line 3'],
    ['hello', 'is not in a supported history format'],
    ['[{"op":"read","out":1,"call":1,"ret":2}, 7]', 'line 1: is not JSON'],
    ['[{"op":"read","out":1,"call":1,"ret":2},{"op":"jump","call":1}]', 'item 2: unknown operation "jump"'],
    ['{:type :ok, :process 1, :f :read, :value 1}', 'line 1: process 1 returns without a matching call'],
    [`${tabs[0] ?? ''}\n0\t:OK\t:write\t1`, 'line 2: is not an event'],
    [
      '{"type":"Invoke","process":0,"f":"read"}',
      'line 1: type must be invoke, ok, fail or info, not "Invoke"',
    ],
    [
      `${maps[0] ?? ''}\n${maps[0] ?? ''}`,
      'line 2: process 0 invokes again before its call at 1 has returned',
    ],
    [`${maps[0] ?? ''}\n{:type :ok, :f "`, 'line 2: is not EDN: a string has no closing quote'],
    ['{"op":"read"}\n'.repeat(1_000_001), 'has more than 1000000 operations: split it and check each part'],
    [
      `${maps[0] ?? ''}\n{:type ${'['.repeat(1e5)}`,
      'line 2: is not EDN: is nested more than 100 levels deep',
    ],
  ])('unreadable input is explained (%#)', (text, message) => {
    expect(() => judged(text)).toThrow(message);
  });
});

/** The lines that Porcupine's key-value parser accepts. It silently skips any other line. */
const GET =
  /^{:process \d+, :type :(invoke, :f :get, :key ".*", :value nil|ok, :f :get, :key ".*", :value ".*")}$/;
const CHANGE = /^{:process \d+, :type :(invoke|ok), :f :(put|append), :key ".*", :value ".*"}$/;

describe('our own exports', () => {
  const seeds = [...Array(40).keys()];

  test.each(['register', 'kv', 'append'] as const)(
    'keep their verdict through Porcupine’s format: %s',
    (model) => {
      let exported = 0;
      for (const seed of seeds) {
        const lines = randomHistory(model, createChance(seed)).filter(({ op }) => op !== 'cas');
        const { text, left } = toPorcupine(lines);
        expect(left).toEqual([]);
        for (const line of text.trimEnd().split('\n'))
          if (line !== '') expect(line).toMatch(line.includes(':get') ? GET : CHANGE);
        const { verdict } = judged(textOf(lines));
        if (text !== '') exported++;
        if (verdict !== 'vacuous') expect([seed, judged(text).verdict]).toEqual([seed, verdict]);
      }
      expect(exported).toBeGreaterThan(20);
    },
  );

  test('the Porcupine export encodes values as distinct strings, and lists the keys that it omits', () => {
    const line = { client: 'n1', key: 'x', value: null, out: null, status: 'ok' } as const;
    const values = [1, '1', '"1"', '', null, true, 'true', 'null', 'a b'];
    const lines = values.map((value, at): HistoryLine => ({
      ...line,
      op: 'write',
      value,
      call: at,
      ret: at + 0.5,
    }));
    const others: HistoryLine[] = [
      { ...line, op: 'increment', key: 'likes', call: 0, ret: 1 },
      { ...line, op: 'write', key: 'page', judged: false, call: 0, ret: 1 },
    ];
    const { text, left } = toPorcupine([...lines, ...others]);
    const told = [...text.matchAll(/:ok.*:value (.*)}/g)].map(
      ([, value]) => JSON.parse(value ?? '') as string,
    );
    expect(told).toEqual(['1', '"1"', '"\\"1\\""', '""', '', 'true', '"true"', '"null"', 'a b']);
    expect(left).toEqual(['likes', 'page']);
  });

  test('the EDN export writes absent values as :absent, with an initial write, because Knossos reads nil as unknown', () => {
    const line = { client: 'n1', key: 'x', value: null, out: null, status: 'ok' } as const;
    const lines: HistoryLine[] = [
      { ...line, op: 'read', call: 1, ret: 2 },
      { ...line, op: 'cas', value: [null, 'a'], out: true, call: 3, ret: 4 },
      { ...line, op: 'cas', value: [null, 'b'], out: false, call: 5, ret: 6 },
      { ...line, op: 'delete', call: 7, ret: 8 },
      { ...line, op: 'increment', key: 'likes', value: 2, out: 2, call: 9, ret: 10 },
    ];
    const told = toEdn(lines)
      .split('\n')
      .map((map) => /:type :(\w+), .*:f :(\w+), :value (.*), :time/.exec(map)?.slice(1).join(' '));
    expect(told.slice(0, -1)).toEqual([
      ...['invoke write ["x" :absent]', 'ok write ["x" :absent]'],
      ...['invoke read ["x" nil]', 'ok read ["x" :absent]'],
      ...['invoke cas ["x" [:absent "a"]]', 'ok cas ["x" [:absent "a"]]'],
      ...['invoke cas ["x" [:absent "b"]]', 'fail cas ["x" [:absent "b"]]'],
      ...['invoke write ["x" :absent]', 'ok write ["x" :absent]'],
      ...['invoke increment ["likes" 2]', 'ok increment ["likes" 2]'],
    ]);
  });

  test.each(MODELS)('keep their verdicts through EDN: %s', (model) => {
    for (const seed of seeds) {
      const lines = randomHistory(model, createChance(seed));
      const exported = toEdn(lines);
      for (const consistency of CONSISTENCIES) {
        const { verdict } = judged(textOf(lines), consistency);
        expect([seed, consistency, judged(exported, consistency).verdict]).toEqual([
          seed,
          consistency,
          verdict,
        ]);
      }
    }
  });
});
