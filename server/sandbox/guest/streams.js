/** The standard streams, `stream` and `readline` in the sandbox. There is no back pressure, and input never ends. */
(function installStreams({ EventEmitter, chain, iterate, textOf, write, note }) {
  // One class serves as Readable, Writable and Transform.
  class Stream extends EventEmitter {
    #unwritten = [];
    #unread = [];
    constructor({ write, transform } = {}) {
      super();
      if (write) this._write = write;
      if (transform) this._transform = transform;
    }
    write(chunk) {
      if (this.#unwritten.push(chunk) === 1) this.#writeNext();
      return true;
    }
    #writeNext() {
      this._write(this.#unwritten[0], 'utf8', (error) => {
        if (error && !this.emit('error', error)) throw error;
        this.#unwritten.shift();
        if (this.#unwritten.length > 0) this.#writeNext();
      });
    }
    _write(chunk, encoding, done) {
      this._transform(chunk, encoding, (error, result) => (this.push(result), done(error)));
    }
    _transform(chunk, _, done) {
      done(null, chunk);
    }
    push(chunk) {
      if (chunk === undefined || chunk === null) return false;
      if (this.#unread.length === 0 && this.emit('data', chunk)) return true;
      this.#unread.push(chunk);
      this.#flush();
      return true;
    }
    #flush() {
      while (this.#unread.length > 0 && this.listenerCount('data') > 0)
        this.emit('data', this.#unread.shift());
      if (this.#unread.length > 0) this.emit('readable');
    }
    // As in Node.js, data waits for the first listener.
    on(event, listener) {
      if (this.#unread.length > 0) setImmediate(() => this.#flush());
      return super.on(event, listener);
    }
    read() {
      return this.#unread.shift() ?? null;
    }
    pipe(target) {
      return (this.on('data', (chunk) => target.write(chunk)), target);
    }
    [Symbol.asyncIterator]() {
      return iterate(this, 'data');
    }
  }
  for (const name of [
    'setEncoding',
    'setDefaultEncoding',
    'resume',
    'pause',
    'cork',
    'uncork',
    'ref',
    'unref',
    'end',
  ])
    Stream.prototype[name] = chain;

  function connect(source, target) {
    if (typeof target === 'function') return target(source);
    (async () => {
      for await (const chunk of source) target.write(chunk);
    })().catch((error) => {
      throw error;
    });
    return target;
  }
  Object.assign(Stream, {
    Stream,
    Readable: Stream,
    Writable: Stream,
    Duplex: Stream,
    Transform: Stream,
    PassThrough: Stream,
    from: (source) => connect(source, new Stream()),
    pipeline: (...args) => args.slice(0, -1).reduce(connect),
    promises: {
      pipeline: (...stages) => Promise.resolve(stages.reduce(connect)).then(() => new Promise(() => {})),
    },
  });

  const createWriter = (fd, print) =>
    Object.assign(new Stream(), {
      fd,
      write(text, ...rest) {
        print(textOf(text));
        if (typeof rest.at(-1) === 'function') queueMicrotask(rest.at(-1));
        return true;
      },
    });
  const stdin = Object.assign(new Stream(), { fd: 0 });

  function createInterface(options) {
    const input = [options, options?.input].find((each) => each instanceof Stream) ?? stdin;
    const onData = (chunk) => lines.emit('line', textOf(chunk).slice(0, -1));
    const lines = Object.assign(new EventEmitter(), {
      setPrompt: chain,
      prompt: chain,
      pause: chain,
      resume: chain,
      question: (_, callback) =>
        typeof callback === 'function'
          ? void lines.once('line', callback)
          : new Promise((resolve) => lines.once('line', resolve)),
      close: () => void input.off('data', onData),
      [Symbol.asyncIterator]: () => iterate(lines, 'line'),
    });
    input.on('data', Object.assign(onData, { lines }));
    return lines;
  }

  return {
    Stream,
    stdin,
    stdout: createWriter(1, write),
    stderr: createWriter(2, (text) => note(() => text)),
    readline: { createInterface, promises: { createInterface } },
    isListening: () =>
      stdin.listenerCount('readable') > 0 ||
      stdin.listeners('data').some(({ lines }) => lines?.listenerCount('line') !== 0),
  };
});
