import type { Position } from '#shared/sequence/entries.ts';
import type { ClassroomFile } from '../classroom-file.ts';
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

  /** See `presentOf`. */
  get present(): Position | null {
    return presentOf(this.#file.state);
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

  /** Null returns to the present. Throws StoreError. */
  lookAt(position: Position | null): Promise<void> {
    return this.#file.append((state) => {
      const { sequence } = state;
      if (position !== null) return { ...state, sequence: { ...sequence, lookingAt: position } };
      return sequence.lookingAt === undefined ? state : { ...state, sequence: atPresent(sequence) };
    });
  }
}
