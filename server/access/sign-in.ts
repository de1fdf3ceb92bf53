import { hmac } from '@noble/hashes/hmac.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { platform } from '#platform';
import type { Clock } from '#server/base/clock.ts';
import { KeyedBuckets, TokenBucket } from '#server/base/token-bucket.ts';
import { hashSecret, isSecret, looksLikeSecret } from '#server/base/secrets.ts';

/** Lectern computers are shared, so a sign-in lasts one teaching day. */
const TOKEN_LIFETIME_MS = 12 * 3600 * 1000;
/** An expiry in seconds, a nonce and a signature. The dots set it apart from class secrets and seat tokens. */
const TOKEN = /^signin\.(\d{1,12})\.([0-9a-f]{8})[0-9a-f]{32}$/;
const WRONG_PER_MINUTE = { oneAddress: 10, allAddresses: 100 };

export type SignInResult = 'accepted' | 'wrong' | 'too-fast';

/** The hashes of the tokens that have been signed out. Both methods throw StoreError. */
export interface RevokedTokens {
  has(hash: string): Promise<boolean>;
  /** `expires`: when the token expires and can be forgotten, in milliseconds since 1970. */
  add(hash: string, expires: number): Promise<void>;
}

/**
 * Checks INSTRUCTOR_PASSWORD, and issues tokens in its place. A token is an expiry time signed with a key derived from
 * the password: every server with that password accepts it, until it is signed out or the password changes.
 */
export class SignIn {
  readonly #clock: Clock;
  readonly #secret: { readonly hash: string; readonly key: Uint8Array } | null;
  readonly #revoked: RevokedTokens | undefined;
  readonly #looksLikeSecret: boolean;
  /** Counted apart, so that a script with an outdated password cannot lock the form. */
  readonly #wrong: Readonly<Record<'form' | 'bearer', WrongPasswords>>;

  constructor(password: string | undefined, clock: Clock, revoked?: RevokedTokens) {
    this.#clock = clock;
    this.#revoked = revoked;
    this.#wrong = { form: new WrongPasswords(clock), bearer: new WrongPasswords(clock) };
    const normal = password?.normalize();
    this.#looksLikeSecret = looksLikeSecret(normal ?? '');
    // A slow key derivation keeps a stolen token from revealing the password.
    this.#secret =
      normal === undefined
        ? null
        : {
            hash: hashSecret(normal),
            key: scrypt(normal, 'quorum-call sign-in', { N: 2 ** 14, r: 8, p: 1 }),
          };
  }

  get isRequired(): boolean {
    return this.#secret !== null;
  }

  /** A right password is refused too while the limit is reached, or the limit would not slow guessing. */
  checkPassword(password: string, address: string, source: 'form' | 'bearer'): SignInResult {
    if (!this.#wrong[source].allows(address)) return 'too-fast';
    // No password begins or ends with a space, but one that is pasted often does.
    if (this.#secret !== null && isSecret(password.trim().normalize(), this.#secret.hash)) return 'accepted';
    this.#wrong[source].count(address);
    return 'wrong';
  }

  /**
   * Checks a token or the password itself. Tokens cannot be guessed, so they are never rate-limited. Nor is a
   * class's secret or seat token a guess at the password. If the password has their form too, `isClassProof` decides.
   */
  async checkBearer(bearer: string, address: string, isClassProof: () => boolean): Promise<SignInResult> {
    if (TOKEN.test(bearer)) return (await this.isValidToken(bearer)) ? 'accepted' : 'wrong';
    if (looksLikeSecret(bearer) && (!this.#looksLikeSecret || isClassProof())) return 'wrong';
    return this.checkPassword(bearer, address, 'bearer');
  }

  /** Throws StoreError. */
  async isValidToken(token: string): Promise<boolean> {
    return this.#expiryOf(token) !== null && (await this.#revoked?.has(hashSecret(token))) !== true;
  }

  /** `expires`: in milliseconds since 1970. */
  issueToken(): { readonly token: string; readonly expires: number } {
    const seconds = Math.floor((this.#clock.wall() + TOKEN_LIFETIME_MS) / 1000);
    // Without a nonce, two sign-ins in one second would share a token, and so be signed out together.
    return { token: this.#sign(seconds, bytesToHex(platform.randomBytes(4))), expires: seconds * 1000 };
  }

  /** Does nothing unless this is a token that has not expired. Throws StoreError. */
  async signOut(token: string): Promise<void> {
    const expires = this.#expiryOf(token);
    if (expires !== null) await this.#revoked?.add(hashSecret(token), expires);
  }

  /** Null if the token was not signed with this password, or has expired. */
  #expiryOf(token: string): number | null {
    const [, seconds = '0', nonce = ''] = TOKEN.exec(token) ?? [];
    const expires = Number(seconds) * 1000;
    if (!this.isRequired || expires <= this.#clock.wall()) return null;
    return isSecret(token, hashSecret(this.#sign(Number(seconds), nonce))) ? expires : null;
  }

  #sign(seconds: number, nonce: string): string {
    if (this.#secret === null) throw new RangeError('tokens need a password');
    const signed = `${seconds}.${nonce}`;
    const signature = bytesToHex(hmac(sha256, this.#secret.key, utf8ToBytes(signed)));
    return `signin.${signed}${signature.slice(0, 32)}`;
  }
}

class WrongPasswords {
  readonly #clock: Clock;
  readonly #byAddress = new KeyedBuckets(WRONG_PER_MINUTE.oneAddress / 60, WRONG_PER_MINUTE.oneAddress);
  readonly #total: TokenBucket;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#total = new TokenBucket(
      WRONG_PER_MINUTE.allAddresses / 60,
      WRONG_PER_MINUTE.allAddresses,
      clock.now(),
    );
  }

  allows(address: string): boolean {
    const now = this.#clock.now();
    return this.#byAddress.has(address, now) && this.#total.has(now);
  }

  count(address: string): void {
    const now = this.#clock.now();
    this.#byAddress.take(address, now);
    this.#total.take(now);
  }
}
