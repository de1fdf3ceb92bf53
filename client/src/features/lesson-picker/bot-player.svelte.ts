import type { DryRun } from './dry-run.ts';
import { lessonsWords } from './words.ts';

type Reply = { readonly json: string; readonly result: DryRun };

/** Has bots play lessons in a Web Worker. Only the latest request counts. */
export class BotPlayer {
  #worker: Worker | null = null;
  #wanted = '';
  #reply: Reply | null = $state.raw(null);

  /** The latest result, which may be of an earlier request. */
  get result(): DryRun | null {
    return this.#reply?.result ?? null;
  }

  /** The JSON text that `result` is about. */
  get playedJson(): string | null {
    return this.#reply?.json ?? null;
  }

  play(json: string): void {
    this.#wanted = json;
    this.#worker ??= this.#startWorker();
    this.#worker.postMessage(json);
  }

  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
  }

  #startWorker(): Worker {
    const worker = new Worker(new URL('./dry-run-worker.ts', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<Reply>) => (this.#reply = data));
    worker.addEventListener('error', () => {
      // The next request starts another worker.
      this.stop();
      const problem = { place: '', text: lessonsWords.botsFailed };
      this.#reply = { json: this.#wanted, result: { problem, played: null } };
    });
    return worker;
  }
}
