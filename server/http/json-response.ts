import { gzipSync, strToU8 } from 'fflate';
import type { ApiResponse } from './route.ts';

/** Below this many characters, compression saves a phone less time than it costs the server. */
const COMPRESSED_FROM = 16_384;

/** A serialised response that can be sent many times. A large one is also compressed. */
export function jsonResponse(value: unknown): ApiResponse {
  const text = JSON.stringify(value);
  return {
    status: 200,
    headers: { 'Content-Type': 'application/json; charset=utf-8' },
    text,
    ...(text.length >= COMPRESSED_FROM && { gzip: gzipSync(strToU8(text), { level: 1, mtime: 0 }) }),
  };
}
