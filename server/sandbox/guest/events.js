/** `EventEmitter`, `EventTarget` and `AbortController` in the sandbox. */
(function installEvents() {
  const LISTENERS = Symbol('listeners');
  const tableOf = (emitter) => (emitter[LISTENERS] ??= new Map());
  function chain() {
    return this;
  }

  // Not a class, so that older code can call it as a function.
  function EventEmitter() {}
  const emitter = Object.assign(EventEmitter.prototype, {
    listeners(event) {
      return this[LISTENERS]?.get(event) ?? [];
    },
    listenerCount(event) {
      return this.listeners(event).length;
    },
    eventNames() {
      return [...tableOf(this).keys()];
    },
    on(event, listener) {
      if (typeof listener !== 'function')
        throw new TypeError('the listener for ' + String(event) + ' must be a function');
      tableOf(this).set(event, [...this.listeners(event), listener]);
      return this;
    },
    prependListener(event, listener) {
      tableOf(this).set(event, [listener, ...this.listeners(event)]);
      return this;
    },
    once(event, listener) {
      const wrapper = (...args) => (this.off(event, wrapper), listener.apply(this, args));
      return this.on(event, Object.assign(wrapper, { listener }));
    },
    off(event, listener) {
      const others = this.listeners(event).filter((each) => each !== listener && each.listener !== listener);
      if (others.length === 0) tableOf(this).delete(event);
      else tableOf(this).set(event, others);
      return this;
    },
    removeAllListeners(event) {
      if (event === undefined) tableOf(this).clear();
      else tableOf(this).delete(event);
      return this;
    },
    emit(event, ...args) {
      const listeners = this.listeners(event);
      for (const listener of listeners) listener.apply(this, args);
      return listeners.length > 0;
    },
    setMaxListeners: chain,
  });
  Object.assign(emitter, { addListener: emitter.on, removeListener: emitter.off });

  class Event {
    constructor(type) {
      this.type = String(type);
    }
  }
  class CustomEvent extends Event {
    constructor(type, options) {
      super(type);
      this.detail = options?.detail ?? null;
    }
  }
  // Subclasses often define their own on and emit, so the emitter is not inherited.
  const emitters = new WeakMap();
  const emitterOf = (source) => emitters.get(source) ?? source;
  class EventTarget {
    constructor() {
      emitters.set(this, new EventEmitter());
    }
    addEventListener(type, listener, options) {
      emitterOf(this)[options?.once ? 'once' : 'on'](type, listener);
    }
    removeEventListener(type, listener) {
      emitterOf(this).off(type, listener);
    }
    dispatchEvent(event) {
      return (emitterOf(this).emit(event.type, Object.assign(event, { target: this })), true);
    }
  }

  const abortError = (name = 'AbortError') =>
    Object.assign(new Error('The operation was aborted'), { name, code: 'ABORT_ERR' });
  function abort(signal, reason = abortError()) {
    if (signal.aborted) return;
    const event = new Event('abort');
    Object.assign(signal, { aborted: true, reason }).dispatchEvent(event);
    signal.onabort?.(event);
  }
  const whenAborted = (signal, action) =>
    signal?.aborted ? action() : signal?.addEventListener('abort', action);
  class AbortSignal extends EventTarget {
    aborted = false;
    throwIfAborted() {
      if (this.aborted) throw this.reason;
    }
    static timeout(delay) {
      const signal = new AbortSignal();
      setTimeout(() => abort(signal, abortError('TimeoutError')), delay);
      return signal;
    }
    static any(sources) {
      const signal = new AbortSignal();
      for (const source of sources) whenAborted(source, () => abort(signal, source.reason));
      return signal;
    }
  }
  class AbortController {
    signal = new AbortSignal();
    abort(reason) {
      abort(this.signal, reason);
    }
  }
  const abortable = (options, start) =>
    new Promise((resolve, reject) => {
      whenAborted(options?.signal, () => reject(abortError()));
      start(resolve);
    });

  function iterate(source, event, toValue = (value) => value) {
    const values = [],
      waiting = [];
    const listener = (...args) =>
      waiting.length > 0
        ? waiting.shift()({ value: toValue(...args), done: false })
        : values.push(toValue(...args));
    source.on(event, listener);
    return {
      next: () =>
        new Promise((resolve) =>
          values.length > 0 ? resolve({ value: values.shift(), done: false }) : waiting.push(resolve),
        ),
      return: async () => (source.off(event, listener), { done: true }),
      [Symbol.asyncIterator]: chain,
    };
  }

  Object.assign(EventEmitter, {
    EventEmitter,
    on: (source, event) => iterate(emitterOf(source), event, (...args) => args),
    once: (source, event, options) =>
      abortable(options, (resolve) => emitterOf(source).once(event, (...args) => resolve(args))),
    setMaxListeners() {},
  });
  Object.assign(globalThis, { AbortController, AbortSignal, CustomEvent, Event, EventTarget });
  return { EventEmitter, abortable, chain, iterate };
});
