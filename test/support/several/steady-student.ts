import { io, type Socket } from 'socket.io-client';
import { onTestFinished } from 'vitest';
import type { ServerPayload } from '#shared/wire/events.ts';
import { newRef, studentHello } from '../browser-line.ts';

const ASK_EVERY_MS = 150;
/** A page waits longer. Asking again sooner finds more of what could be done twice. */
const ANSWER_MS = 1500;

type Joined = { readonly ok: boolean; readonly token: string };

/** A student whose browser comes back by itself, as the page does, and who goes on writing whatever happens. */
export class SteadyStudent {
  /** What was acknowledged: its reference, and when that was, real milliseconds. */
  readonly done: { readonly ref: string; readonly at: number }[] = [];
  readonly #socket: Socket;
  #token: string | null = null;
  #isOver = false;
  #work: Promise<void> = Promise.resolve();

  constructor(url: string, room: string) {
    this.#socket = io(url, {
      transports: ['websocket', 'polling'],
      tryAllTransports: true,
      forceNew: true,
      reconnectionDelay: 400,
      reconnectionDelayMax: 1000,
      timeout: 6000,
      query: { room },
      auth: (tell) => tell(studentHello(this.#token)),
    });
    this.#socket.on('gone', ({ retryAfterMs }: ServerPayload<'gone'>) =>
      this.#comeBack(retryAfterMs ?? 1000),
    );
    // Socket.IO takes a refusal for a decision.
    this.#socket.on('connect_error', () => this.#comeBack(1000));
    this.#socket.on('disconnect', (reason) => {
      if (reason === 'io server disconnect') this.#comeBack(1000);
    });
    onTestFinished(() => this.stop());
  }

  /** Takes a seat, and begins to write. */
  async start(): Promise<void> {
    const ref = newRef();
    const joined = (await this.#retry('join', { ref, name: null })) as Joined;
    this.#token = joined.token;
    await this.#retry('confirm', {});
    this.#work = this.#write();
  }

  /** How long nothing was acknowledged after a fault, until the class went on, real milliseconds. */
  async standstillAfter(fault: number): Promise<number> {
    // An answer that was on its way is none of those who go on.
    const isOfNext = ({ at }: { at: number }) => at > fault + 100;
    while (!this.done.some(isOfNext)) {
      if (performance.now() - fault > 60_000) throw new Error('the class did not go on within a minute');
      await wait(5);
    }
    const after = this.done.map(({ at }) => at).filter((at) => at > fault);
    const end = after.findIndex((at) => at > fault + 100);
    return Math.max(...after.slice(0, end + 1).map((at, i) => at - (after[i - 1] ?? fault)));
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await this.#work;
    this.#socket.disconnect();
  }

  async #write(): Promise<void> {
    while (!this.#isOver) {
      const ref = newRef();
      const request = { kind: 'write', key: 'colour', value: String(this.done.length) };
      if ((await this.#retry('operate', { ref, request })) === null) return;
      this.done.push({ ref, at: performance.now() });
      await wait(ASK_EVERY_MS);
    }
  }

  /** Asks until it is done, always under the same reference; null when it is over before. */
  async #retry(event: string, payload: object): Promise<unknown> {
    while (!this.#isOver) {
      if (this.#socket.connected) {
        const answer = (await this.#socket
          .timeout(ANSWER_MS)
          .emitWithAck(event, payload)
          .catch(() => null)) as { ok: boolean } | null;
        if (answer?.ok === true) return answer;
      }
      await wait(20);
    }
    return null;
  }

  #comeBack(afterMs: number): void {
    setTimeout(() => {
      if (!this.#isOver && !this.#socket.connected) this.#socket.connect();
    }, afterMs);
  }
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
