import type { ChildProcess } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { start, type CommandPrefix } from './processes.ts';

/**
 * A client that runs at a node as a program of its own. Each line that it is given is a number and a request, and it says
 * the number and the answer in a line, whenever it has one: requests do not wait for each other.
 */
export class ClientProgram {
  readonly #program: ChildProcess;
  readonly #open = new Map<string, (answer: string) => void>();
  #count = 0;

  constructor(place: CommandPrefix, command: readonly string[]) {
    this.#program = start(place, command);
    // Libraries log there, and would wait if nobody read.
    this.#program.stderr?.resume();
    if (this.#program.stdout === null) throw new Error('the client has no output');
    createInterface({ input: this.#program.stdout }).on('line', (line) => {
      const [id, answer] = partsOf(line);
      this.#open.get(id)?.(answer);
      this.#open.delete(id);
    });
  }

  /** `request`: one line. Resolves with the answer's. */
  request(request: string): Promise<string> {
    const id = String(++this.#count);
    this.#program.stdin?.write(`${id} ${request}\n`);
    return new Promise((resolve) => this.#open.set(id, resolve));
  }

  close(): void {
    this.#program.stdin?.end();
  }
}

/** The command line of a client that is a file of this folder. */
export function clientIn(file: string): readonly string[] {
  const run = path.join(import.meta.dirname, '../../run.mjs');
  return [process.execPath, run, path.join(import.meta.dirname, file)];
}

/** The other end, for a client written here: answers each request, both in JSON. Resolves when nobody asks any more. */
export async function answerRequests<Request, Answer>(
  answer: (request: Request) => Promise<Answer>,
): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const [id, request] = partsOf(line);
    void answer(JSON.parse(request) as Request).then((found) => {
      process.stdout.write(`${id} ${JSON.stringify(found)}\n`);
    });
  }
}

function partsOf(line: string): [id: string, rest: string] {
  const end = line.indexOf(' ');
  return [line.slice(0, end), line.slice(end + 1)];
}
