/* Where Back and Forward lead in a class's sequence. */
import { slidesIn } from '#shared/plans/slide-steps.ts';
import { stepCountOf, type Entry, type Position } from './entries.ts';

/** Null at a meeting's first screen. `from` is null where the wall shows something without an entry, such as a lobby. */
export function positionBefore(entries: readonly Entry[], from: Position | null): Position | null {
  if (from !== null && from.step > 0) return { ...from, step: from.step - 1 };
  const index = from === null ? entries.length : indexOf(entries, from);
  const previous = entries[continuesDeck(entries, index) ? index - 2 : index - 1];
  if (previous === undefined || previous.kind === 'ending') return null;
  return { entry: previous.id, step: stepCountOf(previous) - 1 };
}

/** Null if the present comes next. It also follows the last screen of an earlier meeting. */
export function positionAfter(
  entries: readonly Entry[],
  from: Position,
  present: Position | null,
): Position | null {
  const index = indexOf(entries, from);
  const entry = entries[index];
  if (entry === undefined) return null;
  const next = entries[continuesDeck(entries, index + 2) ? index + 2 : index + 1];
  const following = next === undefined || next.kind === 'ending' ? null : { entry: next.id, step: 0 };
  const after = from.step + 1 < stepCountOf(entry) ? { ...from, step: from.step + 1 } : following;
  return after?.entry === present?.entry && after?.step === present?.step ? null : after;
}

/** The last step that the class has seen of the slide with this number, in this meeting or in the file that it saw last. */
export function positionOfSlide(entries: readonly Entry[], number: number): Position | null {
  const today = meetingsOf(entries).at(-1) ?? [];
  const latestFile = entries.findLast((entry) => entry.kind === 'pages')?.pdf.hash;
  const found = entries.flatMap((entry) => {
    if (entry.kind !== 'pages' || (entry.pdf.hash !== latestFile && !today.includes(entry))) return [];
    const slide = slidesIn(entry.pdf).find((one) => one.number === number);
    return slide === undefined ? [] : { entry: entry.id, step: slide.last - entry.pdf.first };
  });
  return found.at(-1) ?? null;
}

/** The entries of each meeting, oldest first and without their endings. The last list is empty until the next meeting begins. */
export function meetingsOf<One extends Pick<Entry, 'kind'>>(entries: readonly One[]): One[][] {
  const meetings: One[][] = [[]];
  for (const entry of entries) {
    if (entry.kind === 'ending') meetings.push([]);
    else meetings.at(-1)?.push(entry);
  }
  return meetings;
}

function indexOf(entries: readonly Entry[], { entry }: Position): number {
  return entries.findIndex(({ id }) => id === entry);
}

/** Whether a meeting begins at this index in the middle of a deck, whose earlier slides a teacher expects to leaf back to. */
function continuesDeck(entries: readonly Entry[], index: number): boolean {
  const first = entries[index];
  if (first?.kind !== 'pages' || entries[index - 1]?.kind !== 'ending') return false;
  const { hash, first: page } = first.pdf;
  return entries
    .slice(0, index)
    .some((one) => one.kind === 'pages' && one.pdf.hash === hash && one.pdf.first < page);
}
