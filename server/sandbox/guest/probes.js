/**
 * Checks for common misuses of values. `insertProbes` wraps expressions in calls to them, and each gets the value and
 * the quoted code of its expression.
 */
(function createProbes({ warn, typeName, isCollection, caught, lossIn }) {
  const indexed = new Map();

  function awaitable(value, code) {
    if (value instanceof Promise) warn('code', 'used ' + code + ', which is a Promise, without await');
  }

  function member(object, code, key, isAssigned) {
    if (object === undefined || object === null || typeof key === 'symbol' || key in Object(object)) return;
    awaitable(object, code);
    const access = 'used the property “' + key + '” of ' + code;
    if (isCollection(object)) {
      const advice = key === 'length' ? 'size' : object instanceof Map ? 'get, set and has' : 'add and has';
      warn('code', access + ', which is ' + typeName(object) + '; use ' + advice);
    } else if (object === node) {
      warn('hint', access + ', which has only ' + Object.keys(node).join(', '));
    } else if (Array.isArray(object)) {
      if (/^(size|count|len\w*)$/.test(key)) warn('code', access + ', which is an array; use length');
      if (
        !isAssigned &&
        Number(key) === object.length &&
        node.id === 'n' + key &&
        node.id === node.all.at(-1) &&
        object.every(Number.isFinite)
      ) {
        warn(
          'code',
          'used index ' + key + ' of ' + code + ', which is past its end; nodes are numbered from n1, not n0',
        );
      }
    } else if (key === 'length' || key === 'size') {
      warn('code', access + ', which is ' + typeName(object) + ' and has no ' + key);
    }
  }

  function enumerated(value, code) {
    awaitable(value, code);
    if (isCollection(value) && Object.keys(value).length === 0) {
      warn(
        'code',
        'treated ' +
          code +
          ' as a plain object, but the entries of ' +
          typeName(value) +
          ' are not properties',
      );
    }
  }

  const checks = {
    member,
    enumerated,
    awaitable,
    caught,
    indexed: (object, _, position) => indexed.set(position, object),
    index(key, keyCode, position, code, isAssigned) {
      member(indexed.get(position), code, key, isAssigned);
      if (isAssigned && ['undefined', 'an object'].includes(typeName(key)))
        warn('hint', 'used ' + keyCode + ', which is ' + typeName(key) + ', as a property name');
    },
    forIn(value, code, isUsedAsIndex) {
      enumerated(value, code);
      if (Array.isArray(value) && !isUsedAsIndex)
        warn('code', 'looped over ' + code + ' with for…in, which gives the indices of an array; use for…of');
    },
    searched(value, code) {
      enumerated(value, code);
      if (Array.isArray(value))
        warn('code', 'searched ' + code + ' with “in”, which looks at the indices of an array; use includes');
    },
    ordered(value, code, isNegated) {
      awaitable(value, code);
      const comparison = 'compared ' + code + ', which is ' + typeName(value);
      if (value === undefined || Number.isNaN(value)) {
        if (!isNegated) warn('hint', comparison + ' and so neither less nor greater than anything');
      } else if (value instanceof Object && value.valueOf() === value) {
        warn(Array.isArray(value) ? 'hint' : 'code', comparison + ' and so is compared as text');
      }
    },
    equated(value, code) {
      const loss = lossIn(value);
      if (loss !== undefined) warn('hint', 'compared ' + code + ', the JSON of ' + loss.text);
    },
    computed(value, code) {
      if (Number.isNaN(value))
        warn('code', 'computed NaN in ' + code + ', so one of its values is undefined or not a number');
    },
    uncalled(value, code) {
      if (typeof value === 'function')
        warn('code', 'named the function ' + code + ' without calling it; add ()');
    },
    unusedComparison: (_, code) => warn('hint', 'discarded the comparison ' + code + '; assign with ='),
    labelled: (_, code) =>
      warn(
        'code',
        'discarded ' +
          code +
          ', because its braces are a block; an arrow function returns an object with => ({ … })',
      ),
    assigned: (_, code) => warn('hint', 'used the assignment ' + code + ' as a condition; compare with ==='),
    discarded(value, code) {
      if (Array.isArray(value) || value instanceof Set)
        warn('code', 'discarded the result of ' + code + ', which makes a copy and changes nothing');
    },
    awaited(value, code, isForEach) {
      if (isForEach || (Array.isArray(value) && value[0] instanceof Promise))
        warn('code', 'awaited ' + code + ', which does not wait; use Promise.all on an array of promises');
    },
    sorted(value, code) {
      if (
        Array.isArray(value) &&
        value.some((item, index) => typeof item === 'number' && item < value[index - 1])
      ) {
        warn('hint', 'sorted numbers as text in ' + code + '; use sort((a, b) => a - b)');
      }
    },
    addedMany(value, code) {
      if (value instanceof Set) warn('code', 'called ' + code + ', but a Set adds only the first argument');
    },
  };

  return {
    ...Object.fromEntries(
      Object.entries(checks).map(([name, check]) => [name, (...args) => (check(...args), args[0])]),
    ),
    // An exception in a promise's executor only rejects the promise.
    executor:
      (execute) =>
      (...args) => {
        try {
          return execute(...args);
        } catch (error) {
          caught(error);
          throw error;
        }
      },
  };
});
