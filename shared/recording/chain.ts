import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** The SHA-256 of a text's UTF-8, in hexadecimal. */
export type Sha256 = (text: string) => string;

let hash: Sha256 = (text) => bytesToHex(sha256(utf8ToBytes(text)));

/**
 * Switches the hash chain to the platform's native SHA-256. The JavaScript version takes ten times as long on a large
 * class's checkpoint, and blocks the class meanwhile.
 */
export function setSha256(platform: Sha256): void {
  hash = platform;
}

/** A line's chain hash, from the previous line's hash and its own content. */
export function chainHash(previous: string, text: string): string {
  return hash(`${previous}\n${text}`).slice(0, 32);
}
