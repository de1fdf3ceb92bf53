import { execFileSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { testHere } from './solutions.ts';

const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'programs-')));
afterAll(() => rmSync(folder, { recursive: true }));

const STORE = `const kept = new Map();
function answer(line) {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'write') kept.set(body.key, body.value);
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, value: kept.get(body.key) ?? null };
  return JSON.stringify({ src: dest, dest: src, body: reply });
}
function main(print = console.log, input = process.stdin) {
  readline.createInterface({ input }).on('line', (line) => print(answer(line)));
}`;
const esm = (code: string): string => `import readline from 'node:readline';\n${STORE}\n${code}`;
const cjs = (code: string): string => `const readline = require('readline');\n${STORE}\n${code}`;
/** Listens only if every condition holds. */
const mainIf = (...conditions: string[]): string =>
  `${conditions.map((condition) => `if (!(${condition})) throw new Error(${JSON.stringify(condition)});`).join('\n')}\nmain();`;

const MODULES = builtinModules.filter((name) => !name.startsWith('_'));

const PROGRAMS: Record<string, string> = {
  'imports from node:console': esm("import { log, error } from 'node:console'; error('up'); main(log);"),
  'has its own Console': cjs(`const { Console } = require('console');
    new Console(process.stderr).table([1]); console.time('run');
    main(new console.Console({ stdout: process.stdout, stderr: process.stderr }).log);`),
  'redirects console.log': cjs(
    "const print = console.log; console.log = console.error; console.log('up'); main(print);",
  ),
  'imports every built-in module without using it': esm(
    `${MODULES.map((name, i) => `import m${i} from '${name}';`).join('')} main();`,
  ),
  'requires every built-in module without using it': cjs(
    `${MODULES.map((name, i) => `const { a: m${i} } = require('${name}');`).join('')} main();`,
  ),
  'has imports that an editor inserted': esm(`import { type } from 'os'; import { request } from 'http';
    import { json } from 'stream/consumers'; import { default as events } from 'events'; main();`),
  'uses strict assertions': esm(`import { strict as assert, AssertionError, deepEqual } from 'node:assert';
    assert.notEqual(1, '1'); deepEqual([1], ['1']); assert.notDeepEqual([1], ['1']); assert.match('n1', /n/);
    assert.ifError(null); assert.throws(() => assert.fail(), AssertionError); main();`),
  'checks that it is the main ES module': esm(`import { fileURLToPath, pathToFileURL } from 'node:url';
    import { realpathSync } from 'node:fs'; import path from 'node:path'; import { argv } from 'node:process';
    ${mainIf(
      'import.meta.url === `file://${process.argv[1]}`',
      'import.meta.url === pathToFileURL(realpathSync(argv[1])).href',
      "import.meta.url === new URL(argv[1], 'file:').href",
      'fileURLToPath(import.meta.url) === path.resolve(process.cwd(), argv[1])',
      'new URL(import.meta.url).pathname === import.meta.filename',
      'path.dirname(argv[1]) === import.meta.dirname',
    )}`),
  'checks that it is the main script': cjs(
    mainIf(
      'require.main === module',
      '!module.parent',
      'process.argv[1] === __filename',
      'parseInt(process.versions.node) >= 18',
      "require('worker_threads').isMainThread",
    ),
  ),
  'listens late': esm(`import { scheduler } from 'node:timers/promises'; await scheduler.wait(20);
    let isFirst = true;
    main((reply) => { if (isFirst && !reply.includes('init_ok')) throw 'missed init'; isFirst = false; console.log(reply); });`),
  'imports dynamically': cjs("import('node:console').then(({ log }) => main(log));"),
  'pipes through a Transform': cjs(String.raw`const { Transform } = require('stream');
    class Server extends Transform { _transform(chunk, _, done) { done(null, answer(chunk) + '\n'); } }
    process.stdin.pipe(new Server()).pipe(process.stdout);`),
  'uses a pipeline with a generator': esm(String.raw`import { pipeline } from 'node:stream/promises';
    await pipeline(readline.createInterface(process.stdin), async function* (lines) { for await (const line of lines) yield answer(line) + '\n'; }, process.stdout);`),
  'decodes chunks': cjs(`const decoder = new (require('string_decoder').StringDecoder)('utf8');
    process.openStdin().addListener('data', (chunk) => console.log(answer(decoder.write(chunk))));`),
  'asks for each line': cjs(`const lines = readline.createInterface({ input: process.stdin });
    (function next() { lines.question('', (line) => { console.log(answer(line)); next(); }); })();`),
  'closes its first reader': cjs(`const first = readline.createInterface({ input: process.stdin });
    first.on('line', (line) => { if (!line.includes('init')) throw 'closed'; console.log(answer(line)); first.close(); main(); });`),
  'uses file streams and a log file': cjs(String.raw`const fs = require('fs');
    if (!fs.existsSync('logs')) fs.mkdirSync('logs');
    fs.createWriteStream('logs/a').write('up'); fs.promises.appendFile('logs/b', 'up');
    main((reply) => fs.write(1, reply + '\n', () => {}), fs.createReadStream(null, { fd: 0 }));`),
  'inherits from EventEmitter without a class': cjs(`const Emitter = require('events');
    function Server() { Emitter.call(this); } require('util').inherits(Server, Emitter);
    const server = new Server().prependListener('reply', console.log); main((reply) => server.emit('reply', reply));`),
  'uses EventTarget':
    cjs(`const bus = new EventTarget(); bus.addEventListener('reply', ({ detail }) => console.log(detail));
    main((detail) => bus.dispatchEvent(new CustomEvent('reply', { detail })));`),
  'times out with a signal': cjs(`const timer = setTimeout(() => {}, 1e6);
    require('events').once(process, 'never', { signal: AbortSignal.any([AbortSignal.timeout(5)]) }).catch(() => { timer.close(); main(); });`),
  'has its own error class and options':
    cjs(`class RpcError extends Error { constructor() { super(); Error.captureStackTrace(this, RpcError); } }
    const util = require('util'); util.debuglog('node')('%o', new RpcError());
    ${mainIf("util.parseArgs({ options: { ms: { type: 'string', default: '5' } } }).values.ms === '5'")}`),
  'compares and encodes version stamps': cjs(
    mainIf(
      "'n3'.localeCompare('n1') === 1",
      "'10-n1'.localeCompare('9-n2', 'en', { numeric: true }) > 0",
      "new Intl.Collator('en', { numeric: true }).compare('n9', 'n10') < 0",
      "btoa('é?') === '6T8=' && atob('6T8=') === 'é?'",
      "Buffer.from('???>').toString('base64url') === 'Pz8_Pg'",
      "Buffer.from(JSON.parse(JSON.stringify(Buffer.from('ab')))).equals(Buffer.from('ab'))",
      "require('crypto').createHash('md5').update('').digest().readUInt32BE(0) === 0xd41d8cd9",
      'crypto.getRandomValues(new Uint32Array(2)).some(Boolean)',
    ),
  ),
  'recurses 500 deep': cjs(
    `const depth = (n) => (n === 0 ? 0 : 1 + depth(n - 1)); ${mainIf('depth(500) === 500')}`,
  ),
};

test.each(Object.entries(PROGRAMS))('a program that %s runs in Node.js, and passes', async (_, source) => {
  const file = path.join(folder, source.startsWith('import') ? 'node.mjs' : 'node.cjs');
  writeFileSync(file, source);
  const input = '{"src":"c0","dest":"n1","body":{"type":"init","msg_id":1}}\n';
  expect(
    execFileSync(process.execPath, [file], { input, cwd: folder, encoding: 'utf8', stdio: 'pipe' }),
  ).toContain('init_ok');
  expect((await testHere({ challenge: 'single', source }, 2)).summary).toMatch(/^No failure/);
});

test('local time is UTC, whatever the time zone of the host', async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  onTestFinished(() => void vi.unstubAllEnvs());
  const source = cjs(
    mainIf(
      'new Date(0).getHours() === 0',
      'new Date(1970, 0, 1).getTime() === 0',
      "Date.parse('1970-01-01T00:00') === 0",
      "String(new Date(0)).includes('00:00:00 GMT+0000')",
    ),
  );
  expect((await testHere({ challenge: 'single', source }, 1)).summary).toMatch(/^No failure/);
  expect(new Date(0).getTimezoneOffset()).toBe(-540);
});
