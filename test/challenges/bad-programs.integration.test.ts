import crypto from 'node:crypto';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { createSandbox } from '#server/sandbox/quickjs-sandbox.ts';
import { LIBRARY } from '#shared/challenges/library.ts';
import { FULL_EFFORT, testProgram } from '#shared/challenges/search.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { sweepSize } from '../support/sweep.ts';
import { solution, testHere } from './solutions.ts';

const STORE = solution('single-map').source;
const ENDLESS = /endless loop/;
const MEMORY = /ran out of memory/;
/** Shrinking a failed run repeats an endless loop until this much work is spent. */
const WORK = sweepSize(FULL_EFFORT.work, 5000);

/** A program whose second line runs at the start. */
const atStart = (code: string): string => `// First line\n${code}\n${STORE}`;
/** A program whose second line runs in a handler. */
const inHandler = (code: string): string => `node.on('init', async () => {\n${code}\n});\n${STORE}`;

describe('a bad program crashes, with its line where there is one', () => {
  test.each([
    ['a syntax error', atStart('const x = ;'), /syntax error: Unexpected token/, 2],
    ['a syntax error in a module', "import 'readline';\nlet let;", /syntax error/, 2],
    ['Python', 'import json\ndef main():', /syntax error/, 2],
    ['an exception at the start', atStart('missing();'), /ReferenceError.*missing/, 2],
    ['an exception in a module', "import 'readline';\nmissing();", /ReferenceError/, 2],
    ['an exception after top-level await', 'await 1;\nmissing();', /ReferenceError/, 2],
    ['an exception in a handler', inHandler('null.x;'), /TypeError/, 2],
    [
      'an exception in a timer',
      atStart("setTimeout(() => { throw new Error('boom'); }, 5);"),
      /Error: boom/,
      2,
    ],
    [
      'a forgotten async function',
      atStart('[1].forEach(async () => missing(await 1));'),
      /ReferenceError/,
      2,
    ],
    ['a forgotten promise', atStart('Promise.resolve().then(() => null.x);'), /TypeError/, 2],
    ['a thrown string', inHandler("throw 'oops';"), /threw oops/, null],
    [
      'a thrown object that cannot be printed',
      atStart('throw new Proxy({}, { getPrototypeOf() { throw 1; } });'),
      /could not be read/,
      null,
    ],
    ['an unknown module', atStart("require('child_process');"), /cannot load child_process/, 2],
    ['an unknown import', "import net from 'node:net';\nnet.createServer();", /cannot load node:net/, 2],
    ['a handler that is no function', atStart("node.on('read', {});"), /needs a type and a function/, 2],
    ['a blocking read', atStart("require('fs').readFileSync(0);"), /use readline/, 2],
    ['an exit', atStart('process.exit(0);'), /process\.exit/, 2],
    ['an endless loop', atStart('while (true) {}'), ENDLESS, 2],
    ['an endless loop that catches', inHandler('for (;;) try { for (;;); } catch {}'), ENDLESS, 2],
    [
      'an endless promise chain',
      atStart('(function spin() { Promise.resolve().then(spin, spin); })();'),
      ENDLESS,
      undefined,
    ],
    ['an endless regular expression', atStart("/(a+)+$/.test('a'.repeat(50) + '!');"), ENDLESS, 2],
    ['endless notes', atStart("for (;;) console.error('again');"), ENDLESS, 2],
    [
      'endless recursion',
      atStart('(function down() { down(); })();'),
      /stack overflow|too deeply/,
      undefined,
    ],
    ['deeply nested data', atStart("JSON.parse('['.repeat(1e6));"), /stack overflow|too deeply/, undefined],
    [
      'a memory hog',
      inHandler('const all = []; for (;;) all.push(new Array(1e5).fill(0));'),
      MEMORY,
      undefined,
    ],
    ['a memory hog that catches', atStart('try { new ArrayBuffer(1e8); } catch {}'), MEMORY, undefined],
    [
      'a slow leak',
      atStart('const all = []; setInterval(() => all.push(new ArrayBuffer(1e6)), 1);'),
      MEMORY,
      undefined,
    ],
    [
      'debugging on standard output',
      inHandler("console.log('hello', 1);"),
      /printed “hello 1”.*console\.error/,
      2,
    ],
    ['an unknown destination', inHandler("node.send('lin-kv', {});"), /no node or client named lin-kv/, 2],
    [
      "another node's name",
      atStart('console.log(\'{"src":"n2","dest":"n1","body":{}}\');'),
      /src must be n1/,
      2,
    ],
    [
      'a long line',
      inHandler("node.send('n1', { text: 'x'.repeat(9000) });"),
      /more than 8192 characters/,
      2,
    ],
    [
      'a line without an end',
      atStart("for (;;) process.stdout.write('xxxxxxxxxx');"),
      /more than 8192 characters/,
      2,
    ],
    [
      'a flood that catches',
      inHandler("for (;;) try { node.send('n1', {}); } catch {}"),
      /more than 200 messages/,
      2,
    ],
    [
      'a message storm',
      inHandler(
        "const twice = () => [1, 2].forEach(() => node.send('n1', { type: 'echo' })); node.on('echo', twice); twice();",
      ),
      /flooded the cluster/,
      null,
    ],
    ['a huge file', atStart(' '.repeat(100_000)), /longer than 100000 characters/, null],
  ])('%s', async (_, source, summary, line) => {
    const report = await testHere({ challenge: 'single', source }, FULL_EFFORT.runs, WORK);
    expect(report).toMatchObject({ verdict: 'crashed', summary: expect.stringMatching(summary) });
    if (line !== undefined) expect(report.line).toBe(line);
    expect(verifyRecording(report.examples[0]!.recording)).toBeNull();
  });
});

test.each([
  [
    'catches what an async function throws',
    '(async () => { try { await (async () => null.x)(); } catch ({ message }) {} })();',
  ],
  [
    'awaits in a finally block',
    '(async () => { try { await Promise.reject(1); } finally { await new Promise((go) => setTimeout(go, 9)); } })().catch(() => {});',
  ],
  [
    'settles rejected promises',
    'Promise.allSettled([(async () => ({}).x.y)(), Promise.reject(new Error())]);',
  ],
  ['handles rejections globally', "process.on('unhandledRejection', () => {}); (async () => null.x)();"],
  [
    'has loops without braces',
    'let i = 0; if (i) while (i) i--; else do i++; while (i < 3); out: for (;;) for (;;) break out',
  ],
  ['has nested async arrows', 'const curried = async (a) => async (b) => ({ a, b }) // no semicolon'],
  [
    'declares the names of globals',
    "const process = require('process'), crypto = require('crypto'), performance = 1;",
  ],
  [
    'reads the clock',
    "require('assert')(new Date().getTime() === Date.now() && Date.now() > 1e12 && new Date(5).getTime() === 5);",
  ],
  ['imports without the node: prefix', "import rl, { createInterface } from 'readline';"],
  ['shows a circular table', 'const table = {}; table.x = table; node.show(table);'],
  ['contains the library, as for Maelstrom', LIBRARY],
])('a program that %s passes', async (_, code) => {
  expect(await testHere({ challenge: 'single', source: atStart(code) }, 2)).toMatchObject({
    verdict: 'passes',
  });
});

test('bytes and hashes agree with Node.js', async () => {
  const code = `JSON.stringify(['', 'a', 'größe', '😀!?'].map((text) => [
    ...['hex', 'base64', 'utf8'].map((name) => Buffer.from(text).toString(name)),
    Buffer.from(Buffer.from(text).toString('base64'), 'base64').toString(),
    ...['md5', 'sha1', 'sha256'].map((name) => crypto.createHash(name).update(text).update(Buffer.from(text)).digest('hex')),
  ]))`;
  const expected: string = runInNewContext(code, { Buffer, crypto });
  const source = atStart(`require('assert').strictEqual(${code}, ${JSON.stringify(expected)});`);
  expect(await testHere({ challenge: 'single', source }, 1)).toMatchObject({ verdict: 'passes' });
});

test('a run inherits neither state nor memory from the previous one', async () => {
  const source = atStart('if (Object.kept) throw 1; Object.kept = new ArrayBuffer(15e6);');
  expect(await testHere({ challenge: 'single', source }, 4)).toMatchObject({ verdict: 'passes', runs: 4 });
});

test('a costly program gets fewer runs, and one that is far too costly is undecided', async () => {
  const sandbox = await createSandbox(STORE);
  const withWork = (work: number) =>
    testProgram(sandbox, { challenge: 'single' }, () => undefined, { runs: 300, work, runsMin: 10 });
  expect(withWork(200)).toMatchObject({ verdict: 'passes', runs: 10 });
  expect(withWork(10)).toMatchObject({ verdict: 'undecided' });
});
