import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { dropForgottenSecrets } from '#client/src/net/instructor-key.ts';
import { isSignOutEvent } from '#client/src/net/sign-in.ts';
import { writeStorage } from '#client/src/ui/storage.ts';

/** Starts the name of a tab's own entry in the list of recent classes. The room code follows. */
export const TAB_CLASS_ENTRIES = 'recent:';

/** Notices when a teacher's key is forgotten in any tab. Every page loads this, so it imports little. */
class KeyLosses {
  /** Counts forgotten keys and sign-outs. Pages that show a teacher's data are keyed by it, so they start afresh. */
  count = $state(0);
  readonly #countsByCode = $state<Record<string, number>>({});

  /** How often the key of this class has been forgotten. */
  countOf(code: string): number {
    const parsed = parseRoomCode(code);
    return parsed === null ? 0 : (this.#countsByCode[parsed] ?? 0);
  }

  /** Call it when this tab has forgotten something. */
  note(): void {
    this.#dropForgotten();
    this.count++;
  }

  /** Follows what other tabs forget, also while this one is asleep or kept by Back and Forward. Returns how to stop. */
  follow(): () => void {
    const check = (event: Event): void => {
      if (this.#dropForgotten() || isSignOutEvent(event)) this.count++;
    };
    const events = ['storage', 'pageshow', 'visibilitychange'];
    for (const event of events) addEventListener(event, check);
    this.#dropForgotten();
    return () => {
      for (const event of events) removeEventListener(event, check);
    };
  }

  /** True if this tab had a key that has been forgotten. */
  #dropForgotten(): boolean {
    const codes = dropForgottenSecrets();
    for (const code of codes) {
      writeStorage(TAB_CLASS_ENTRIES + code, null, 'tab');
      this.#countsByCode[code] = this.countOf(code) + 1;
    }
    return codes.length > 0;
  }
}

export const keyLosses = new KeyLosses();
