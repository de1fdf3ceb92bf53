import { untrack } from 'svelte';
import type { TextScope } from '#shared/text/scope.ts';
import { mixedLesson } from './lesson-text.ts';

/** A text for the live region. The number lets the same text be announced again. */
type Announcement = {
  readonly number: number;
  readonly text: string;
  /** Of a lesson with several languages on the page. The text may outlast that lesson. */
  readonly scope?: TextScope | undefined;
};

/** A screen reader does not speak a text that is removed at once. Real milliseconds. */
const NARRATION_KEPT_MS = 2000;

class Announcements {
  #count = 0;
  #narratedAt = -Infinity;
  polite = $state.raw<Announcement>({ number: 0, text: '' });
  assertive = $state.raw<Announcement>({ number: 0, text: '' });
  /** What the screen says. It comes a moment after the event that changed the screen, and must not replace its text. */
  narration = $state.raw<Announcement>({ number: 0, text: '' });

  say(text: string, how: 'polite' | 'assertive' | 'narration'): void {
    // Old announcements are removed: nobody who looks the page through should find that time still stands.
    const removed = { number: this.#count, text: '' };
    if (how === 'narration') this.#narratedAt = performance.now();
    else this.polite = this.assertive = removed;
    if (performance.now() - this.#narratedAt > NARRATION_KEPT_MS) this.narration = removed;
    this[how] = { number: ++this.#count, text, scope: untrack(mixedLesson) };
  }
}

export const announcements = new Announcements();

/**
 * Says something once to whoever listens instead of looking. Assertive only for what cannot wait: a lost
 * connection, everybody held.
 */
export function announce(text: string, how: 'polite' | 'assertive' = 'polite'): void {
  announcements.say(text, how);
}
