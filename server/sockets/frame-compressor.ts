import {
  COPY_BASE,
  COPY_MAX,
  COPY_MIN,
  DICTIONARY_LENGTH,
  WINDOW,
} from '../../shared/wire/compressed-frames.ts';
import type { ServerPayload } from '../../shared/wire/events.ts';

/** A shorter message compresses much better together with its frame. */
const BATCH_LENGTH_MIN = 500;
const HASH_BITS = 10;
/** By the hash of four bytes: where they last occurred. Cleared for each frame. */
const positions = new Int32Array(1 << HASH_BITS);

/** Compresses one connection's frames, in the format of `shared/wire/compressed-frames.ts`. */
export class FrameCompressor {
  #dictionary = '';

  compress(frame: ServerPayload<'frame'>): string {
    const dictionary = this.#dictionary;
    if (frame.inputs.some((value) => compressedBatch(value) !== null)) {
      this.#dictionary = '';
      return aroundBatches(frame);
    }
    const json = asciiJson(frame);
    this.#dictionary = json.slice(0, DICTIONARY_LENGTH);
    return compress(json, dictionary);
  }
}

const batches = new WeakMap<object, string | null>();

/** A hub sends one large, frozen message to hundreds of nodes, so that is compressed only once. Null for other values. */
function compressedBatch(value: unknown): string | null {
  if (typeof value !== 'object' || value === null || !Object.isFrozen(value)) return null;
  let compressed = batches.get(value);
  if (compressed === undefined) {
    const json = asciiJson(value);
    compressed = json.length < BATCH_LENGTH_MIN ? null : compress(json, '');
    batches.set(value, compressed);
  }
  return compressed;
}

/** Repetitions are relative, so compressed pieces can be joined. The little that surrounds them stays as it is. */
function aroundBatches({ inputs, ...rest }: ServerPayload<'frame'>): string {
  const pieces = inputs.map((value) =>
    typeof value === 'number' ? value : (compressedBatch(value) ?? asciiJson(value)),
  );
  return `${asciiJson(rest).slice(0, -1)},"inputs":[${pieces.join()}]}`;
}

function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Greedy LZ77. Both texts are ASCII. */
function compress(text: string, dictionary: string): string {
  const bytes = Buffer.from(dictionary + text, 'latin1');
  const start = dictionary.length;
  const utf16 = Buffer.allocUnsafe(2 * text.length);
  let written = 0;
  positions.fill(-WINDOW - 1);
  for (let at = 0; at < start; at++) positions[hashAt(bytes, at)] = at;
  for (let at = start; at < bytes.length;) {
    const hash = hashAt(bytes, at);
    const from = positions[hash] ?? 0;
    positions[hash] = at;
    const limit = at - from > WINDOW ? 0 : Math.min(COPY_MAX, bytes.length - at);
    let length = 0;
    while (length < limit && bytes[from + length] === bytes[at + length]) length++;
    const isCopy = length >= COPY_MIN;
    const code = isCopy ? COPY_BASE + (length - COPY_MIN) * WINDOW + (at - from - 1) : (bytes[at] ?? 0);
    utf16[written++] = code & 0xff;
    utf16[written++] = code >> 8;
    at += isCopy ? length : 1;
  }
  return utf16.toString('utf16le', 0, written);
}

function hashAt(bytes: Buffer, at: number): number {
  if (at + COPY_MIN > bytes.length) return 0;
  const word =
    (bytes[at] ?? 0) |
    ((bytes[at + 1] ?? 0) << 8) |
    ((bytes[at + 2] ?? 0) << 16) |
    ((bytes[at + 3] ?? 0) << 24);
  return Math.imul(word, 0x9e3779b1) >>> (32 - HASH_BITS);
}
