import type { Socket } from 'socket.io';
import type { Hello } from '#shared/wire/events.ts';
import type { Life } from './life.ts';
import type { Chance, Machine } from './machine.ts';

type Listener = (...args: never[]) => void;

export class Emitter {
  readonly #listeners = new Map<string, Set<Listener>>();

  on(event: string, listener: Listener): void {
    const set = this.#listeners.get(event) ?? new Set();
    this.#listeners.set(event, set.add(listener));
  }

  once = this.on.bind(this);

  notify(event: string, ...args: unknown[]): void {
    for (const listener of [...(this.#listeners.get(event) ?? [])]) listener(...(args as never[]));
  }
}

/** What a browser hears of its line. Events and answers come as text, so that nothing is shared with the server. */
export interface BrowserEnd {
  onConnect(): void;
  onRefused(reason: string): void;
  onEvent(event: string, text: string): void;
  onClose(): void;
}

export type Query = { readonly room: string; readonly classroom?: 'deltas' };

/** So long one end waits for a sign of the other before it calls the line dead. */
const SILENCE_MS = 20_000;

/** One line between a browser and the server: it is slow, it freezes, it breaks, and each end notices by itself. */
export class Line {
  readonly #machine: Machine;
  readonly #chance: Chance;
  readonly #life: Life;
  readonly #browser: BrowserEnd;
  readonly latency: number;
  readonly #server = new Emitter();
  /** The connection below the socket, as engine.io has it. */
  readonly conn: Emitter & {
    writeBuffer: { data: string }[];
    close(): void;
    request: object;
    transport: { name: string };
  };
  readonly #waitingUp: (() => void)[] = [];
  #isConnected = false;
  #isOver = false;
  #isFrozen = false;
  /** What would arrive later than that is lost. */
  #brokenFrom = Infinity;
  readonly #due = { up: 0, down: 0 };
  #hear: (event: string, ...args: unknown[]) => void = () => undefined;

  constructor(machine: Machine, chance: Chance, life: Life, browser: BrowserEnd) {
    this.#machine = machine;
    this.#chance = chance;
    this.#life = life;
    this.#browser = browser;
    this.latency = 1 + chance(30);
    const request = { headers: {}, socket: { remoteAddress: '192.168.1.20' }, url: '/socket.io/' };
    this.conn = Object.assign(new Emitter(), {
      writeBuffer: [],
      close: () => this.#hangUp(),
      request,
      transport: { name: 'websocket' },
    });
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** The server has let this browser in. */
  connect(): void {
    this.#isConnected = true;
    this.#deliver('down', () => this.#browser.onConnect());
  }

  refuse(reason: string): void {
    this.#deliver('down', () => this.#browser.onRefused(reason));
    this.#isOver = true;
    this.conn.notify('close');
  }

  /** What the server's code holds in its hands. */
  socketFor(query: Query, auth: Hello): Socket {
    const isConnected = () => this.#isConnected;
    return {
      handshake: { auth: JSON.parse(JSON.stringify(auth)) as unknown, query },
      request: this.conn.request,
      conn: this.conn,
      get connected() {
        return isConnected();
      },
      emit: (event: string, payload: unknown) => this.#emit(event, payload),
      disconnect: () => this.#hangUp(),
      onAny: (listener: (event: string, ...args: unknown[]) => void) => (this.#hear = listener),
      once: (event: string, listener: Listener) => this.#server.on(event, listener),
    } as unknown as Socket;
  }

  /** A browser says something; the answer comes back as text, or never. */
  request(event: string, payload: unknown, onAnswer: (text: string) => void): void {
    const text = JSON.stringify(payload);
    const reply = (answer: unknown) => {
      if (!this.#life.acts('answer') || this.#isOver) return;
      const said = JSON.stringify(answer);
      this.#machine.note(`= ${event} ${said}`);
      if (!this.#isFrozen) this.#deliver('down', () => onAnswer(said));
    };
    this.#up(() => {
      this.#machine.note(`< ${event} ${text}`);
      this.#hear(event, JSON.parse(text), reply);
    });
  }

  /** Neither end hears the other for a while, and nobody is told. */
  freeze(ms: number): void {
    if (this.#isFrozen || this.#isOver) return;
    this.#isFrozen = true;
    this.#machine.saw('a line that froze');
    this.#machine.at(Math.min(ms, SILENCE_MS), () => {
      this.#isFrozen = false;
      if (ms >= SILENCE_MS) return this.break();
      for (const { data } of this.conn.writeBuffer.splice(0)) {
        const space = data.indexOf(' ');
        this.#down(data.slice(0, space), data.slice(space + 1));
      }
      for (const task of this.#waitingUp.splice(0)) this.#up(task);
    });
  }

  /** The line is gone: each end learns of it in its own time. What was on its way may still arrive, up to some point. */
  break(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#brokenFrom = this.#machine.now + this.#chance(2 * this.latency);
    this.#machine.at(this.latency, () => this.#browser.onClose());
    this.#life.later(this.latency + this.#chance(50), () => this.#closed());
  }

  #emit(event: string, payload: unknown): void {
    if (!this.#life.acts('send') || this.#isOver) return;
    const text = JSON.stringify(payload);
    this.#machine.note(`> ${event} ${text}`);
    this.#down(event, text);
  }

  #down(event: string, text: string): void {
    if (this.#isFrozen) this.conn.writeBuffer.push({ data: `${event} ${text}` });
    else this.#deliver('down', () => this.#browser.onEvent(event, text));
  }

  #up(task: () => void): void {
    if (this.#isFrozen) this.#waitingUp.push(task);
    else this.#deliver('up', () => this.#life.isAlive && this.#isConnected && task());
  }

  /** The server closes the line. */
  #hangUp(): void {
    if (!this.#life.acts('close')) return;
    if (!this.#isOver) this.#deliver('down', () => this.#browser.onClose());
    this.#isOver = true;
    this.#closed();
  }

  #closed(): void {
    if (this.#isConnected) {
      this.#isConnected = false;
      this.#server.notify('disconnect');
    }
    this.conn.notify('close');
  }

  /** Nothing overtakes what was sent before it. */
  #deliver(way: 'up' | 'down', task: () => void): void {
    const { now } = this.#machine;
    const at = Math.max(this.#due[way], now + this.latency + this.#chance(3));
    this.#due[way] = at;
    this.#machine.at(at - now, () => {
      if (this.#machine.now <= this.#brokenFrom) task();
    });
  }
}
