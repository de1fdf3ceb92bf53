/** Printing, copying and comparing values in the sandbox, including `assert`. */
(function installValues() {
  function inspect(value) {
    if (value instanceof Error) return value.name + ': ' + value.message;
    if (typeof value !== 'object' || value === null) return String(value);
    try {
      return String(
        JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part] : part)),
      );
    } catch {
      return '[object]';
    }
  }

  function format(...args) {
    if (args.length === 1) return inspect(args[0]);
    if (typeof args[0] !== 'string') return args.map(inspect).join(' ');
    const fill = (code) =>
      code === '%%'
        ? '%'
        : args.length === 0
          ? code
          : (code === '%j' ? JSON.stringify : inspect)(args.shift());
    return [args.shift().replace(/%[sdifjoO%]/g, fill), ...args.map(inspect)].join(' ');
  }

  function clone(value, seen) {
    if (typeof value !== 'object' || value === null) return value;
    if (seen.has(value)) return seen.get(value);
    if (value instanceof Date) return new Date(value.getTime());
    if (ArrayBuffer.isView(value)) return value.slice();
    const copy =
      value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
    seen.set(value, copy);
    if (value instanceof Map) for (const [key, part] of value) copy.set(clone(key, seen), clone(part, seen));
    else if (value instanceof Set) for (const part of value) copy.add(clone(part, seen));
    else for (const key of Object.keys(value)) copy[key] = clone(value[key], seen);
    return copy;
  }

  function isDeepEqual(a, b, isStrict) {
    if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
      return Object.is(a, b) || (!isStrict && a == b);
    if (isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    if (a instanceof Date) return a.getTime() === b.getTime();
    const [left, right] = [a, b].map((each) =>
      each instanceof Map || each instanceof Set ? [...each.entries()] : Object.entries(each),
    );
    const isInRight = ([key, value]) =>
      right.some((other) => isDeepEqual(key, other[0], isStrict) && isDeepEqual(value, other[1], isStrict));
    return left.length === right.length && left.every(isInRight);
  }

  const isDeepStrictEqual = (a, b) => isDeepEqual(a, b, true);

  class AssertionError extends Error {
    name = 'AssertionError';
    code = 'ERR_ASSERTION';
  }
  function fail(message = 'assertion failed') {
    throw message instanceof Error ? message : new AssertionError(message);
  }
  function createAssert(isStrict) {
    const assert = (condition, message) => void (condition || fail(message));
    const comparisons = [
      ['equal', 'notEqual', isStrict ? Object.is : (a, b) => a == b],
      ['deepEqual', 'notDeepEqual', (a, b) => isDeepEqual(a, b, isStrict)],
      ['strictEqual', 'notStrictEqual', Object.is],
      ['deepStrictEqual', 'notDeepStrictEqual', isDeepStrictEqual],
      ['match', 'doesNotMatch', (text, pattern) => pattern.test(text)],
    ];
    for (const [name, opposite, holds] of comparisons) {
      for (const each of [name, opposite]) {
        assert[each] = (a, b, message) =>
          void (
            holds(a, b) === (each === name) ||
            fail(message ?? each + ' failed for ' + format('%j and %j', a, b))
          );
      }
    }
    return Object.assign(assert, {
      ok: assert,
      fail,
      AssertionError,
      ifError: (error) => assert(error === undefined || error === null, error),
      doesNotThrow: (action) => void action(),
      throws(action) {
        try {
          action();
        } catch {
          return;
        }
        fail('missing expected exception');
      },
    });
  }
  const assert = createAssert(false),
    strict = createAssert(true);
  assert.strict = strict.strict = strict;

  // QuickJS has no locales. Version stamps such as "10-n1" are often compared with the numeric option.
  const { localeCompare } = String.prototype;
  const padNumbers = (text) => String(text).replace(/\d+/g, (digits) => digits.padStart(32, '0'));
  const collate = (a, b, options) =>
    Math.sign(options?.numeric ? localeCompare.call(padNumbers(a), padNumbers(b)) : localeCompare.call(a, b));
  String.prototype.localeCompare = function (other, _, options) {
    return collate(this, other, options);
  };
  globalThis.Intl = {
    Collator: function (_, options) {
      return { compare: (a, b) => collate(a, b, options) };
    },
  };
  globalThis.structuredClone = (value) => clone(value, new Map());

  return { assert, format, inspect, isDeepStrictEqual };
});
