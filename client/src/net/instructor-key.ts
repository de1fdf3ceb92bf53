import { pathOf } from '../ui/router.ts';
import { readStorage, listStorage, writeStorage } from '../ui/storage.ts';

const PREFIX = 'instructor:';
/** Secrets that this page has used, by room code, for browsers that store nothing. */
const used = new Map<string, string>();

/** Every instructor secret that this browser has. */
export function knownSecrets(): string[] {
  return [...new Set([...used.values(), ...listStorage(PREFIX).map(({ text }) => text)])];
}

/** The instructor's secret of one classroom, as this browser keeps it. */
export class InstructorKey {
  readonly #code: string;

  constructor(code: string) {
    this.#code = code;
  }

  /** The secret: from the address's fragment, or as this browser remembers it. */
  take(place: Location): string | null {
    return readKey(place.hash) ?? readStorage(this.#name);
  }

  /**
   * The room took this secret: it is remembered, and taken out of the address, because consoles are shown on
   * walls by mistake. Not before: a mistyped link must not cost the good key.
   */
  accept(secret: string, place: Location): void {
    if (this.store(secret)) removeKeyFromAddress(place);
  }

  /** False if this browser stores nothing. */
  store(secret: string): boolean {
    used.set(this.#code, secret);
    writeStorage(this.#name, secret);
    return readStorage(this.#name) === secret;
  }

  /** The private link that opens the console anywhere. */
  linkTo(secret: string, origin: string): string {
    return `${origin}${pathOf({ name: 'console', code: this.#code })}#${secret}`;
  }

  /** True once the person has said that they keep the link with this secret. */
  isSaved(secret: string): boolean {
    return readStorage(this.#savedFlagKey) === mark(secret);
  }

  markSaved(secret: string): void {
    writeStorage(this.#savedFlagKey, mark(secret));
  }

  get #name(): string {
    return PREFIX + this.#code;
  }

  get #savedFlagKey(): string {
    return `instructor-kept:${this.#code}`;
  }
}

export function removeKeyFromAddress(place: Location): void {
  if (place.hash !== '') history.replaceState(null, '', place.pathname + place.search);
}

/** A secret out of what a person pastes: the whole private link, its fragment, or the secret itself. */
export function readKey(text: string): string | null {
  const candidate = text.trim().split('#').at(-1) ?? '';
  return /^[A-Za-z0-9_-]{20,64}$/.test(candidate) ? candidate : null;
}

/** Enough to know the secret again; it is beside the secret anyway. */
function mark(secret: string): string {
  return secret.slice(0, 6);
}
