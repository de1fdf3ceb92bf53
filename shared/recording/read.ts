import { CHAIN_START, decodeLine, isIntact, LineError, type Line } from './codec.ts';
import type { Header } from '../engine/header.ts';
import type { Recording } from './recording.ts';

/** What is wrong with a recording, and where: lines count from 1. */
export type Damage = {
  readonly line: number;
  readonly code: LineError['code'] | 'order' | 'header' | 'too-large';
  readonly message: string;
  /**
   * The file ends in the middle of a line or has a hole near its end, as when the machine stopped while writing:
   * everything that was ever acknowledged is before it. Anything else that is wrong is corruption.
   */
  readonly torn: boolean;
};

export type Reading = {
  /** The valid lines from the start on; null when not even the header is valid. */
  readonly recording: Recording | null;
  /** The chain value of the last valid line: what the next line is chained to. */
  readonly chain: string;
  /** How many characters the valid lines take, with their line breaks. */
  readonly length: number;
  readonly damage: Damage | null;
};

/** A recording of a long lesson with 300 nodes is some 50 MB; what is far beyond is not a recording. */
const CHARACTERS_MAX = 256 * 1024 * 1024;

/** Nobody leaves a class alone for longer, virtual milliseconds; a recording that claims so would fold for hours. */
const SILENCE_MAX = 24 * 3_600_000;

/** Bytes at the end of a recording that no sync may have saved yet, at most. */
export const UNSYNCED_MAX = 1024 * 1024;

/**
 * A place in a recording: so many bytes are before it, the last entry there has this number and this virtual time at most,
 * and the next line follows from this chain value.
 */
export type Place = Start & { readonly bytes: number; readonly chain: string };
type Start = { readonly seq: number; readonly at: number };

/** Where reading begins instead of the first line. */
export type Middle = Omit<Place, 'bytes'> & { readonly header: Header };

/** Characters read between two pauses: a few milliseconds of work. */
const PAUSE_EVERY = 512 * 1024;

/** Reads a recording as far as it is valid. Never throws: what is wrong is in `damage`. */
export function readRecording(text: string): Reading {
  const reading = readIncrementally(text, null);
  for (;;) {
    const { done, value } = reading.next();
    if (done === true) return value;
  }
}

/**
 * Reads a recording, or the rest of one, and pauses every now and then, so that a server can do other things. The lines
 * of `damage` are counted as if nothing were before the rest.
 */
export function* readIncrementally(text: string, from: Middle | null): Generator<void, Reading> {
  if (text.length > CHARACTERS_MAX) {
    const message = `is longer than ${CHARACTERS_MAX} characters`;
    return {
      recording: null,
      chain: CHAIN_START,
      length: 0,
      damage: damageAt(1, 'too-large', message, false),
    };
  }
  let recording: Recording | null = from && { header: from.header, entries: [], checkpoints: [] };
  let chain = from?.chain ?? CHAIN_START;
  let start = 0;
  let pauseAt = PAUSE_EVERY;
  for (let number = 1; start < text.length; number++) {
    const end = text.indexOf('\n', start);
    const lineText = end < 0 ? text.slice(start) : text.slice(start, end);
    if (end < 0 && !isIntact(lineText, chain)) {
      // Only a write that was cut short leaves a line without its break, and then the line is a beginning.
      const torn = !isIntact(lineText.slice(0, -1), chain);
      const message = torn ? 'the file ends in the middle of this line' : 'the line break was changed';
      return { recording, chain, length: start, damage: damageAt(number, 'not-json', message, torn) };
    }
    try {
      const decoded = decodeLine(lineText, chain);
      recording = extend(recording, decoded.line, from ?? BEGINNING);
      chain = decoded.chain;
    } catch (error) {
      if (error instanceof LineError || error instanceof OrderError) {
        const torn = hasHole(lineText) && text.length - start <= UNSYNCED_MAX;
        const damage = damageAt(number, error.code, error.message, torn);
        return { recording, chain, length: start, damage };
      }
      if (error instanceof RangeError) {
        const damage = damageAt(number, 'schema', 'is nested too deeply', false);
        return { recording, chain, length: start, damage };
      }
      throw error;
    }
    start = end < 0 ? text.length : end + 1;
    if (start < pauseAt) continue;
    pauseAt = start + PAUSE_EVERY;
    yield;
  }
  const damage = recording === null ? damageAt(1, 'header', 'the file is empty', false) : null;
  return { recording, chain, length: start, damage };
}

/** The header in a recording's first line; null when it has none. */
export function readHeader(text: string): Header | null {
  try {
    const { line } = decodeLine(text, CHAIN_START);
    return line.line === 'header' ? extend(null, line, BEGINNING).header : null;
  } catch {
    return null;
  }
}

/**
 * Whether a part of a line never reached the disk, while a later one did, before the power went: it reads as zeros. A
 * sync saves everything before it, so nothing that was promised lies behind. A flipped bit makes a single zero at most,
 * and a hole of one byte begins or ends its line.
 */
function hasHole(line: string): boolean {
  return line.startsWith('\0') || line.endsWith('\0') || line.includes('\0\0');
}

function damageAt(line: number, code: Damage['code'], message: string, torn: boolean): Damage {
  return { line, code, message, torn };
}

/** A valid line in a place where it cannot stand. */
class OrderError extends Error {
  readonly code = 'order';
}

const BEGINNING: Start = { seq: 0, at: 0 };

/** `start`: what was before the first line of `recording`. */
function extend(recording: Recording | null, line: Line, start: Start): Recording {
  if (line.line === 'header') {
    if (recording !== null) throw new OrderError('is a second header');
    const { line: _, ...header } = line;
    return { header, entries: [], checkpoints: [] };
  }
  if (recording === null) throw new OrderError('comes before the header');
  const { entries, checkpoints } = recording;
  const late = line.line === 'checkpoint' ? (line.late ?? 0) : 0;
  if (late > entries.length) throw new OrderError(`late: is ${late} after ${entries.length} entries`);
  const last = entries.at(-1 - late) ?? start;
  const at = Math.max(last.at, checkpoints.at(-1)?.at ?? 0);
  if (line.at < at) throw new OrderError(`at: goes back from ${at} to ${line.at}`);
  if (line.at > at + SILENCE_MAX)
    throw new OrderError(`at: jumps by more than 24 hours, from ${at} to ${line.at}`);
  if (line.line === 'entry') {
    const expected = last.seq + 1;
    if (line.seq !== expected) throw new OrderError(`seq: is ${line.seq}, expected ${expected}`);
    const { command } = line;
    if (command.kind === 'horizon' && command.until > line.at + SILENCE_MAX) {
      throw new OrderError(`command.until: is more than 24 hours after ${line.at}`);
    }
    const { line: _, ...entry } = line;
    entries.push(entry);
  } else {
    if (line.seq !== last.seq) throw new OrderError(`seq: is ${line.seq} after entry ${last.seq}`);
    const next = late === 0 ? undefined : entries.at(-late);
    if (next !== undefined && line.at > next.at) {
      throw new OrderError(`at: is ${line.at}, but the following entry ${next.seq} is at ${next.at}`);
    }
    const { line: _, ...checkpoint } = line;
    checkpoints.push(checkpoint);
  }
  return recording;
}
