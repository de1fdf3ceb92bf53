import { platform } from '#platform';

/** A secret for a URL or a browser's memory. */
export function newSecret(bytes: 16 | 32): string {
  return base64url(platform.randomBytes(bytes));
}

/** The form in which a secret is kept, so that nobody who reads the disk can use it. */
export function hashSecret(secret: string): string {
  const hash = platform.createSha256();
  hash.update(secret);
  return base64url(hash.digest());
}

/** Compares in a time that does not tell how much was right. */
export function isSecret(given: string, hash: string): boolean {
  const encoder = new TextEncoder();
  const [a, b] = [encoder.encode(hashSecret(given)), encoder.encode(hash)];
  return a.length === b.length && platform.timingSafeEqual(a, b);
}

/** A uniform integer from 0 to `bound - 1` that nobody can foretell. */
export function drawBelow(bound: number): number {
  return platform.randomInt(bound);
}

function base64url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}
