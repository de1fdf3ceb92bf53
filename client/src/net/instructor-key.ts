import { pathOf } from '#client/src/ui/router.ts';
import { readStorage, listStorage, writeStorage } from '#client/src/ui/storage.ts';

const PREFIX = 'instructor:';
const SAVED_PREFIX = 'instructor-kept:';
/** Secrets that this page has used, by room code: a fallback for browsers without storage. */
const usedSecrets = new Map<string, string>();

/** Every instructor secret that this browser has. */
export function knownSecrets(): string[] {
  return [...new Set([...usedSecrets.values(), ...listStorage(PREFIX).map(({ text }) => text)])];
}

/** The room codes of the classes whose instructor secret this browser has. */
export function codesWithSecret(): string[] {
  const stored = listStorage(PREFIX).map(({ name }) => name.slice(PREFIX.length));
  return [...new Set([...usedSecrets.keys(), ...stored])];
}

/** Removes every instructor secret from this browser. */
export function forgetSecrets(): void {
  usedSecrets.clear();
  for (const { name } of [...listStorage(PREFIX), ...listStorage(SAVED_PREFIX)]) writeStorage(name, null);
}

/** One classroom's instructor secret in this browser's storage. */
export class InstructorKey {
  readonly #code: string;

  constructor(code: string) {
    this.#code = code;
  }

  /** Reads the secret from the URL fragment, or else from storage. */
  read(url: Location): string | null {
    return readKey(url.hash) ?? readStorage(this.#storageKey);
  }

  /** The secret that this browser has stored, or that this page has used. */
  get known(): string | null {
    return readStorage(this.#storageKey) ?? usedSecrets.get(this.#code) ?? null;
  }

  /**
   * Stores a secret and removes it from the URL, because consoles get projected by mistake. Call it only after the
   * server has accepted the secret: a mistyped link must not overwrite a valid one.
   */
  accept(secret: string, url: Location): void {
    if (this.store(secret)) removeKeyFromAddress(url);
  }

  /** Returns false if storage is unavailable. */
  store(secret: string): boolean {
    usedSecrets.set(this.#code, secret);
    writeStorage(this.#storageKey, secret);
    return readStorage(this.#storageKey) === secret;
  }

  /** The private link that opens the console on any device. */
  linkTo(secret: string, origin: string): string {
    return `${origin}${pathOf({ name: 'console', code: this.#code })}#${secret}`;
  }

  /** True once the instructor has confirmed saving the link with this secret. */
  isSaved(secret: string): boolean {
    return readStorage(this.#savedFlagKey) === fingerprint(secret);
  }

  markSaved(secret: string): void {
    writeStorage(this.#savedFlagKey, fingerprint(secret));
  }

  get #storageKey(): string {
    return PREFIX + this.#code;
  }

  get #savedFlagKey(): string {
    return SAVED_PREFIX + this.#code;
  }
}

export function removeKeyFromAddress(url: Location): void {
  if (url.hash !== '') history.replaceState(null, '', url.pathname + url.search);
}

/** A secret out of what a person pastes: the whole private link, its fragment, or the secret itself. */
export function readKey(text: string): string | null {
  const candidate = text.trim().split('#').at(-1) ?? '';
  return /^[A-Za-z0-9_-]{20,64}$/.test(candidate) ? candidate : null;
}

/** A prefix identifies the secret. It needs no hashing, because it is stored next to the secret itself. */
function fingerprint(secret: string): string {
  return secret.slice(0, 6);
}
