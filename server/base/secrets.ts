import { platform } from '#platform';

/** A secret for a URL or browser storage. */
export function newSecret(bytes: 16 | 32): string {
  return base64url(platform.randomBytes(bytes));
}

/** Whether a text has the form that `newSecret` gives. */
export function looksLikeSecret(text: string): boolean {
  return /^(?:[\w-]{21}[AQgw]|[\w-]{42}[AEIMQUYcgkosw048])$/.test(text);
}

/** Secrets are stored hashed, so that reading the disk does not reveal them. */
export function hashSecret(secret: string): string {
  const hash = platform.createSha256();
  hash.update(secret);
  return base64url(hash.digest());
}

/** Compares in constant time. */
export function isSecret(given: string, hash: string): boolean {
  const encoder = new TextEncoder();
  const [a, b] = [encoder.encode(hashSecret(given)), encoder.encode(hash)];
  return a.length === b.length && platform.timingSafeEqual(a, b);
}

/** An unpredictable uniform integer from 0 to `bound - 1`. */
export function drawBelow(bound: number): number {
  return platform.randomInt(bound);
}

function base64url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}
