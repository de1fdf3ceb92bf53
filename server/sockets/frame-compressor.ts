import {
  COPY_BASE,
  COPY_MAX,
  COPY_MIN,
  DICTIONARY_LENGTH,
  WINDOW,
} from '../../shared/wire/compressed-frames.ts';
import type { ServerPayload } from '../../shared/wire/events.ts';

const HASH_BITS = 10;
/** By the hash of four bytes: where they last occurred. Cleared for each frame. */
const positions = new Int32Array(1 << HASH_BITS);

/** Compresses one connection's frames, in the format of `shared/wire/compressed-frames.ts`. */
export class FrameCompressor {
  #dictionary = '';

  compress(frame: ServerPayload<'frame'>): string {
    const json = frameJson(frame);
    const compressed = compress(Buffer.from(this.#dictionary + json, 'latin1'), this.#dictionary.length);
    this.#dictionary = json.slice(0, DICTIONARY_LENGTH);
    return compressed;
  }
}

/** A hub sends one frozen message to hundreds of nodes, so it is serialized only once. */
const sharedJson = new WeakMap<object, string>();

function frameJson(frame: ServerPayload<'frame'>): string {
  if (!frame.inputs.some(isShared)) return asciiJson(frame);
  const { inputs, ...rest } = frame;
  return `${asciiJson(rest).slice(0, -1)},"inputs":[${inputs.map(inputJson).join()}]}`;
}

function isShared(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.isFrozen(value);
}

function inputJson(value: unknown): string {
  if (typeof value === 'number') return String(value);
  if (!isShared(value)) return asciiJson(value);
  let json = sharedJson.get(value);
  if (json === undefined) sharedJson.set(value, (json = asciiJson(value)));
  return json;
}

function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Greedy LZ77 of the bytes from `start` on. The earlier ones are the dictionary. */
function compress(bytes: Buffer, start: number): string {
  const utf16 = Buffer.allocUnsafe(2 * (bytes.length - start));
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
