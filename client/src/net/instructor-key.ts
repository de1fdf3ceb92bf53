import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { pathOf } from '#client/src/ui/router.ts';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { newRequestId } from './request-id.ts';

/** The secret: in local storage if the browser remembers it, and in session storage if only a tab has it. */
const SECRET = 'instructor:';
/** Marks the secret whose link the instructor has saved. It is in the same storage as that secret. */
const SAVED = 'instructor-kept:';
/** Marks a secret that the browser remembers only until its link is saved. */
const UNTIL_SAVED = 'instructor-until-saved:';
/**
 * A random token in both storages. A tab's secret is valid only while the two are equal, so removing the one in local
 * storage reaches every tab, even one that is asleep, or closed and reopened later.
 */
const TAB_PERMIT = 'instructor-tabs:';

/** Secrets that the browser refused to store, by room code. */
const unstored = new Map<string, string>();
/** The room codes whose secrets this page has used. */
const used = new Set<string>();

/** Every instructor secret that this tab can use. */
export function knownSecrets(): string[] {
  return codesWithSecret().flatMap((code) => new InstructorKey(code).known ?? []);
}

/** The room codes of the classes whose instructor secret this tab can use. */
export function codesWithSecret(): string[] {
  return codesInBrowser().filter((code) => new InstructorKey(code).known !== null);
}

/** The room codes of the classes whose instructor secret this tab or another one may have. */
export function codesInBrowser(): string[] {
  return [...new Set([...used, ...codesOf(SECRET), ...codesOf(SECRET, 'tab'), ...codesOf(TAB_PERMIT)])];
}

/** Removes this tab's copies of the secrets that have been forgotten since the last call. Returns their room codes. */
export function dropForgottenSecrets(): string[] {
  const codes = [...new Set([...used, ...codesOf(SECRET, 'tab')])];
  const forgotten = codes.filter((code) => new InstructorKey(code).known === null);
  for (const code of forgotten) {
    removeTabCopy(code);
    used.delete(code);
  }
  return forgotten;
}

export function hasTabSecrets(): boolean {
  return codesOf(SECRET, 'tab').length > 0;
}

/** One classroom's instructor secret in this browser's storage. */
export class InstructorKey {
  readonly #code: string;

  constructor(code: string) {
    this.#code = parseRoomCode(code) ?? code;
  }

  /** Reads the secret from the URL fragment, or else from storage. */
  read(url: Location): string | null {
    return readKey(url.hash) ?? this.known;
  }

  /** The secret that this tab or this browser has. */
  get known(): string | null {
    const secret = unstored.get(this.#code) ?? this.#inTab ?? this.#remembered;
    if (secret !== null) used.add(this.#code);
    return secret;
  }

  /** How long the browser keeps the known secret. */
  get lifetime(): 'tab' | 'until-saved' | 'remembered' {
    if (this.#remembered === null || this.#remembered !== this.known) return 'tab';
    return readStorage(UNTIL_SAVED + this.#code) === null ? 'remembered' : 'until-saved';
  }

  /** Whether the browser will have no secret of this class once this tab is closed. */
  get isOnlyInTab(): boolean {
    return this.#remembered === null && this.known !== null;
  }

  /**
   * Keeps a secret that came by a link for as long as this tab, and removes it from the URL, because consoles get
   * projected by mistake. Call it only after the server has accepted the secret: a mistyped link must not replace a
   * valid one.
   */
  accept(secret: string, url: Location): void {
    if (secret !== this.known) this.#keepInTab(secret);
    if (!unstored.has(this.#code)) removeKeyFromAddress(url);
  }

  /** Remembers a secret until it is forgotten. Returns false if storage is unavailable. */
  store(secret: string): boolean {
    const wasSaved = this.isSaved(secret);
    writeStorage(SECRET + this.#code, secret);
    if (this.#remembered !== secret) {
      this.#keepInTab(secret);
      return false;
    }
    used.add(this.#code);
    removeTabCopy(this.#code);
    writeStorage(TAB_PERMIT + this.#code, null);
    writeStorage(UNTIL_SAVED + this.#code, null);
    writeStorage(SAVED + this.#code, wasSaved ? fingerprint(secret) : null);
    return true;
  }

  /** Takes a changed or recovered secret. Nobody has its link yet, so it has to outlast this tab. */
  replace(secret: string): void {
    const wasRemembered = this.lifetime === 'remembered';
    if (this.store(secret) && !wasRemembered) writeStorage(UNTIL_SAVED + this.#code, 'yes');
  }

  /** Removes the secret from this browser. Other tabs cannot use their copies from now on. */
  forget(): void {
    removeTabCopy(this.#code);
    this.#removeRemembered();
    writeStorage(TAB_PERMIT + this.#code, null);
  }

  /** The private link that opens the console on any device. */
  linkTo(secret: string, origin: string): string {
    return `${origin}${pathOf({ name: 'console', code: this.#code })}#${secret}`;
  }

  /** True once the instructor has confirmed saving the link with this secret. */
  isSaved(secret: string): boolean {
    const name = SAVED + this.#code;
    return [readStorage(name), readStorage(name, 'tab')].includes(fingerprint(secret));
  }

  markSaved(secret: string): void {
    if (this.lifetime === 'until-saved' && secret === this.#remembered) {
      this.#keepInTab(secret);
      this.#removeRemembered();
    }
    writeStorage(SAVED + this.#code, fingerprint(secret), secret === this.#remembered ? 'browser' : 'tab');
  }

  get #remembered(): string | null {
    return readStorage(SECRET + this.#code);
  }

  get #inTab(): string | null {
    const permit = TAB_PERMIT + this.#code;
    return readStorage(permit, 'tab') === readStorage(permit)
      ? readStorage(SECRET + this.#code, 'tab')
      : null;
  }

  #keepInTab(secret: string): void {
    const permit = TAB_PERMIT + this.#code;
    if (readStorage(permit) === null) writeStorage(permit, newRequestId());
    writeStorage(permit, readStorage(permit), 'tab');
    writeStorage(SECRET + this.#code, secret, 'tab');
    if (this.#inTab === secret) unstored.delete(this.#code);
    else unstored.set(this.#code, secret);
    used.add(this.#code);
  }

  #removeRemembered(): void {
    for (const prefix of [SECRET, SAVED, UNTIL_SAVED]) writeStorage(prefix + this.#code, null);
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

function codesOf(prefix: string, scope: 'browser' | 'tab' = 'browser'): string[] {
  // The frames of a solo class can list their tab's entries, but not read them.
  const readable = listStorage(prefix, scope).filter(({ name }) => readStorage(name, scope) !== null);
  return readable.map(({ name }) => name.slice(prefix.length));
}

function removeTabCopy(code: string): void {
  unstored.delete(code);
  for (const prefix of [SECRET, SAVED, TAB_PERMIT]) writeStorage(prefix + code, null, 'tab');
}

/** A prefix identifies the secret. It needs no hashing, because it is stored next to the secret itself. */
function fingerprint(secret: string): string {
  return secret.slice(0, 6);
}
