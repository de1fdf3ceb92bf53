/** Notices what `JSON.stringify` drops or changes without an error. */
(function watchJsonLosses({ typeName, slipKinds }) {
  const TEXTS_MAX = 20;
  const { stringify } = JSON;
  const losses = new Map();

  // Returns the kind of slip, the value, and what JSON does to it.
  function describeLoss(value, original) {
    const name = typeName(value),
      emptied = 'turns into {}';
    if (original instanceof Date) return ['hint', 'a Date', 'turns into a string; use Date.now()'];
    if (typeof value === 'number' && !Number.isFinite(value))
      return [Number.isNaN(value) ? 'message' : 'hint', value, 'turns into null'];
    if (typeof value === 'function' || typeof value === 'symbol') return ['code', name, 'leaves out'];
    if (typeof value !== 'object' || value === null) return;
    if (value instanceof Set)
      return [value.size > 0 ? 'message' : 'code', name, emptied + '; convert it with Array.from'];
    if (value instanceof Map)
      return [value.size > 0 ? 'message' : 'code', name, emptied + '; convert it with Object.fromEntries'];
    if (value instanceof Iterator)
      return ['message', 'an iterator', emptied + '; convert it with Array.from'];
    if (value instanceof Promise) return ['message', name, emptied + '; await it first'];
    if (value instanceof Error) return ['hint', name, 'strips of its message'];
    if (ArrayBuffer.isView(value))
      return ['code', name, 'turns into a plain object; convert it with Array.from'];
    const keys = Object.keys(value);
    if (Array.isArray(value)) {
      if (/\D/.test(keys.at(-1) ?? ''))
        return [
          'message',
          'an array with the property “' + keys.at(-1) + '”',
          'reduces to its numbered elements; use {} instead of []',
        ];
    } else if (name !== 'an object') {
      const hasHiddenState = /#[a-zA-Z_]|\bget \w+\(|\[native code\]/.test(value.constructor);
      if (hasHiddenState)
        return keys.length === 0
          ? ['message', name, emptied + '; use plain data']
          : ['hint', name, 'strips of its private fields and getters'];
    }
  }

  JSON.stringify = (root, replacer, space) => {
    if (Array.isArray(replacer)) return stringify(root, replacer, space);
    const paths = new Map();
    let loss;
    const json = stringify(
      root,
      function (key, given) {
        const value = typeof replacer === 'function' ? replacer.call(this, key, given) : given;
        const parent = paths.get(this);
        const path = Array.isArray(this) ? parent + '[' + key + ']' : parent ? parent + '.' + key : key;
        paths.set(value, path);
        // A string may be the result of an earlier call.
        loss ??= losses.get(value);
        const [kind, what, fate] = describeLoss(value, this[key]) ?? [];
        if (
          kind !== undefined &&
          (loss === undefined || slipKinds.indexOf(kind) < slipKinds.indexOf(loss.kind))
        ) {
          loss = {
            kind,
            text: what + (path ? ' in ' + path.slice(0, 60) : '') + ', which JSON ' + fate,
            stack: new Error().stack,
          };
        }
        return value;
      },
      space,
    );
    losses.delete(json);
    if (loss !== undefined && json !== undefined) losses.set(json, loss);
    if (losses.size > TEXTS_MAX) losses.delete(losses.keys().next().value);
    return json;
  };

  return {
    lossIn: (json) => losses.get(json),
    lossesWithin: (text) => [...losses].filter(([json]) => text.includes(json)).map(([, loss]) => loss),
  };
});
