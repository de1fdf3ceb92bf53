import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkParts } from '#shared/checker/check.ts';
import { MODELS } from '#shared/checker/history.ts';
import { partOf } from '#shared/checker/parts.ts';
import { judged } from '../support/checker/judge-text.ts';
import { randomHistory } from '../support/checker/random-history.ts';
import { createChance } from '../support/runs.ts';
import { sweepUntil } from '../support/sweep.ts';

const fixture = (name: string) => readFileSync(`test/fixtures/histories/${name}`, 'utf8');
/** Lines of history.txt, written with | for a tab. */
const log = (...lines: string[]) => lines.join('\n').replaceAll('|', '\t');
const writeThenRead = (written: string, seen: string) =>
  log(`0|:invoke|:write|${written}`, `0|:ok|:write|${written}`, '1|:invoke|:read|nil', `1|:ok|:read|${seen}`);
/** One call of process 0 and its return, as EDN. */
const exchange = (f: string, asked: string, answered = asked, end = ':type :ok') =>
  `{:process 0, :type :invoke, :f :${f}, :value ${asked}}\n{:process 0, ${end}, :f :${f}, :value ${answered}}\n`;

describe('the sample files', () => {
  test.each([
    ['key-gone.edn', 'violated'],
    ['value-of-two-words.txt', 'violated'],
    ['story-omits-the-write.edn', 'violated'],
    ['error-of-several-lines.txt', 'ok'],
    ['transactions-without-f.edn', 'ok'],
    ['bank-without-transfers.edn', 'ok'],
  ])('%s is %s', (name, verdict) => {
    expect(judged(fixture(name)).verdict).toBe(verdict);
  });

  test.each([
    ['ends-in-a-string.edn', 'line 2: is not EDN: a string has no closing quote'],
    ['ends-in-a-string.json', 'line 2: is not JSON: a string has no closing quote'],
    ['txn-answer-differs.edn', 'line 6: the response has different steps from its call at 5'],
  ])('%s is refused', (name, message) => {
    expect(() => judged(fixture(name))).toThrow(message);
  });
});

describe('values are parsed in full', () => {
  test.each([
    ['dark red', 'dark blue'],
    ['1 apple', '1 pear'],
    ['a,b', 'a,c'],
    ['a;b', 'a;c'],
    ['a(b)', 'a(c)'],
    ['10.0.0.1', '10.0.0.2'],
    ['007', '7'],
    ['1e400', '1e500'],
    ['##Inf', '##-Inf'],
    ['[\\; 1]', '[\\; 2]'],
    ['[\\" 1 2]', '[\\( 1 2]'],
    ['"a\\"b"', '"a\\"c"'],
    [':-)', ':-('],
  ])('%s is not %s, with tabs or with spaces', (written, seen) => {
    for (const separator of ['\t', '   ']) {
      const verdictOf = (value: string) =>
        judged(writeThenRead(written, value).replaceAll('\t', separator)).verdict;
      expect([verdictOf(written), verdictOf(seen)]).toEqual(['ok', 'violated']);
    }
  });

  test('a JSON number out of range keeps its digits', () => {
    const history = `{"op":"write","value":1e400,"call":1,"ret":2}\n{"op":"read","out":1e500,"call":3,"ret":4}`;
    expect(judged(history).verdict).toBe('violated');
  });

  test('the order of a set’s items is irrelevant', () => {
    expect(judged(writeThenRead('#{10 :a 2}', '#{:a 2 10}')).verdict).toBe('ok');
  });

  test.each([
    '##Inf',
    '##NaN',
    '#"\\d+"',
    "#'jepsen.core/run",
    '#object[Foo 0x1f "x"]',
    '"\u001b[0m"',
    '\\space',
  ])('%s may be part of an event', (value) => {
    expect(judged(exchange('read', 'nil', `nil, :debug ${value}`)).verdict).toBe('ok');
  });

  test.each([
    [exchange('write', '1', '1, :value 2'), 'line 2: is not EDN: a map has the duplicate key value'],
    [log('0|:invoke|:write|[1 2', '0|:ok|:write|[1 2'), 'line 1: is not EDN'],
    [
      exchange('write', '[1 dark red]') + exchange('read', '[1 nil]'),
      'line 1: the value must be [key value]',
    ],
    [exchange('read', '[1 nil]', '[1 dark red]'), 'line 2: the value must be [key value]'],
  ])('a value that cannot be parsed in full is rejected (%#)', (text, message) => {
    expect(() => judged(text)).toThrow(message);
  });
});

describe('a return must belong to its call', () => {
  test.each([
    [exchange('txn', '[[:r 1 nil]]', '[[:r 2 nil]]'), 'different steps'],
    [exchange('txn', '[[:r 1 nil] [:w 1 2]]', '[[:w 1 2]]'), 'different steps'],
    [exchange('txn', '[[:r 1 nil] [:w 1 2]]', '[[:w 1 2] [:r 1 2]]'), 'different steps'],
    [exchange('txn', '[[:append 1 2]]', '[[:append 1 3]]'), 'different steps'],
    [exchange('txn', '[[:r 1 nil]]', 'nil'), 'different steps'],
    [exchange('read', '[1 nil]', '[2 nil]'), 'a different key'],
    [exchange('read', 'nil, :key "a"', 'nil, :key "b"'), 'a different key'],
    [exchange('write', '1', '2'), 'a different value'],
    [exchange('cas', '[1 2]', '[1 3]'), 'a different value'],
    [log('0|:invoke|:write|1', '0|:ok|:read|1'), 'a different f'],
  ])('%j has %s', (text, what) => {
    expect(() => judged(text)).toThrow(`line 2: the response has ${what} from its call at 1`);
  });

  test('in our own format too', () => {
    const line = { op: 'txn', value: [['r', 'x', null]], out: [['w', 'x', 1]], call: 1, ret: 2 };
    expect(() => judged(JSON.stringify(line))).toThrow('line 1: the out of a txn must have the same steps');
  });

  test('a return may acknowledge, report a total, or name the value that was chosen', () => {
    expect(judged(exchange('write', '1', 'true') + exchange('read', 'nil', '1')).verdict).toBe('ok');
    expect(judged(exchange('write', 'nil', '5') + exchange('read', 'nil', '5')).verdict).toBe('ok');
    expect(
      judged(exchange('add', '1') + exchange('add', '1', '2') + exchange('read', 'nil', '2')).verdict,
    ).toBe('ok');
  });
});

describe('replies that Maelstrom ignores', () => {
  const written = exchange('write', '[0 4]');
  const failure = (f: string, value: string, error: string) =>
    exchange(f, value, value, `:type :fail, :error ${error}`);

  test.each([':key-does-not-exist', '[:key-does-not-exist "gone"]', '[20 "gone"]', '20', '{:code 20}'])(
    '%s says that the key was absent',
    (error) => {
      for (const absent of [failure('read', '[0 nil]', error), failure('cas', '[0 [1 2]]', error)]) {
        expect(judged(absent + written).verdict).toBe('ok');
        const { verdict, reason, story } = judged(written + absent);
        expect(verdict).toBe('violated');
        expect(reason).toContain('key-does-not-exist says that the key was absent, whereas Maelstrom');
        expect(story).toContain(
          "was told that the key does not exist at 4.00 s, after client 0's write of 4",
        );
      }
    },
  );

  test('in history.txt, where errors have no quotes', () => {
    const verdictOf = (type: string, error: string) =>
      judged(
        log('0|:invoke|:write|1', '0|:ok|:write|1', '1|:invoke|:read|nil', `1|:${type}|:read|nil|${error}`),
      ).verdict;
    expect(verdictOf('fail', '[:key-does-not-exist key does not exist]')).toBe('violated');
    expect(verdictOf('fail', '[20 not found]')).toBe('violated');
    expect(verdictOf('fail', '20 nodes are down')).toBe('vacuous');
    expect(verdictOf('info', ':key-does-not-exist')).toBe('vacuous');
  });

  test('the reason mentions Maelstrom only where the violation depends on such a reply', () => {
    expect(judged(written + failure('cas', '[0 [4 5]]', '22')).reason).toContain('precondition-failed says');
    expect(judged(writeThenRead('1', 'nil')).reason).toContain('a read of nil says');
    expect(judged(writeThenRead('1', '2')).reason).not.toContain('Maelstrom');
  });
});

describe('logs', () => {
  const events = writeThenRead('1', '2').split('\n');

  test.each([
    '2026-09-27 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ',
    'INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print ',
    'INFO [2021-03-01 00:02:11,247] jepsen worker 2 - jepsen.util ',
    'control | \u001b[32mINFO\u001b[0m [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print ',
    '[main] INFO jepsen.print - ',
  ])('events after %j are found, however long the setup took', (prefix) => {
    const setup = `${prefix}Waiting for n1\n {:nodes ["n1"]\n`.repeat(1000);
    const nemesis = `${prefix}:nemesis\t:info\t:start\t[:isolated #<Partition {\n`;
    const text = setup + nemesis + events.map((event) => prefix + event).join('\n');
    expect(judged(text)).toMatchObject({ verdict: 'violated', operations: 2 });
  });

  test('a damaged event is not skipped as part of an error or as other output', () => {
    const inError = log(
      '0|:invoke|:write|1',
      '0|:info|:write|1|It was:',
      ' {:type "done"}',
      '1|:Invoke|:read|nil',
    );
    expect(() => judged(inError)).toThrow('line 4: is not an event');
    const truncated = [events[0], '0\t:o'].map((event) => `INFO jepsen.print ${event}`).join('\n');
    expect(() => judged(truncated)).toThrow('line 2: is not an event');
    expect(() => judged(log('0|:invoke|:write|dark', 'red'))).toThrow('line 2: is not an event');
  });
});

describe('Elle', () => {
  test('without f, in JSON and in a log', () => {
    const history = (seen: string) =>
      `[{"type":"invoke","process":0,"value":[["r",1,null]]},\n{"type":"ok","process":0,"value":[["r",1,${seen}]]}]`;
    expect([judged(history('[]')).verdict, judged(history('[1]')).verdict]).toEqual(['ok', 'violated']);
    expect(judged(log('0|:invoke|nil|[[:r 1 nil]]', '0|:ok|nil|[[:r 1 [1]]]')).verdict).toBe('violated');
    expect(() => judged('{:type :invoke, :process 0, :value 1}')).toThrow('line 1: f is missing');
  });

  test('without calls, only each process’s own order is known', () => {
    const history = (reader: number) =>
      `{:process 0, :type :ok, :value [[:append :x 1]]}\n{:process ${reader}, :type :ok, :value [[:r :x nil]]}`;
    expect([judged(history(1)).verdict, judged(history(0)).verdict]).toEqual(['ok', 'violated']);
  });
});

describe('a key that is only read', () => {
  test.each([
    [exchange('read', 'nil', '{0 25, 1 75}') + exchange('read', 'nil', '{0 30, 1 75}'), 'violated'],
    [exchange('read', 'nil', '#{}'), 'ok'],
    [
      exchange('add', '[1 5]') +
        exchange('read', '[1 nil]', '[1 #{5}]') +
        exchange('read', '[2 nil]', '[2 #{}]'),
      'ok',
    ],
    [
      exchange('add', '[1 5]') + exchange('read', '[1 nil]', '[1 5]') + exchange('read', '[2 nil]', '[2 0]'),
      'ok',
    ],
    [exchange('read', 'nil', '[3]'), 'violated'],
  ])('gets its data type from its results (%#)', (text, verdict) => {
    expect(judged(text).verdict).toBe(verdict);
  });
});

describe('the description', () => {
  test('names the write between two reads of one value', () => {
    expect(judged(fixture('story-omits-the-write.edn')).story).toBe(
      "client 1 read 7 at 8.00 s, after client 2's write of 8 was acknowledged at 6.00 s; " +
        'before that write, client 1 read 7 at 4.00 s.',
    );
  });

  test('names the keys where the witness has several', () => {
    const lines = [
      { client: 1, op: 'write', key: 'x', value: 1, call: 1000, ret: 2000 },
      { client: 2, op: 'write', key: 'y', value: 1, call: 1000, ret: 2000 },
      { client: 1, op: 'read', key: 'y', out: null, call: 3000, ret: 4000 },
      { client: 2, op: 'read', key: 'x', out: null, call: 3000, ret: 4000 },
    ];
    const { story } = judged(JSON.stringify(lines), 'sequential');
    expect(story?.match(/under the key "[xy]"/g)).toHaveLength(4);
  });

  test.each(MODELS)('names every operation of the witness except the source of a value: %s', (model) => {
    let violations = 0;
    for (const seed of sweepUntil(200, () => violations > 10, 0)) {
      const lines = randomHistory(model, createChance(seed)).map((line, at) => ({
        at,
        line: { ...line, client: `<${at}>` },
      }));
      const { witness = [], story = '' } = checkParts([partOf(lines, model)], 'linearizable');
      const seen = witness.flatMap(({ kind, out }) => (kind === 'read' ? [out] : []));
      const omitted = witness.filter(({ at, kind, value }) => {
        const isOrigin = kind === 'open' || seen.includes(kind === 'cas' ? value[1] : value);
        return !isOrigin && !story.includes(`<${at}>`);
      });
      expect(omitted, story).toEqual([]);
      if (witness.length > 0) violations++;
    }
    expect(violations).toBeGreaterThan(10);
  });
});
