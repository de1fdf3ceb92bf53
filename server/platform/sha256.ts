import { bytesToHex } from '@noble/hashes/utils.js';
import { platform } from '#platform';
import { setSha256 } from '#shared/recording/chain.ts';

/** Makes this thread hash recordings with the platform's SHA-256, which is native on a server. */
export function usePlatformSha256(): void {
  setSha256((text) => {
    const hash = platform.createSha256();
    hash.update(text);
    return bytesToHex(hash.digest());
  });
}
