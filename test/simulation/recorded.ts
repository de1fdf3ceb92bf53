import { canonical } from '#shared/base/json.ts';
import type { Entry } from '#shared/engine/command.ts';

/** How a process of the server ended: as asked, killed, or with its machine's power. */
export type End = 'stop' | 'kill' | 'power';

type Line = { readonly entry: Entry; readonly text: string };

/** One recording of a class: what screens were shown of it, and what is on the disk. */
export class Recorded {
  /** Entries by their place in the recording, and the raw text of each as it came last. */
  readonly #shown = new Map<number, { readonly text: string; readonly raw: string }>();
  /** Virtual time that anybody was shown. */
  shownTo = 0;
  /** How much of it a server that has started must not go back behind. */
  keptTo = 0;
  /** The place of each reference on the disk, as of the last audit. */
  readonly seqs = new Map<string, number>();
  #audited: { readonly bytes: Buffer; readonly entries: readonly Line[] } = {
    bytes: Buffer.alloc(0),
    entries: [],
  };

  show(entries: readonly Entry[]): string | null {
    for (const entry of entries) {
      const raw = JSON.stringify(entry);
      const before = this.#shown.get(entry.seq);
      if (before?.raw === raw) continue;
      const text = canonical(entry);
      if (before !== undefined && before.text !== text) {
        return `entry ${entry.seq} was shown as ${before.text} and is ${text} now`;
      }
      this.#shown.set(entry.seq, { text, raw });
    }
    return null;
  }

  wasShown(seq: number, ref: string): boolean {
    return this.#shown.get(seq)?.text.includes(ref) === true;
  }

  /** Compares the file with what was shown, while no server runs. Returns what is wrong. */
  audit(bytes: Buffer, end: End): string | null {
    let entries: readonly Line[];
    try {
      entries = this.#read(bytes);
    } catch (error) {
      return `it cannot be read after a ${end}: ${String(error)}`;
    }
    const { seqs } = this;
    seqs.clear();
    for (const { entry } of entries) {
      const { ref, seq } = entry;
      if (ref === null) continue;
      if (seqs.has(ref)) return `${ref} is recorded twice: as entries ${seqs.get(ref)} and ${seq}`;
      seqs.set(ref, seq);
    }
    return this.#auditShown(entries, end) ?? this.#auditTime(entries, end);
  }

  #auditShown(entries: readonly Line[], end: End): string | null {
    for (const [seq, { text }] of this.#shown) {
      const recorded = entries[seq - 1];
      if (recorded !== undefined && recorded.text !== text) {
        return `entry ${seq} was shown as ${text} and is ${recorded.text} after a ${end}`;
      }
      if (recorded !== undefined) continue;
      if (end !== 'power')
        return `entry ${seq} was shown and is lost after a ${end}: there are ${entries.length}`;
      this.#shown.delete(seq);
    }
    return null;
  }

  /** No moment may be shown that the recording does not promise to have been. */
  #auditTime(entries: readonly Line[], end: End): string | null {
    let horizon = 0;
    for (const { entry } of entries) {
      const { at, command } = entry;
      horizon = Math.max(horizon, at, command.kind === 'horizon' ? command.until : 0);
    }
    if (end === 'power') this.shownTo = Math.min(this.shownTo, horizon);
    this.keptTo = this.shownTo;
    return this.shownTo > horizon ? `time ${this.shownTo} was shown, and ${horizon} is promised` : null;
  }

  /** The entries in a recording. What was read before is not read again, as long as it is the same. */
  #read(bytes: Buffer): readonly Line[] {
    const known = this.#audited;
    const isLonger =
      bytes.length >= known.bytes.length && bytes.subarray(0, known.bytes.length).equals(known.bytes);
    const entries = isLonger ? [...known.entries] : [];
    const start = isLonger ? known.bytes.length : 0;
    // A loss of power may leave half a line at the end, or a hole: what lies behind was promised to nobody.
    const hole = bytes.indexOf(0, start);
    const end = bytes.lastIndexOf('\n', hole < 0 ? bytes.length : hole) + 1;
    for (const line of bytes.toString('utf8', start, Math.max(start, end)).split('\n')) {
      // The server itself judges its lines; here it is only about what they say.
      if (!line.includes('"line":"entry"')) continue;
      const { seq, at, command, ref } = JSON.parse(line) as Entry;
      const entry = { seq, at, command, ref };
      entries.push({ entry, text: canonical(entry) });
    }
    this.#audited = { bytes: Buffer.from(bytes.subarray(0, end)), entries };
    return entries;
  }
}
