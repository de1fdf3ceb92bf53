import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { CHAIN_START } from '#shared/recording/codec.ts';
import { setSha256, chainHash } from '#shared/recording/chain.ts';

test('the platform chains lines as a browser does', () => {
  let hashes = 0;
  setSha256((text) => {
    hashes++;
    return createHash('sha256').update(text).digest('hex');
  });
  const texts = ['', 'text', 'Zoë 🙂', 'half a sign \ud83d', 'x'.repeat(100_000)];
  for (const text of texts) {
    const inBrowsers = bytesToHex(sha256(utf8ToBytes(`${CHAIN_START}\n${text}`)));
    expect(chainHash(CHAIN_START, text)).toBe(inBrowsers.slice(0, CHAIN_START.length));
  }
  expect(hashes).toBe(texts.length);
});
