import type { Header } from '#shared/engine/header.ts';
import { Recorded, type End } from './recorded.ts';

type Acknowledged = { readonly ref: string; readonly seq: number | null; readonly isDurable: boolean };

/** One class as people know it: everything that they were told of it, and what its recordings say to that. */
export class Room {
  readonly id: string;
  readonly code: string;
  readonly system: string;
  /** What its students do. */
  readonly workload: string;
  /** By ID. A lesson whose lobby was touched starts over in a new one. */
  readonly recordings = new Map<string, Recorded>();
  readonly #acknowledged = new Map<string, Acknowledged>();
  /** Operations by the reference that they were asked with. */
  readonly #operations = new Map<string, { readonly act: number; readonly id: string }>();
  /** The date has leapt forward, so the seats of those who were not there may have been freed. */
  mayHaveAbsences = false;
  /** The server has freed such a seat, or left out an ended cluster. Whoever returns gets any node, and shares one if none is free. */
  hasHadAbsences = false;
  /** Somebody has asked for the class to end. */
  mayHaveEnded = false;
  /** The instructor has asked for another secret. */
  hasNewSecret = false;
  /** When the instructor last asked to take a node from its student, by the machine's time. */
  readonly askedAway = new Map<string, number>();
  /** Nobody is there before that time of the machine: a break, or the next lesson. */
  breakUntil = 0;

  constructor({ id, system, workload }: Header, code: string) {
    this.id = id;
    this.system = system;
    this.workload = workload;
    this.code = code;
  }

  recording(id: string): Recorded {
    const recorded = this.recordings.get(id) ?? new Recorded();
    this.recordings.set(id, recorded);
    return recorded;
  }

  /** Somebody was told that their command is recorded. If a retry is told another place, both must be true. */
  acknowledge(ref: string, seq: number | null, isDurable: boolean): void {
    this.#acknowledged.set(`${ref} ${seq}`, { ref, seq, isDurable });
  }

  /** Somebody was told which operation theirs has become. Returns what is wrong with that. */
  name(ref: string, act: number, id: string): string | null {
    const before = this.#operations.get(ref);
    this.#operations.set(ref, { act, id });
    return before?.act !== act || before.id === id
      ? null
      : `${ref} was operation ${before.id} and is ${id} now`;
  }

  wasShown(seq: number, ref: string): boolean {
    return [...this.recordings.values()].some((recorded) => recorded.wasShown(seq, ref));
  }

  /**
   * Compares the recordings on the disk, by ID, with what people were told, while no server runs. `onLost`: told of
   * operations that went with the power, which is documented. Returns what is wrong.
   */
  audit(files: ReadonlyMap<string, Buffer>, end: End, onLost: () => void): string | null {
    for (const id of new Set([...this.recordings.keys(), ...files.keys()])) {
      const fault = this.recording(id).audit(files.get(id) ?? Buffer.alloc(0), end);
      if (fault !== null) return `${id}: ${fault}`;
    }
    const placesOf = (ref: string) =>
      [...this.recordings.values()].flatMap(({ seqs }) => seqs.get(ref) ?? []);
    for (const [key, { ref, seq, isDurable }] of this.#acknowledged) {
      const found = placesOf(ref);
      if (found.some((place) => seq === null || seq === place)) continue;
      if (found.length > 0 || end !== 'power' || isDurable) {
        return `${ref} was acknowledged as entry ${seq ?? 'of some place'} and is ${found.join() || 'lost'} after a ${end}`;
      }
      this.#acknowledged.delete(key);
      onLost();
    }
    for (const [ref, { id }] of this.#operations) {
      if (placesOf(ref).length > 0) continue;
      if (end !== 'power') return `${ref} was said to be operation ${id} and is not recorded after a ${end}`;
      this.#operations.delete(ref);
    }
    return null;
  }
}
