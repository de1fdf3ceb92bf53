import type { IncomingMessage } from 'node:http';

/** Limits on unidentified connections, per address and in total. */
const PER_ADDRESS = 1500;
const IN_ALL = 3000;

/** An engine.io connection. */
export type WaitingLine = object & {
  once(event: 'close', listener: () => void): unknown;
  close(discard: boolean): unknown;
};

/**
 * Connections that have not identified themselves yet. When the queue is full, the oldest is dropped and the newcomer
 * admitted: browsers identify themselves quickly, and silent connections must not lock a school out.
 */
export class HandshakeQueue {
  readonly #addressOf: (request: IncomingMessage) => string;
  /** Each connection's address, in order of arrival. */
  readonly #waiting = new Map<WaitingLine, string>();
  readonly #perAddress = new Map<string, Set<WaitingLine>>();

  constructor(addressOf: (request: IncomingMessage) => string) {
    this.#addressOf = addressOf;
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  entered(line: WaitingLine, request: IncomingMessage): void {
    const address = this.#addressOf(request);
    const neighbours = this.#perAddress.get(address) ?? new Set();
    if (neighbours.size >= PER_ADDRESS) this.#disconnectWith(neighbours);
    if (this.#waiting.size >= IN_ALL) this.#disconnectWith(this.#waiting.keys());
    // The evicted connection may have been the last from its address.
    this.#perAddress.set(address, neighbours.add(line));
    this.#waiting.set(line, address);
    line.once('close', () => this.left(line));
  }

  /** Call when a connection has identified itself or closed. */
  left(line: WaitingLine): void {
    const address = this.#waiting.get(line);
    if (address === undefined) return;
    this.#waiting.delete(line);
    const neighbours = this.#perAddress.get(address);
    neighbours?.delete(line);
    if (neighbours?.size === 0) this.#perAddress.delete(address);
  }

  #disconnectWith(lines: Iterable<WaitingLine>): void {
    for (const oldest of lines) {
      this.left(oldest);
      oldest.close(true);
      return;
    }
  }
}
