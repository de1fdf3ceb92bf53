import type { ChallengeId } from '../../../../shared/challenges/rules.ts';
import { TASKS } from '../../../../shared/challenges/tasks.ts';
import { readStorage, writeStorage } from '../../ui/storage.ts';

/** A student's program for one challenge, kept in the browser. */
export class Draft {
  /** The browser has refused to store the latest edit. */
  isUnstored = $state(false);
  hasPassed = $state(false);
  readonly #challenge: ChallengeId;
  readonly #prefix: string;
  #source = $state('');

  /** `prefix` starts the names of its entries in the browser's storage. */
  constructor(challenge: ChallengeId, prefix = 'challenge') {
    this.#prefix = prefix;
    this.#challenge = challenge;
    this.reload();
  }

  get source(): string {
    return this.#source;
  }

  set source(source: string) {
    this.#source = source;
    writeStorage(this.#name('source'), source);
    this.isUnstored = readStorage(this.#name('source')) !== source;
  }

  markPassed(): void {
    this.hasPassed = true;
    writeStorage(this.#name('passed'), 'yes');
  }

  /** Adopts what another tab has stored, unless that would lose an edit. */
  reload(): void {
    if (this.isUnstored) return;
    this.#source = readStorage(this.#name('source')) ?? TASKS[this.#challenge].starter;
    this.hasPassed = readStorage(this.#name('passed')) !== null;
  }

  #name(field: 'source' | 'passed'): string {
    return `${this.#prefix}:${this.#challenge}:${field}`;
  }
}
