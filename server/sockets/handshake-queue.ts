import type { IncomingMessage } from 'node:http';

/** Connections that have not said who they are yet: of one address, and in all. */
const PER_ADDRESS = 1500;
const IN_ALL = 3000;

/** A connection as engine.io has it. */
export type WaitingLine = object & {
  once(event: 'close', listener: () => void): unknown;
  close(discard: boolean): unknown;
};

/**
 * Everybody who stands in the door. When it is full, whoever has stood there longest without a word goes, and not the
 * newcomer: a browser says who it is within a moment, and silent connections must not keep a school out.
 */
export class HandshakeQueue {
  readonly #addressOf: (request: IncomingMessage) => string;
  /** By address, in the order in which they came. */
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
    if (neighbours.size >= PER_ADDRESS) this.#sendAway(neighbours);
    if (this.#waiting.size >= IN_ALL) this.#sendAway(this.#waiting.keys());
    // The one that left may have been the last of its address.
    this.#perAddress.set(address, neighbours.add(line));
    this.#waiting.set(line, address);
    line.once('close', () => this.left(line));
  }

  /** It has said who it is, or is gone. */
  left(line: WaitingLine): void {
    const address = this.#waiting.get(line);
    if (address === undefined) return;
    this.#waiting.delete(line);
    const neighbours = this.#perAddress.get(address);
    neighbours?.delete(line);
    if (neighbours?.size === 0) this.#perAddress.delete(address);
  }

  #sendAway(lines: Iterable<WaitingLine>): void {
    for (const oldest of lines) {
      this.left(oldest);
      oldest.close(true);
      return;
    }
  }
}
