import type { Server, ServerOptions, Socket } from 'socket.io';
import type { Listen } from '#server/sockets/sockets.ts';
import type { Hello } from '#shared/wire/events.ts';
import type { Life } from './life.ts';
import { Emitter, Line, type BrowserEnd, type Query } from './line.ts';
import type { Chance, Machine } from './machine.ts';

type Use = (socket: Socket, next: (error?: Error) => void) => void;

/** A server that listens: what its code has hung into Socket.IO. */
type Listening = {
  readonly life: Life;
  readonly options: Partial<ServerOptions>;
  readonly uses: Use[];
  readonly io: Emitter;
  readonly engine: Emitter;
};

/** The network between people and whichever server is up. It stands in for Socket.IO; what lies above is the product's. */
export class Network {
  readonly #machine: Machine;
  readonly #chance: Chance;
  readonly #lines = new Set<Line>();
  #server: Listening | null = null;

  constructor(machine: Machine, chance: Chance) {
    this.#machine = machine;
    this.#chance = chance;
  }

  /** The Socket.IO server of one process. */
  listenFor(life: Life): Listen {
    return (options) => {
      const server: Listening = { life, options, uses: [], io: new Emitter(), engine: new Emitter() };
      this.#server = server;
      return {
        engine: Object.assign(server.engine, { ws: { options: {} } }),
        use: (use: Use) => server.uses.push(use),
        on: server.io.on.bind(server.io),
        close: () => {
          if (this.#server === server) this.serverDied();
          return Promise.resolve();
        },
      } as unknown as Server;
    };
  }

  /** Nobody listens any more, and every line breaks. */
  serverDied(): void {
    this.#server = null;
    for (const line of this.#lines) line.break();
    this.#lines.clear();
  }

  /** Null when nobody listens; the browser hears of that a moment later. */
  dial(query: Query, auth: Hello, browser: BrowserEnd): Line | null {
    const server = this.#server;
    if (server === null || !server.life.isAlive) {
      this.#machine.at(1 + this.#chance(30), () => browser.onClose());
      return null;
    }
    const line = new Line(this.#machine, this.#chance, server.life, browser);
    for (const old of this.#lines) if (old.isOver) this.#lines.delete(old);
    this.#lines.add(line);
    server.life.later(line.latency, () => {
      if (line.isOver) return;
      server.options.allowRequest?.(line.conn.request as never, (_, isAllowed) => {
        if (isAllowed) this.#enter(server, line, query, auth);
        else line.break();
      });
    });
    return line;
  }

  /** Shows a newcomer to the server's middleware, one after the other, and lets it in. */
  #enter(server: Listening, line: Line, query: Query, auth: Hello): void {
    server.engine.notify('connection', line.conn);
    const socket = line.socketFor(query, auth);
    const step = (index: number): void => {
      if (line.isOver || !server.life.isAlive) return;
      const use = server.uses[index];
      if (use !== undefined) {
        use(socket, (error) => (error === undefined ? step(index + 1) : line.refuse(error.message)));
        return;
      }
      line.connect();
      server.io.notify('connection', socket);
    };
    step(0);
  }
}
