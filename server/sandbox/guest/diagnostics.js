/**
 * Watches a program for JavaScript slips. It is installed only when a failed run is repeated, so it cannot slow down or
 * fail a correct program.
 */
(function installDiagnostics({ constants, isListening }, watchJsonLosses, createProbes) {
  const FINDINGS_MAX = 50;
  const PROTOCOL_FIELDS = ['type', 'msg_id', 'in_reply_to', 'code', 'text', 'then', 'toJSON'];
  const { parse, stringify } = JSON;
  const findings = new Map(),
    handlerStacks = new Map(),
    fieldsByType = new Map();
  let input = null,
    hasListened = false,
    isLineOpen = false;

  function warn(kind, text, stack, key = kind + text) {
    if (findings.size < FINDINGS_MAX && !findings.has(key))
      findings.set(key, { kind, text, stack: String(stack ?? new Error().stack) });
  }

  const isCollection = (value) => value instanceof Map || value instanceof Set;
  function typeName(value) {
    if (value === undefined || value === null || Number.isNaN(value)) return String(value);
    const className = typeof value === 'object' && Object.getPrototypeOf(value)?.constructor?.name;
    const name = Array.isArray(value)
      ? 'array'
      : className && className !== 'Object'
        ? className
        : typeof value;
    return (/^[aeio]/i.test(name) ? 'an ' : 'a ') + name;
  }

  function caught(error) {
    if ([TypeError, ReferenceError, SyntaxError, RangeError].some((type) => error instanceof type)) {
      warn(
        'code',
        'threw and caught ' + String(error).slice(0, 200),
        error.stack,
        String(error) + error.stack,
      );
    }
  }

  const { lossIn, lossesWithin } = watchJsonLosses({ typeName, slipKinds: constants.SLIP_KINDS });

  function watchFields(body) {
    if (!fieldsByType.has(body.type)) fieldsByType.set(body.type, { present: new Set(), read: new Map() });
    const { present, read } = fieldsByType.get(body.type);
    for (const field of Object.keys(body)) present.add(field);
    return new Proxy(body, {
      get(_, field) {
        if (typeof field === 'string' && !read.has(field)) read.set(field, new Error().stack);
        return body[field];
      },
    });
  }

  // Optional fields are common, so a missing one counts only beside another that was never read.
  function findMisnamedFields() {
    for (const [type, { present, read }] of fieldsByType) {
      const only = (fields, others) =>
        [...fields.keys()].filter(
          (field) => !others.has(field) && !PROTOCOL_FIELDS.includes(field) && !(field in {}),
        );
      const [missing] = only(read, present),
        unread = only(present, read);
      if (missing === undefined || unread.length === 0) continue;
      // A single node has no use for the fields of init.
      if (type === 'init' && !/node|id/i.test(missing)) continue;
      const isKnownField = [...fieldsByType.values()].some((other) => other.present.has(missing));
      warn(
        isKnownField ? 'hint' : 'code',
        'read the field “' +
          missing +
          '” of a message of type “' +
          type +
          '”, which has “' +
          unread.join('”, “') +
          '” instead',
        read.get(missing),
      );
    }
  }

  JSON.parse = (text, reviver) => {
    const value = parse(text, reviver),
      loss = lossIn(text);
    if (String(text).trim() === input) value.body = watchFields(value.body);
    else if (loss !== undefined)
      warn(loss.kind === 'hint' ? 'hint' : 'code', 'copied ' + loss.text, loss.stack);
    return value;
  };

  const { on } = node;
  node.on = (type, handler) => {
    const { stack } = new Error();
    if (handlerStacks.has(type))
      warn('code', 'registered a second handler for “' + type + '”, which replaces the first');
    handlerStacks.set(type, stack);
    if (typeof handler !== 'function') return on(type, handler);
    // A short arrow function returns the result of its update by accident, and harmlessly.
    const isUpdate =
      !/(?<!\{try\{)\breturn\b/.test(handler) && /\.(set|add|push)\(|[^=!<>]=[^=>]/.test(handler);
    function checkResult(result) {
      if (result === undefined || result === null || (typeof result === 'object' && !result[Symbol.iterator]))
        return;
      warn(
        'hint',
        'returned ' +
          typeName(result) +
          ' from the handler for “' +
          type +
          '”, but a reply must be a plain object such as { value }',
        stack,
      );
    }
    on(type, (body, src) => {
      const result = handler(body, src);
      const isReplyRead = type === 'read' || (body.msg_id !== undefined && node.all.includes(src));
      if (isReplyRead && !isUpdate) Promise.resolve(result).then(checkResult);
      return result;
    });
  };

  return {
    probes: createProbes({ warn, typeName, isCollection, caught, lossIn }),
    caught,
    reported: (error) => error instanceof Error && findings.delete(String(error) + error.stack),
    received(line) {
      input = line;
      hasListened ||= isListening();
      const {
        src,
        body: { type, in_reply_to },
      } = parse(line);
      if (
        handlerStacks.size === 0 ||
        handlerStacks.has(type) ||
        in_reply_to !== undefined ||
        !node.all.includes(src)
      )
        return;
      warn(
        'code',
        type === undefined
          ? 'got a message without a type from ' + src
          : 'has no handler for the message “' + type + '” from ' + src,
        '',
      );
    },
    printed(text) {
      isLineOpen = !text.endsWith('\n');
      // The library sends a reply after its handler has returned.
      const handlerStack = handlerStacks.get(/"type":"([^"]*)_ok"/.exec(text)?.[1]) ?? '';
      for (const loss of lossesWithin(text)) warn(loss.kind, 'sent ' + loss.text, loss.stack + handlerStack);
    },
    findings() {
      if (input !== null && !hasListened)
        warn('code', 'never listened for messages; call node.on, or read lines from standard input', '');
      if (isLineOpen) warn('code', 'printed a message without a newline at its end, so it was not sent', '');
      findMisnamedFields();
      return stringify([...findings.values()]);
    },
  };
});
