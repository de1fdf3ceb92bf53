import * as v from 'valibot';
import { PdfPages, type PdfPage } from '#shared/plans/pdf-pages.ts';
import { Count } from '#shared/wire/event.ts';
import { SequencePosition } from '#shared/wire/sequence.ts';

/** Many times what a term needs. Beyond it, the oldest entries are forgotten. */
const ENTRIES_MAX = 2000;

const COMMON = {
  id: Count,
  /** When the wall first showed it, in milliseconds since 1970. */
  at: Count,
  /** The number of the act that the class was in. */
  act: Count,
  /** The ID that it had in the class's plan. */
  row: v.exactOptional(v.string()),
};

const StoredEntry = v.variant('kind', [
  /** Consecutive pages, all of which the wall has shown. */
  v.strictObject({ ...COMMON, kind: v.literal('pages'), title: v.string(), pdf: PdfPages }),
  /** Slides of which the wall had only the title. */
  v.strictObject({ ...COMMON, kind: v.literal('slides'), title: v.string() }),
  /** A teacher's own question or case. Those of a lesson or round belong to its entry. */
  v.strictObject({
    ...COMMON,
    kind: v.literal('question'),
    /** Counted from 1. */
    number: Count,
    /** The one page that stood beside it. */
    pdf: v.exactOptional(PdfPages),
    /** It was asked about the round or lesson before it. Otherwise it stands by itself. */
    isAboutAct: v.exactOptional(v.literal(true)),
  }),
  /** An act's rounds from this `number` on, up to the next result. */
  v.strictObject({ ...COMMON, kind: v.literal('round'), number: Count }),
  v.strictObject({ ...COMMON, kind: v.literal('comparison') }),
  v.strictObject({ ...COMMON, kind: v.literal('lesson') }),
  /** The teacher has finished for today, or the class has not moved for hours. */
  v.strictObject({ ...COMMON, kind: v.literal('ending') }),
]);
export type StoredEntry = v.InferOutput<typeof StoredEntry>;
export type StoredEntryOf<Kind extends StoredEntry['kind']> = Extract<StoredEntry, { kind: Kind }>;

type WithoutId<One> = One extends StoredEntry ? Omit<One, 'id'> : never;
export type NewEntry = WithoutId<StoredEntry>;

/** What a class's wall has shown, in order. */
export const StoredSequence = v.strictObject({
  entries: v.array(StoredEntry),
  /** No ID is reused, so a late request cannot show another entry. */
  nextId: Count,
  /** When the class last moved on, in milliseconds since 1970. */
  steppedAt: Count,
  /** The earlier screen that is on the wall. */
  lookingAt: v.exactOptional(SequencePosition),
});
export type StoredSequence = v.InferOutput<typeof StoredSequence>;

export const EMPTY_SEQUENCE: StoredSequence = { entries: [], nextId: 1, steppedAt: 0 };

export function withEntry(sequence: StoredSequence, entry: NewEntry): StoredSequence {
  const { entries, nextId: id } = sequence;
  return { ...sequence, entries: [...entries.slice(1 - ENTRIES_MAX), { ...entry, id }], nextId: id + 1 };
}

/** The entries after the last ending. */
export function currentMeetingOf({ entries }: StoredSequence): StoredEntry[] {
  return entries.slice(entries.findLastIndex(({ kind }) => kind === 'ending') + 1);
}

export function hasShownPage({ entries }: StoredSequence, { hash, number }: PdfPage): boolean {
  return entries.some(
    (entry) =>
      entry.kind === 'pages' &&
      entry.pdf.hash === hash &&
      entry.pdf.first <= number &&
      number <= entry.pdf.last,
  );
}

export function isOfAct(entry: StoredEntry, act: number): entry is StoredEntryOf<'round' | 'lesson'> {
  return (entry.kind === 'round' || entry.kind === 'lesson') && entry.act === act;
}
