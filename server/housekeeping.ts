import { RetryableError } from './registry/not-now.ts';
import { describeError } from './log.ts';
import { Retention, type RetentionDeps } from './retention.ts';

const HOUR_MS = 3600 * 1000;
const SWEEP_EVERY_MS = 30_000;
/** A disk that goes on failing is not asked more often. */
const REOPEN_EVERY_MS = 5000;
/** Browsers of a class that was going on must be back first: one with people is not old, whatever the date. */
const RETURN_MS = 10_000;

/** Work that nobody asks for and that must be done: idle classrooms leave memory, old recordings the disk. */
export class Housekeeping {
  readonly #deps: RetentionDeps;
  readonly #retention: Retention;
  readonly #cancels: (() => void)[] = [];

  constructor(deps: RetentionDeps) {
    this.#deps = deps;
    this.#retention = new Retention(deps);
  }

  start(): void {
    const { clock, registry } = this.#deps;
    const retain = () => this.#safely(() => this.#retention.sweep());
    this.#cancels.push(
      clock.every(SWEEP_EVERY_MS, () => this.#safely(() => registry.sweep())),
      clock.every(REOPEN_EVERY_MS, () => this.#safely(() => registry.reopenStopped())),
      clock.every(HOUR_MS, retain),
      clock.after(RETURN_MS, retain),
    );
  }

  stop(): void {
    for (const cancel of this.#cancels.splice(0)) cancel();
  }

  #safely(task: () => Promise<void>): void {
    task().catch((error: unknown) => {
      if (error instanceof RetryableError) return;
      this.#deps.log.error(describeError(error), 'housekeeping failed');
    });
  }
}
