import type { Progress, Report } from '#shared/challenges/report.ts';
import type { ChallengeId } from '#shared/challenges/rules.ts';
import type { Schedule } from '#shared/challenges/schedule.ts';
import { testInWorker } from './test-in-worker.ts';

export type TestResult = { readonly source: string; readonly report: Report };

/** Tests programs for one challenge, one at a time. */
export class Tester {
  /** Null unless a test is running. */
  progress: Progress | null = $state.raw(null);
  /** Of the latest test that finished. */
  result: TestResult | null = $state.raw(null);
  /** Why the latest test could not run. */
  error: string | null = $state(null);
  readonly #challenge: ChallengeId;
  #running: AbortController | null = null;
  /** The latest failure is tried first, so that it stays in view until it is fixed. */
  #failing: Schedule | undefined;

  constructor(challenge: ChallengeId) {
    this.#challenge = challenge;
  }

  /** Replaces any running test. Resolves to null if it is cancelled or cannot run. */
  async test(source: string): Promise<Report | null> {
    this.cancel();
    const { signal } = (this.#running = new AbortController());
    this.progress = { phase: 'searching', runs: 0, share: 0 };
    this.error = null;
    try {
      const first = this.#failing === undefined ? {} : { first: this.#failing };
      const report = await testInWorker(
        { challenge: this.#challenge, source, ...first },
        { signal, onProgress: (progress) => (this.progress = progress) },
      );
      // A typing mistake says nothing about the failure that is being fixed.
      if (report.verdict !== 'crashed') this.#failing = report.examples[0]?.schedule;
      this.result = { source, report };
      return report;
    } catch (error) {
      if (!signal.aborted) this.error = error instanceof Error ? error.message : String(error);
      return null;
    } finally {
      if (!signal.aborted) this.progress = null;
    }
  }

  cancel(): void {
    this.#running?.abort();
    this.progress = null;
  }
}
