/**
 * The event loop inside the sandbox: virtual time, timers, seeded randomness and error reporting. Each installer builds
 * on what the earlier ones returned. Returns the functions that the host calls. The host enforces all limits itself,
 * because a program can change anything here.
 */
(function createRuntime(host, constants, ...installers) {
  const EPOCH = Date.UTC(2025, 0, 1);
  const DELAY_MAX = 2 ** 31 - 1;
  const timers = new Map();
  let now = 0,
    clockOffset = 0,
    randomState = 0,
    lastTimerId = 0,
    acceptsNotes = true,
    diagnostics = null;

  Math.random = () => {
    let x = (randomState = (randomState + 0x9e3779b9) | 0);
    x = Math.imul(x ^ (x >>> 16), 0x21f0aaad);
    x = Math.imul(x ^ (x >>> 15), 0x735a2d97);
    return ((x ^ (x >>> 15)) >>> 0) / 2 ** 32;
  };

  const RealDate = Date;
  RealDate.now = () => EPOCH + clockOffset + now;
  globalThis.Date = RealDate.prototype.constructor = new Proxy(RealDate, {
    apply: () => new RealDate(RealDate.now()).toString(),
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length > 0 ? args : [RealDate.now()], newTarget),
  });
  globalThis.performance = { now: () => now, timeOrigin: EPOCH };

  class Timeout {
    constructor(callback, delay, args, repeats) {
      if (typeof callback !== 'function')
        throw new TypeError('a timer needs a function as its first argument');
      this.id = ++lastTimerId;
      this.callback = callback;
      this.delay = delay >= 1 && delay <= DELAY_MAX ? Math.trunc(delay) : 1;
      this.args = args;
      this.repeats = repeats;
      this.refresh();
    }
    refresh() {
      this.due = now + this.delay;
      timers.set(this.id, this);
      return this;
    }
    ref() {
      return this;
    }
    unref() {
      return this;
    }
    hasRef() {
      return true;
    }
    close() {
      return (timers.delete(this.id), this);
    }
    [Symbol.toPrimitive]() {
      return this.id;
    }
  }
  globalThis.setTimeout = (callback, delay, ...args) => new Timeout(callback, delay, args, false);
  globalThis.setInterval = (callback, delay, ...args) => new Timeout(callback, delay, args, true);
  globalThis.setImmediate = (callback, ...args) => new Timeout(callback, 1, args, false);
  globalThis.clearTimeout =
    globalThis.clearInterval =
    globalThis.clearImmediate =
      (timer) => void timers.delete(Number(timer));
  globalThis.queueMicrotask = (callback) => void Promise.resolve().then(() => callback());

  function earliestTimer() {
    let earliest;
    for (const timer of timers.values())
      if (earliest === undefined || timer.due < earliest.due) earliest = timer;
    return earliest;
  }

  // QuickJS does not report unhandled rejections. An error counts as unhandled from when it leaves an async function or
  // a promise callback until a catch clause or a rejection handler receives it.
  const unhandled = new Set();
  const escaped = (error) => (unhandled.add(error), error);
  const caught = (error) => (unhandled.delete(error), diagnostics?.caught(error));
  const tracked = (callback, isRejection) =>
    typeof callback !== 'function'
      ? callback
      : (value) => {
          if (isRejection) caught(value);
          try {
            return callback(value);
          } catch (error) {
            throw escaped(error);
          }
        };
  const { then } = Promise.prototype,
    { reject } = Promise;
  Promise.prototype.then = function (onValue, onError) {
    return then.call(this, tracked(onValue, false), tracked(onError, true));
  };
  Promise.reject = function (error) {
    return reject.call(this, escaped(error));
  };

  const api = {
    constants,
    hash: host.hash,
    write(text) {
      diagnostics?.printed(text);
      if (!host.write(text)) stop();
    },
    note(makeText) {
      if (acceptsNotes) acceptsNotes = host.note(makeText().slice(0, 1000));
    },
    exit() {
      stop('called process.exit, but a node must keep running');
    },
  };
  for (const install of installers) Object.assign(api, install(api));

  function stop(reason = '') {
    const error = new Error('the program was stopped');
    host.crash(reason, error.stack);
    throw error;
  }

  function report(error) {
    diagnostics?.reported(error);
    const isError = error instanceof Error;
    const text = isError ? error.name + ': ' + error.message : api.inspect(error);
    const stack = isError ? String(error.stack).slice(0, 5000) : '';
    const isInLoop =
      text === 'InternalError: interrupted' &&
      hooks.loopLine > 0 &&
      !stack.split('\n')[0].includes('(native)');
    host.crash('threw ' + text.slice(0, 200), isInLoop ? constants.FILE_NAME + ':' + hooks.loopLine : stack);
  }

  function raise(error, event = 'uncaughtException') {
    if (api.process.emit(event, error)) return diagnostics?.caught(error);
    if (event === 'uncaughtException') report(error);
    else raise(error);
  }

  const plain = (_, value) =>
    value instanceof Map
      ? Object.fromEntries(value)
      : value instanceof Set
        ? [...value]
        : typeof value === 'bigint'
          ? String(value)
          : value;
  const hooks = {
    loopLine: 0,
    escaped,
    caught,
    caughtUnknown: () => unhandled.clear(),
    require: api.importModule,
    importMember: api.importMember,
    initImportMeta: (meta) => Object.assign(meta, api.importMeta),
    // QuickJS reports a failed destructuring at the previous statement.
    destructure(value, code, isArrayPattern) {
      if (value === undefined || value === null)
        throw new TypeError('cannot destructure ' + code + ', which is ' + value);
      if (isArrayPattern && !value[Symbol.iterator]) throw new TypeError(code + ' is not iterable');
      return value;
    },
    // The picture must not affect the verdict.
    show(table) {
      try {
        host.show(JSON.stringify(table, plain) ?? '');
      } catch (error) {
        host.note('node.show: ' + error);
      }
    },
  };
  Object.defineProperty(globalThis, constants.HOOKS, { value: hooks });

  return {
    report,
    exportNames: () => JSON.stringify(api.exportNames()),
    diagnose(install, ...helpers) {
      diagnostics = install(api, ...helpers);
      hooks.probes = diagnostics.probes;
    },
    findings: () => diagnostics.findings(),
    start(seed, offset) {
      randomState = seed;
      clockOffset = offset;
    },
    // Top-level code often computes a quorum or starts a timer for each peer.
    introduce(initLine) {
      const { node_id: id, node_ids: all } = JSON.parse(initLine).body;
      Object.assign(node, { id, all, peers: all.filter((other) => other !== id) });
    },
    // A module with top-level await fails through its promise.
    watch(result) {
      if (result instanceof Promise)
        result.catch((error) => {
          throw error;
        });
    },
    // Delivers a line, or fires one timer.
    take(time, line) {
      now = time;
      acceptsNotes = true;
      hooks.loopLine = 0;
      try {
        if (line !== null) {
          diagnostics?.received(line);
          return void api.stdin.push(line + '\n');
        }
        const timer = earliestTimer();
        if (timer === undefined || timer.due > now) return;
        timers.delete(timer.id);
        if (timer.repeats) timer.refresh();
        timer.callback(...timer.args);
      } catch (error) {
        raise(error);
      }
    },
    // Called when no promise callback is left. Returns when the next timer is due.
    settle() {
      if (unhandled.size > 0) {
        const errors = [...unhandled];
        unhandled.clear();
        for (const error of errors) raise(error, 'unhandledRejection');
      }
      return earliestTimer()?.due ?? -1;
    },
  };
});
