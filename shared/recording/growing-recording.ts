import { readIncrementally, readRecording, type RecordingReadResult } from './read.ts';
import type { Recording } from './recording.ts';

/** Reads a recording that is still being written. Each read parses only the lines that are new. */
export class GrowingRecording {
  #last: RecordingReadResult | null = null;

  /** `text` begins with that of the last call. Null if even the header is invalid. */
  read(text: string): Recording | null {
    this.#last = this.#readOn(text) ?? readRecording(text);
    return this.#last.recording;
  }

  /** Null if the new lines cannot be read by themselves, as when a checkpoint among them describes an earlier entry. */
  #readOn(text: string): RecordingReadResult | null {
    if (this.#last === null || this.#last.recording === null) return null;
    const { recording, chain, length } = this.#last;
    const { header, entries, checkpoints } = recording;
    const { seq = 0, at = 0 } = entries.at(-1) ?? {};
    const reading = readIncrementally(text.slice(length), { header, chain, seq, at });
    let step = reading.next();
    while (step.done !== true) step = reading.next();
    const added = step.value;
    if (added.recording === null || added.damage !== null) return null;
    return {
      ...added,
      length: length + added.length,
      recording: {
        header,
        entries: [...entries, ...added.recording.entries],
        checkpoints: [...checkpoints, ...added.recording.checkpoints],
      },
    };
  }
}
