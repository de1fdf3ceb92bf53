import { COPY_BASE, COPY_MAX, COPY_MIN, DICTIONARY_LENGTH, WINDOW } from '#shared/wire/compressed-frames.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { EncodedPayload } from './json-parser.ts';

/** A shorter message compresses much better together with its frame. */
const BATCH_LENGTH_MIN = 300;
const HASH_BITS = 10;
/** By the hash of four bytes: where they last occurred. Cleared for each frame. */
const positions = new Int32Array(1 << HASH_BITS);

/** Compresses one connection's frames, in the format of `shared/wire/compressed-frames.ts`. */
export class FrameCompressor {
  #dictionary = '';

  /** Returns the compressed text as a JSON string. Most of a hall's frame is shared, and so is escaped only once. */
  compress(frame: ServerPayload<'frame'>): EncodedPayload {
    const dictionary = this.#dictionary;
    const whole = sharedMessage(frame.inputs);
    if (whole?.isBatch === true || frame.inputs.some((value) => sharedMessage(value)?.isBatch === true)) {
      this.#dictionary = '';
      return new EncodedPayload(aroundInputs(frame, whole?.escaped ?? aroundBatches(frame.inputs)));
    }
    const json = asciiJson(frame);
    this.#dictionary = json.slice(0, DICTIONARY_LENGTH);
    return new EncodedPayload(JSON.stringify(compress(json, dictionary)));
  }
}

/** `escaped`: its JSON, compressed if it is a batch, as part of a JSON string. */
type SharedMessage = { readonly isBatch: boolean; readonly escaped: string };

const sharedMessages = new WeakMap<object, SharedMessage>();

/**
 * A hub sends one frozen message to hundreds of nodes, and a shared run one frozen list of inputs, so those are encoded
 * only once. Null for other values.
 */
function sharedMessage(value: unknown): SharedMessage | null {
  if (typeof value !== 'object' || value === null || !Object.isFrozen(value)) return null;
  let message = sharedMessages.get(value);
  if (message === undefined) {
    const json = asciiJson(value);
    const isBatch = json.length >= BATCH_LENGTH_MIN;
    sharedMessages.set(value, (message = { isBatch, escaped: escaped(isBatch ? compress(json, '') : json) }));
  }
  return message;
}

/** Repetitions are relative, so compressed pieces can be joined. The little that surrounds them stays as it is. */
function aroundBatches(inputs: readonly unknown[]): string {
  const pieces = inputs.map((value) =>
    typeof value === 'number' ? value : (sharedMessage(value)?.escaped ?? escapedJson(value)),
  );
  return `[${pieces.join()}]`;
}

function aroundInputs({ run, now, before, report }: ServerPayload<'frame'>, inputs: string): string {
  const head = escaped(`{"run":${asciiJson(run)},"now":${now},"before":${before},"inputs":`);
  return `"${head}${inputs},\\"report\\":${report}}"`;
}

/** The names of nodes and timers, which are most of a frame's other values. */
const PLAIN_NAME = /^[\w/-]*$/;

function escapedJson(value: unknown): string {
  return typeof value === 'string' && PLAIN_NAME.test(value) ? `\\"${value}\\"` : escaped(asciiJson(value));
}

/** A text as it stands between the quotes of a JSON string. */
function escaped(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}

const NON_ASCII = /[\u0080-\uffff]/;

function asciiJson(value: unknown): string {
  const json = JSON.stringify(value);
  if (!NON_ASCII.test(json)) return json;
  const escape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(new RegExp(NON_ASCII, 'g'), escape);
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
