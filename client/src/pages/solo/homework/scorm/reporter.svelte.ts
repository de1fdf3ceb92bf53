import type { ScormSession } from './session.ts';

const RETRY_MS = 10_000;

export type Report = {
  readonly suspendData: string;
  readonly score: number | null;
  readonly isComplete: boolean;
};

/** `offline`: held until the course site answers. `failed`: only a new launch is sure to deliver it. */
export type Delivery = 'stored' | 'sending' | 'offline' | 'failed';

/** Delivers the latest report to the course site, and ends the session. */
export class ScormReporter {
  delivery: Delivery = $state('sending');
  readonly #session: ScormSession;
  readonly #isReachable: () => Promise<boolean>;
  readonly #onCommitted: () => void;
  #pending: Report | null = null;
  #latest: Report;
  #finishesWhenStored = false;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** `onCommitted` is called whenever the course site has accepted the suspend data. */
  constructor(
    session: ScormSession,
    first: Report,
    isReachable: () => Promise<boolean>,
    onCommitted: () => void,
  ) {
    this.#session = session;
    this.#isReachable = isReachable;
    this.#onCommitted = onCommitted;
    this.#latest = this.#pending = first;
    // The page has just loaded from the course site, so there is no need to ask whether it answers.
    if (navigator.onLine) this.#commit();
    else this.#hold();
  }

  send(report: Report): void {
    if (report.suspendData === this.#latest.suspendData) return;
    this.#latest = this.#pending = report;
    if (this.delivery === 'stored') this.delivery = 'sending';
    void this.retry();
  }

  async retry(): Promise<void> {
    if (this.#pending === null) return;
    if (await this.#isReachable()) this.#commit();
    else this.#hold();
  }

  /** Some course sites record a grade only at the end of a session. */
  finishIfComplete(): void {
    this.#finishesWhenStored = this.#latest.isComplete;
    if (this.#finishesWhenStored && this.delivery === 'stored') this.#session.finish();
  }

  /** Back may restore the page, and a finished session cannot be opened again. */
  pause(): void {
    if (!this.#seemsOnline) return;
    this.#commit();
    this.finishIfComplete();
    this.#session.writeDuration();
  }

  /** The course site may have ended the session meanwhile, which only a write shows. */
  resume(report: Report): void {
    if (this.#session.isFinished) return;
    this.#latest = this.#pending = report;
    void this.retry();
  }

  /** Writes even when offline, since a course site's app may store the values until it reconnects. */
  close(): void {
    this.#commit(this.#seemsOnline);
    this.#pending = null;
    this.#session.finish();
  }

  get #seemsOnline(): boolean {
    return navigator.onLine && this.delivery !== 'offline';
  }

  #hold(): void {
    if (this.#pending === null) return;
    this.delivery = 'offline';
    this.#scheduleRetry();
  }

  #scheduleRetry(): void {
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.retry(), RETRY_MS);
  }

  #commit(isOnline = true): void {
    if (this.#pending === null) return;
    const session = this.#session;
    const values = this.#valuesOf(this.#pending);
    const isAccepted = session.write(values, isOnline);
    if (isAccepted || session.isFinished) this.#pending = null;
    else this.#scheduleRetry();

    const isStored = (element: string): boolean =>
      isAccepted && !session.mayHaveLost(element, values[element] ?? session.read(element));
    if (isStored('cmi.suspend_data')) this.#onCommitted();
    // A lost `incomplete` does no harm.
    const needed = ['cmi.suspend_data', 'cmi.core.score.raw'];
    if (this.#latest.isComplete) needed.push('cmi.core.lesson_status');
    this.delivery = needed.every(isStored) ? 'stored' : 'failed';
    if (this.#finishesWhenStored) this.finishIfComplete();
  }

  #valuesOf({ suspendData, score, isComplete }: Report): Record<string, string> {
    const hasEnded = ['completed', 'passed', 'failed'].includes(this.#session.read('cmi.core.lesson_status'));
    // Moodle reopens a completed attempt without credit, so a lost score could never be sent again.
    const canComplete = isComplete && !this.#session.mayHaveLost('cmi.core.score.raw', String(score));
    return {
      'cmi.suspend_data': suspendData,
      // Any other exit lets some course sites discard the attempt.
      'cmi.core.exit': 'suspend',
      ...(score !== null && {
        'cmi.core.score.min': '0',
        'cmi.core.score.max': '100',
        'cmi.core.score.raw': String(score),
      }),
      ...(!hasEnded && { 'cmi.core.lesson_status': canComplete ? 'completed' : 'incomplete' }),
    };
  }
}
