/** What a course site offers as `window.API` (SCORM 1.2). Some return booleans in place of "true" and "false". */
export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSGetValue(element: string): unknown;
  LMSSetValue(element: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
}

/** The API in a window around this one, or around the one that opened it. */
export function findScormApi(): ScormApi | null {
  const frames = withAncestors(window);
  const openers = frames.flatMap((frame) => (frame.opener ? withAncestors(frame.opener as Window) : []));
  for (const frame of [...frames, ...openers]) {
    try {
      const { API: api } = frame as { API?: Partial<ScormApi> };
      if (api?.LMSInitialize !== undefined) return api as ScormApi;
    } catch {
      // A window of another origin.
    }
  }
  return null;
}

function withAncestors(frame: Window): Window[] {
  // A closed window has no parent.
  const parent = frame.parent as Window | null;
  return parent === null || parent === frame ? [frame] : [frame, ...withAncestors(parent)];
}

/** Each element's last value, and whether the commit that first carried it succeeded. */
type WriteLog = Record<string, { readonly value: string; readonly isCommitted: boolean } | undefined>;
/** The log is kept on the API object, because the API's own cache of values outlives a reload of this frame too. */
const WRITE_LOG = Symbol.for('quorum-call.scorm-writes');

const READABLE = /suspend_data|score|status/;

/** One visit of a student, from `LMSInitialize` to `LMSFinish`. */
export class ScormSession {
  /** False in a preview or a review. Moodle would store a preview's values in the real attempt. */
  readonly hasCredit: boolean;
  readonly #api: ScormApi;
  readonly #log: WriteLog;
  readonly #startedAt = performance.now();
  #isFinished = false;

  private constructor(api: ScormApi) {
    this.#api = api;
    this.#log = (Reflect.get(api, WRITE_LOG) as WriteLog | undefined) ?? {};
    Reflect.set(api, WRITE_LOG, this.#log);
    // A site that has reloaded its values from the server has forgotten the failed commits too.
    for (const [element, last] of Object.entries(this.#log))
      if (READABLE.test(element) && last?.value !== this.read(element)) this.#log[element] = undefined;
    const mode = this.read('cmi.core.lesson_mode');
    const credit = this.read('cmi.core.credit');
    this.hasCredit = mode === 'review' ? credit === 'credit' : mode !== 'browse' && credit !== 'no-credit';
  }

  /** Null if the course site refuses. */
  static open(api: ScormApi): ScormSession | null {
    // A session that an earlier load of this page left open refuses to start again, but works.
    const isOpen = succeeds(() => api.LMSInitialize('')) || succeeds(() => api.LMSCommit(''));
    return isOpen ? new ScormSession(api) : null;
  }

  get isFinished(): boolean {
    return this.#isFinished;
  }

  read(element: string): string {
    try {
      const value = this.#api.LMSGetValue(element);
      return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
    } catch {
      return '';
    }
  }

  /** True if the course site has accepted and committed every value. Its answer is not trusted while offline. */
  write(values: Readonly<Record<string, string>>, isOnline = true): boolean {
    if (this.#isFinished) return false;
    const accepted = Object.entries(values).map(([element, value]) =>
      succeeds(() => this.#api.LMSSetValue(element, value)),
    );
    const isCommitted = succeeds(() => this.#api.LMSCommit('')) && accepted.every(Boolean) && isOnline;
    for (const [element, value] of Object.entries(values))
      if (this.#log[element]?.value !== value) this.#log[element] = { value, isCommitted };
    return isCommitted;
  }

  /** Moodle sends only values that have changed, so repeating one from a failed commit may not deliver it. */
  mayHaveLost(element: string, value: string): boolean {
    const last = this.#log[element];
    return last?.value === value && !last.isCommitted;
  }

  writeDuration(): void {
    this.write({ 'cmi.core.session_time': timespan(performance.now() - this.#startedAt) });
  }

  finish(): void {
    if (this.#isFinished) return;
    // Moodle marks an attempt without a status as completed when its session ends, even in a preview.
    if (!this.hasCredit && ['', 'not attempted'].includes(this.read('cmi.core.lesson_status'))) return;
    if (this.hasCredit) this.writeDuration();
    this.#isFinished = true;
    succeeds(() => this.#api.LMSFinish(''));
  }
}

function succeeds(call: () => unknown): boolean {
  try {
    const answer = call();
    return answer === 'true' || answer === true;
  } catch {
    return false;
  }
}

/** HH:MM:SS, with up to four digits of hours. */
function timespan(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return [Math.min(9999, Math.floor(seconds / 3600)), Math.floor(seconds / 60) % 60, seconds % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
}
