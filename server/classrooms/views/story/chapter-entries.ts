/* Which entries of a class's sequence belong to which of an act's chapters. */
import type { ActChapter } from '#shared/story/model.ts';
import type { StoredEntry, StoredEntryOf } from '../../state/sequence/stored-sequence.ts';

export type ActEntry = StoredEntryOf<'round' | 'comparison' | 'lesson'>;

export function isActEntry(entry: StoredEntry): entry is ActEntry {
  return entry.kind === 'round' || entry.kind === 'comparison' || entry.kind === 'lesson';
}

/** Gives each chapter of one act the IDs of its entries. A chapter that was continued in another meeting has several. */
export function withEntries(chapters: readonly ActChapter[], entries: readonly ActEntry[]): ActChapter[] {
  const isIn = (chapter: ActChapter, index: number, entry: ActEntry): boolean => {
    if (entry.kind !== 'round' || chapter.kind === 'lesson' || chapter.kind === 'comparison')
      return entry.kind === chapter.kind;
    if (chapter.kind === 'round' && chapter.round !== null)
      return hasPicture(entry, chapter.round.picture.number, entries);
    // Free play is one chapter, and so is a canvas whose recording is not there.
    if (chapter.kind === 'free-play' || (chapter.kind === 'round' && chapter.isLeftInCut !== true))
      return true;
    // Another board's chapters are its results in order, and then a round that was left in the cut.
    const numbers = firstNumbersIn(entries);
    return entry.number === (numbers[index] ?? numbers.at(-1));
  };
  return chapters.map((chapter, index) => ({
    ...chapter,
    entries: entries.filter((entry) => isIn(chapter, index, entry)).map(({ id }) => id),
  }));
}

/** Whether the canvas's picture with this number was painted during an entry. `entries`: all of its act's. */
export function hasPicture(
  entry: StoredEntryOf<'round'>,
  picture: number,
  entries: readonly StoredEntry[],
): boolean {
  return entry.number === firstNumbersIn(entries).findLast((first) => first <= picture);
}

function firstNumbersIn(entries: readonly StoredEntry[]): number[] {
  return [...new Set(entries.flatMap((entry) => (entry.kind === 'round' ? entry.number : [])))];
}
