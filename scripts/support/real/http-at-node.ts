import { ClientProgram, clientIn } from './client-program.ts';
import type { Answered, Question } from './http-client.ts';
import type { RealNode } from './real-system.ts';

/** Asks over HTTP from a node's own host. */
export class HttpAtNode {
  readonly #program: ClientProgram;

  constructor({ place }: RealNode) {
    this.#program = new ClientProgram(place, clientIn('http-client.ts'));
  }

  async request(method: string, url: string, body?: unknown): Promise<Answered> {
    const question: Question = { method, url, ...(body === undefined ? {} : { body: JSON.stringify(body) }) };
    return JSON.parse(await this.#program.request(JSON.stringify(question))) as Answered;
  }
}
