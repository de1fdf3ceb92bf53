import { RetryableError } from '#server/registry/not-now.ts';
import { describeError } from '#server/monitoring/log.ts';
import { Retention, type RetentionDeps } from './retention.ts';

const HOUR_MS = 3600 * 1000;
const SWEEP_EVERY_MS = 30_000;
/** The minimum interval between retries on a failing disk. */
const REOPEN_EVERY_MS = 5000;
/** Lets browsers reconnect first: a class with people in it has not expired, whatever the date. */
const RETURN_MS = 10_000;

/** Periodic cleanup: unloads idle classrooms and removes expired recordings. */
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
    // The rescan finds classes that an operator has copied into the folder by hand.
    const retain = () => this.#safely(() => this.#retention.sweep().finally(() => registry.rescan()));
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
