import { digest } from '#shared/base/digest.ts';
import { assignedKey } from '#client/src/features/browser-data/homework-list.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import type { ClassSpec } from '../../solo-class.svelte.ts';
import type { Progress, ProgressWarning } from '../progress.ts';
import {
  mergeResults,
  scoreOf,
  updateResult,
  type LessonResult,
} from '#client/src/features/results/result-file.ts';
import { MarksBackup } from './marks-backup.ts';
import { ScormReporter, type Report } from './reporter.svelte.ts';
import type { ScormSession } from './session.ts';
import { decodeSuspended, encodeSuspended, marksOnly } from './suspend-data.ts';

/** A student's results in the course site. The browser keeps a copy, and their place in a lesson. */
export class ScormProgress implements Progress {
  results: Progress['results'] = $state.raw({});
  /** Null in a visit without credit, which records nothing. */
  readonly reporter: ScormReporter | null = null;
  readonly #session: ScormSession;
  readonly #keys: readonly string[];
  readonly #attempt: string;
  /** Tells students and their attempts apart in one browser. */
  readonly #owner: string;
  readonly #backup: MarksBackup;
  #isBackedUp = $state(false);
  #isKnownToSite: boolean;

  /** `keys`: of the assigned lessons. `assignment`: the package's ID, if it has one. */
  constructor(
    session: ScormSession,
    keys: readonly string[],
    isReachable: () => Promise<boolean>,
    assignment?: string,
  ) {
    const student = session.read('cmi.core.student_id');
    const suspended = decodeSuspended(session.read('cmi.suspend_data'));
    this.#session = session;
    this.#keys = keys;
    this.#backup = new MarksBackup(
      student,
      keys.map((key) => assignedKey(key, assignment)),
    );
    this.#isKnownToSite = suspended !== null;
    this.#attempt = (suspended ?? this.#backup.readUnsent())?.attempt ?? newRequestId();
    this.results = Object.fromEntries(keys.map((key) => [key, suspended?.results[key]]));
    // The attempt's own class would report a preview's answers at the next launch.
    this.#owner = digest([student, session.hasCredit || this.#report.isComplete ? this.#attempt : 'preview']);
    if (!session.hasCredit) return;
    this.#mergeBackup();
    this.#writeBackup();
    this.reporter = new ScormReporter(session, this.#report, isReachable, () => {
      if (this.#isKnownToSite) return;
      this.#isKnownToSite = true;
      this.#writeBackup();
    });
  }

  get warning(): ProgressWarning | null {
    if (this.reporter === null) return 'noCredit';
    const { delivery } = this.reporter;
    if (delivery === 'failed') return this.#isBackedUp ? 'reopen' : 'reopenWithoutBackup';
    return delivery === 'offline' ? 'offline' : null;
  }

  get isAtRisk(): boolean {
    return this.warning === 'offline' || this.warning === 'reopenWithoutBackup';
  }

  /** The score that the course site has, unless a newer one is still to be delivered. */
  get storedScore(): number | null {
    if (this.reporter !== null) return this.reporter.delivery === 'stored' ? this.#report.score : null;
    const score = Number.parseFloat(this.#session.read('cmi.core.score.raw'));
    return Number.isNaN(score) ? null : score;
  }

  record(key: string, result: LessonResult): void {
    // Another tab may have had the first answers.
    if (this.reporter !== null) this.#mergeBackup();
    this.results = { ...this.results, [key]: updateResult(this.results[key], marksOnly(result)) };
    if (this.reporter === null) return;
    this.#writeBackup();
    this.reporter.send(this.#report);
  }

  leave(): void {
    this.reporter?.finishIfComplete();
  }

  /** The browser has restored the page, and the student may have continued in another one meanwhile. */
  resume(): void {
    if (this.reporter === null) return;
    this.#mergeBackup();
    this.reporter.resume(this.#report);
  }

  close(): void {
    if (this.reporter === null) this.#session.finish();
    else this.reporter.close();
  }

  ownKey(key: string): string {
    return `${key}@${this.#owner}`;
  }

  ownClass(spec: ClassSpec): ClassSpec {
    return { ...spec, key: this.ownKey(spec.key), isDisposable: true };
  }

  /** The score is out of 100. Lessons weigh the same, and an unfinished one earns nothing. */
  get #report(): Report {
    const shares = Object.values(this.results).flatMap((result) => {
      if (result?.isFinished !== true) return [];
      const { right, of } = scoreOf([result]);
      return of === 0 ? 1 : right / of;
    });
    const total = shares.reduce((sum, share) => sum + share, 0);
    return {
      suspendData: encodeSuspended({ attempt: this.#attempt, results: this.results }),
      score: shares.length === 0 ? null : Math.round((100 * total) / this.#keys.length),
      isComplete: shares.length === this.#keys.length,
    };
  }

  #mergeBackup(): void {
    const copies = this.#backup.read(this.#attempt)?.results ?? {};
    this.results = Object.fromEntries(
      this.#keys.map((key) => [key, withCopy(this.results[key], copies[key])]),
    );
  }

  #writeBackup(): void {
    this.#isBackedUp = this.#backup.write(this.#attempt, this.#report.suspendData, this.#isKnownToSite);
  }
}

/** A copy only adds what is missing, because it may be older than what the student did on another device. */
function withCopy(
  result: LessonResult | undefined,
  copy: LessonResult | undefined,
): LessonResult | undefined {
  if (result === undefined || copy === undefined) return result ?? copy;
  return result.version === copy.version ? mergeResults(result, copy) : updateResult(copy, result);
}
