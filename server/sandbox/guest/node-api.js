/**
 * The part of Node.js that programs see in the sandbox: `console`, `process` and `require`. It has what programs for
 * Maelstrom commonly use, and no access to anything real.
 */
(function installNodeApi(api) {
  const { EventEmitter, Stream, assert, format, inspect, stdin, stdout, stderr, textOf } = api;
  const { FILE_NAME, ONE_FILE } = api.constants;
  const FILE = '/' + FILE_NAME;
  const ignore = () => {};

  const hrtime = ([seconds, nanoseconds] = [0, 0]) => {
    const elapsed = performance.now() * 1e6 - seconds * 1e9 - nanoseconds;
    return [Math.floor(elapsed / 1e9), elapsed % 1e9];
  };
  const process = Object.assign(new EventEmitter(), {
    stdin,
    stdout,
    stderr,
    argv: ['node', FILE],
    execArgv: [],
    env: {},
    pid: 1,
    platform: 'linux',
    version: 'v20.0.0',
    versions: { node: '20.0.0' },
    mainModule: { exports: {}, id: '.', filename: FILE },
    cwd: () => '/',
    exit: api.exit,
    openStdin: () => stdin,
    emitWarning: (warning) => console.error(warning),
    memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0 }),
    nextTick: (callback, ...args) => queueMicrotask(() => callback(...args)),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(performance.now()) * 1000000n }),
    uptime: () => performance.now() / 1000,
  });

  function Console(output, errors) {
    // Notes are formatted only while they are still recorded.
    const printTo =
      (stream) =>
      (...args) =>
        void (stream === stderr ? api.note(() => format(...args)) : stream.write(format(...args) + '\n'));
    const log = printTo(output.stdout ?? output);
    const error = printTo(errors ?? output.stderr ?? output.stdout ?? output);
    Object.assign(this, {
      log,
      info: log,
      debug: log,
      dir: log,
      table: log,
      group: log,
      count: log,
      timeLog: log,
      timeEnd: log,
      error,
      warn: error,
      trace: error,
      assert: (holds, ...args) => void (holds || error(...args)),
      time: ignore,
      groupEnd: ignore,
      countReset: ignore,
      clear: ignore,
    });
  }
  const console = Object.assign(new Console(stdout, stderr), { Console });

  const randomInt = (min, max) =>
    max === undefined ? randomInt(0, min) : min + Math.floor(Math.random() * (max - min));
  const randomHex = (length) => Array.from({ length }, () => randomInt(16).toString(16)).join('');
  const webcrypto = {
    randomUUID: () => [8, 4, 4, 4, 12].map(randomHex).join('-'),
    getRandomValues: (array) => (
      new Uint8Array(array.buffer, array.byteOffset).set(api.randomBytes(array.byteLength)),
      array
    ),
  };
  const hash = (algorithm, data, encoding = 'hex') => api.createHash(algorithm).update(data).digest(encoding);
  const crypto = {
    ...webcrypto,
    webcrypto,
    hash,
    createHash: api.createHash,
    randomBytes: api.randomBytes,
    randomInt,
  };

  const sleep = (delay, value, options) =>
    api.abortable(options, (resolve) => setTimeout(resolve, delay, value));
  async function* repeat(...args) {
    for (;;) yield await sleep(...args);
  }
  const promisify = (action) =>
    action === setTimeout
      ? sleep
      : (...args) =>
          new Promise((resolve, reject) =>
            action(...args, (error, value) => (error ? reject(error) : resolve(value))),
          );

  const timerPromises = {
    setTimeout: sleep,
    setInterval: repeat,
    setImmediate: (value) => sleep(1, value),
    scheduler: { wait: sleep, yield: sleep },
  };

  const modules = {
    assert,
    'assert/strict': assert.strict,
    buffer: { Buffer, atob, btoa },
    console,
    crypto,
    events: EventEmitter,
    fs: api.fs,
    'fs/promises': api.fs.promises,
    module: { createRequire: () => require },
    os: { EOL: '\n', hostname: () => 'localhost', platform: () => process.platform, tmpdir: () => '/tmp' },
    path: api.path,
    'path/posix': api.path,
    perf_hooks: { performance },
    process,
    readline: api.readline,
    'readline/promises': api.readline.promises,
    stream: Stream,
    'stream/promises': Stream.promises,
    string_decoder: {
      StringDecoder: class {
        write = textOf;
        end = (data = '') => textOf(data);
      },
    },
    timers: {
      setTimeout,
      setInterval,
      setImmediate,
      clearTimeout,
      clearInterval,
      clearImmediate,
      promises: timerPromises,
    },
    'timers/promises': timerPromises,
    tty: { isatty: () => false },
    url: api.url,
    util: {
      format,
      inspect,
      promisify,
      TextDecoder,
      TextEncoder,
      isDeepStrictEqual: api.isDeepStrictEqual,
      debuglog: () => ignore,
      styleText: (_, text) => text,
      inherits: (child, parent) => void Object.setPrototypeOf(child.prototype, parent.prototype),
      // A program gets no arguments.
      parseArgs: ({ options = {} } = {}) => ({
        values: Object.fromEntries(Object.entries(options).map(([name, option]) => [name, option.default])),
        positionals: [],
      }),
      types: {
        isMap: (value) => value instanceof Map,
        isSet: (value) => value instanceof Set,
        isPromise: (value) => value instanceof Promise,
      },
    },
    worker_threads: { isMainThread: true },
  };

  function findModule(name) {
    const id = String(name).replace(/^node:/, '');
    return Object.hasOwn(modules, id) ? modules[id] : undefined;
  }

  function require(name) {
    const module = findModule(name);
    if (module === undefined) throw new Error('cannot load ' + name + ': ' + ONE_FILE);
    return module;
  }

  // Editors insert imports unasked, so importing what the sandbox lacks fails only when it is used.
  function unavailable(name) {
    const fail = () => {
      throw new Error('cannot load ' + name + ': ' + ONE_FILE);
    };
    return new Proxy(function () {}, {
      apply: fail,
      construct: fail,
      get: (_, key) => (typeof key === 'string' ? unavailable(name + '.' + key) : fail()),
    });
  }
  const importModule = (name) => findModule(name) ?? unavailable(name);
  const importMember = (name, member) => importModule(name)[member] ?? unavailable(name + '.' + member);

  Error.captureStackTrace = (target) => void (target.stack ??= new Error().stack);
  require.main = process.mainModule;
  Object.assign(globalThis, {
    console,
    global: globalThis,
    __filename: FILE,
    __dirname: '/',
    module: require.main,
    exports: require.main.exports,
    crypto,
    process,
    require,
  });

  const importMeta = { url: 'file://' + FILE, filename: FILE, dirname: '/', main: true };
  const exportNames = () => Object.entries(modules).map(([name, module]) => [name, Object.keys(module)]);
  return { process, exportNames, importMember, importMeta, importModule };
});
