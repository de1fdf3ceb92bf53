import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';

/** `check` names a suite or a test file. `digest` covers everything that the result depends on. */
type Entry = { readonly check: string; readonly digest: string; readonly hasPassed: boolean };

/**
 * The results of a release's checks, over all attempts. Each is appended at once, from any process, so that an
 * interrupted release loses only the checks that were running.
 */
export class Ledger {
  readonly file: string;

  constructor(file: string) {
    this.file = file;
  }

  record(entry: Entry): void {
    appendFileSync(this.file, lineOf(entry));
  }

  /** Returns a test of whether a check passed when it last ran with the same inputs. */
  readPasses(): (check: string, digest: string) => boolean {
    const latest = new Map(this.#entries().map((entry) => [`${entry.check}\t${entry.digest}`, entry]));
    return (check, digest) => latest.get(`${check}\t${digest}`)?.hasPassed === true;
  }

  countFailures(check: string): number {
    return this.#entries().filter((entry) => entry.check === check && !entry.hasPassed).length;
  }

  /** After a release, only the failures are still of use: they order the checks of the next one. */
  forgetPasses(): void {
    const failures = this.#entries().filter((entry) => !entry.hasPassed);
    writeFileSync(this.file, failures.map(lineOf).join(''));
  }

  #entries(): Entry[] {
    const lines = existsSync(this.file) ? readFileSync(this.file, 'utf8').split('\n') : [];
    return lines.flatMap((line) => {
      const [check = '', digest = '', result] = line.split('\t');
      const isComplete = result === 'passed' || result === 'failed';
      return isComplete ? [{ check, digest, hasPassed: result === 'passed' }] : [];
    });
  }
}

/** The line break comes first, so that a line which was cut short does not spoil the next. */
function lineOf({ check, digest, hasPassed }: Entry): string {
  return `\n${check}\t${digest}\t${hasPassed ? 'passed' : 'failed'}`;
}
