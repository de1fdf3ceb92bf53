import type { Position } from '#shared/sequence/entries.ts';
import type { ClassroomFile } from '../classroom-file.ts';
import { MEETING_GAP_MS } from '../meetings/meeting.ts';
import { atPresent } from './follow-sequence.ts';
import { actEntryOf, presentOf } from './present.ts';
import type { StoredEntry } from './stored-sequence.ts';

/** What one classroom's wall has shown, and which of that it shows again. `followSequence` adds the entries. */
export class ClassSequence {
  readonly #file: ClassroomFile;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get entries(): readonly StoredEntry[] {
    return this.#file.state.sequence.entries;
  }

  /** The meeting that is under way at `now`, or has just ended. `since`: when the one before it ended. */
  meetingAt(now: number): { readonly entries: readonly StoredEntry[]; readonly since: number } {
    const { entries, steppedAt } = this.#file.state.sequence;
    const isRecent = (at: number): boolean => Math.abs(now - at) < MEETING_GAP_MS;
    if (!isRecent(steppedAt)) return { entries: [], since: now - MEETING_GAP_MS };
    const last = entries.at(-1);
    const shown = last?.kind === 'ending' && isRecent(last.at) ? entries.slice(0, -1) : entries;
    const ending = shown.findLastIndex(({ kind }) => kind === 'ending');
    const endedAt = shown[ending]?.at ?? 0;
    const beganAt = shown[ending + 1]?.at ?? now;
    // Students may still have answered after the teacher's last step of the earlier meeting.
    return { entries: shown.slice(ending + 1), since: Math.max(endedAt + 1, beganAt - MEETING_GAP_MS) };
  }

  /** Whether a meeting is over, and the class has not moved on since. */
  isBetweenMeetings(now: number): boolean {
    const last = this.entries.at(-1);
    const isLongAgo = Math.abs(now - this.#file.state.sequence.steppedAt) >= MEETING_GAP_MS;
    return last !== undefined && (last.kind === 'ending' || isLongAgo);
  }

  /** See `presentOf`. */
  present(isEndingShown = false): Position | null {
    return presentOf(this.#file.state, isEndingShown);
  }

  /** That of the current round, comparison or lesson, whatever covers it. */
  get actEntry(): StoredEntry | undefined {
    return actEntryOf(this.#file.state, this.entries);
  }

  /** Null while the wall shows the present. */
  get lookingAt(): { readonly entry: StoredEntry; readonly step: number } | null {
    const { lookingAt } = this.#file.state.sequence;
    const entry = lookingAt && this.entries.find(({ id }) => id === lookingAt.entry);
    return lookingAt === undefined || entry === undefined ? null : { entry, step: lookingAt.step };
  }

  /**
   * Null returns to the present, and so does the present's own position. Resolves to false, and changes nothing, if the
   * wall has not shown that screen. `isEndingShown`: see `presentOf`. Throws StoreError.
   */
  async lookAt(position: Position | null, isEndingShown = false): Promise<boolean> {
    let exists = true;
    // A page that the teacher has just turned may still be in the queue, so the position is checked there.
    await this.#file.append((state) => {
      const { sequence } = state;
      const entry = sequence.entries.find(({ id }) => id === position?.entry);
      const present = presentOf(state, isEndingShown);
      const isPresentEntry = present !== null && entry?.id === present.entry;
      if (position === null || (isPresentEntry && (entry.kind !== 'pages' || position.step === present.step)))
        return sequence.lookingAt === undefined ? state : { ...state, sequence: atPresent(sequence) };
      exists = entry !== undefined && position.step < screenCountOf(entry);
      return exists ? { ...state, sequence: { ...sequence, lookingAt: position } } : state;
    });
    return exists;
  }
}

/** A round has at most its cut and its result, and a lesson its result and its summary. */
function screenCountOf(entry: StoredEntry): number {
  if (entry.kind === 'pages') return entry.pdf.last - entry.pdf.first + 1;
  if (entry.kind === 'ending') return 0;
  return entry.kind === 'round' || entry.kind === 'lesson' ? 2 : 1;
}
