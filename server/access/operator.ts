import { hashSecret, isSecret, newSecret } from '#server/base/secrets.ts';

/**
 * Identifies the operator: whoever can read the server's terminal. The terminal shows a token, which one browser
 * exchanges for a session. The token is then worthless, so it may stay on the screen and in the browser's history.
 * Neither outlasts the process.
 */
export class Operator {
  #tokenHash: string | null = null;
  #sessionHash: string | null = null;
  #onSignOut: (() => void) | null = null;

  /** Replaces any earlier token. Show it only on a terminal. */
  issueToken(): string {
    const token = newSecret(16);
    this.#tokenHash = hashSecret(token);
    return token;
  }

  /** Exchanges the token for a session. Null if the token is wrong or has been used. */
  redeem(token: string): string | null {
    if (this.#tokenHash === null || !isSecret(token, this.#tokenHash)) return null;
    const session = newSecret(32);
    this.#tokenHash = null;
    this.#sessionHash = hashSecret(session);
    return session;
  }

  isSession(bearer: string | null): boolean {
    return bearer !== null && this.#sessionHash !== null && isSecret(bearer, this.#sessionHash);
  }

  /** Does nothing unless `bearer` is the session. */
  signOut(bearer: string | null): void {
    if (!this.isSession(bearer)) return;
    this.#sessionHash = null;
    this.#onSignOut?.();
  }

  onSignOut(listener: () => void): void {
    this.#onSignOut = listener;
  }
}
