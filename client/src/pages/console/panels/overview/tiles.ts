/* What the overview shows: one tile for each slide, and one for each other part. */
import { rowsOnWall, type ClassRow } from '#shared/plans/class-rows.ts';
import type { PdfPages } from '#shared/plans/pdf-pages.ts';
import { slidesIn, type Slide } from '#shared/plans/slide-steps.ts';
import { openingPageOf, pdfOf } from '#shared/plans/slides.ts';
import type { Entry, Position } from '#shared/sequence/entries.ts';
import { meetingsOf } from '#shared/sequence/navigation.ts';
import { rowOfEntry } from '../../state/plan/entry-row.ts';

/** A slide with those of its pages that the tile stands for. */
export type TileSlide = Slide & { readonly pdf: PdfPages };

/** What the wall has shown. */
export type ShownTile = {
  readonly key: string;
  readonly state: 'shown';
  readonly entry: Entry;
  readonly row: ClassRow | null;
  readonly slide: TileSlide | null;
  /** A slide has several entries if a question came between its steps. */
  readonly entryIds: readonly number[];
  /** What a press puts on the wall. */
  readonly position: Position;
};

/** A row of the plan, or one of its slides, that has no entry in this meeting. */
export type PlannedTile = {
  readonly key: string;
  readonly state: ClassRow['state'] | 'skipped';
  readonly row: ClassRow;
  readonly slide: TileSlide | null;
};

export type Tile = ShownTile | PlannedTile;

type Sources = { readonly entries: readonly Entry[]; readonly rows: readonly ClassRow[] };

/** One meeting's entries, in the order in which the wall showed them. */
export function shownTilesOf(meeting: readonly Entry[], { entries, rows }: Sources): ShownTile[] {
  const tiles = new Map<string, ShownTile>();
  for (const entry of meeting) {
    const common = { state: 'shown', entry, row: rowOfEntry(entry, entries, rows) } as const;
    if (entry.kind !== 'pages') {
      const step = 'steps' in entry ? Math.max(0, entry.steps.indexOf('result')) : 0;
      const key = `entry ${entry.id}`;
      tiles.set(key, {
        ...common,
        key,
        slide: null,
        entryIds: [entry.id],
        position: { entry: entry.id, step },
      });
      continue;
    }
    const { pdf } = entry;
    for (const slide of slidesIn(pdf)) {
      const key = `shown ${meeting[0]?.id} ${entry.row} ${pdf.hash} ${slide.number}`;
      const begun = tiles.get(key);
      tiles.set(key, {
        ...common,
        key,
        slide: { ...slide, first: begun?.slide?.first ?? slide.first, pdf },
        entryIds: [...(begun?.entryIds ?? []), entry.id],
        position: { entry: entry.id, step: slide.last - pdf.first },
      });
    }
  }
  return [...tiles.values()];
}

/** What this meeting has shown, and then what is to come. What the class has passed over stands where the plan has it. */
export function currentTilesOf(sources: Sources): Tile[] {
  const { entries, rows } = sources;
  const shown = shownTilesOf(meetingsOf(entries).at(-1) ?? [], sources);
  const planned = rows.flatMap((row) => plannedTilesOf(row, shown, sources));
  const isBefore = (one: PlannedTile, { row, slide }: ShownTile): boolean => {
    if (row === null) return false;
    if (row === one.row) return (one.slide?.number ?? 0) < (slide?.number ?? 0);
    return rows.indexOf(one.row) < rows.indexOf(row);
  };
  const followerOf = (tile: PlannedTile): ShownTile | undefined =>
    tile.state === 'to-come' ? undefined : shown.find((other) => isBefore(tile, other));
  const followers = planned.map(followerOf);
  const followedBy = (tile: ShownTile | undefined): PlannedTile[] =>
    planned.filter((_, index) => followers[index] === tile);
  const last = followedBy(undefined);
  // The large button finishes the slides on the wall before it offers an earlier row that is still to come.
  const isOverdue = ({ row }: PlannedTile): boolean =>
    row.state === 'to-come' && rows.indexOf(row) < rows.findLastIndex(({ isOnWall }) => isOnWall);
  const afterRunning = last.findLastIndex(({ row }) => row.isOnWall) + 1;
  const [running, later] = [last.slice(0, afterRunning), last.slice(afterRunning)];
  return [
    ...shown.flatMap((tile) => [...followedBy(tile), tile]),
    ...running.filter((tile) => !isOverdue(tile)),
    ...running.filter(isOverdue),
    ...later,
  ];
}

/** Whether the screen at this position is one of the tile's. */
export function hasPosition(tile: Tile, position: Position | null, entry: Entry | null): boolean {
  if (tile.state !== 'shown' || position === null || !tile.entryIds.includes(position.entry)) return false;
  if (tile.slide === null || entry?.kind !== 'pages') return true;
  const page = entry.pdf.first + position.step;
  return tile.slide.first <= page && page <= tile.slide.last;
}

function plannedTilesOf(
  row: ClassRow,
  shown: readonly ShownTile[],
  { entries, rows }: Sources,
): PlannedTile[] {
  const { item, state, isOnWall, lastShownPage } = row;
  const today = shown.filter((tile) => tile.row === row);
  const isPast = state === 'done' && row !== rowsOnWall(rows)[0];
  const isInEarlierMeeting = today.length === 0 && entries.some((entry) => entry.row === item.id);
  if (isPast && isInEarlierMeeting) return [];
  const pdf = pdfOf(item);
  const wasTitleOnly = today.some(({ slide }) => slide === null);
  if (pdf === null || wasTitleOnly || (isPast && today.length === 0))
    return today.length === 0 ? [{ key: `row ${item.id}`, state, row, slide: null }] : [];

  const seenPages = entries.flatMap((entry) =>
    entry.kind === 'pages' && entry.row === item.id && entry.pdf.hash === pdf.hash ? entry.pdf : [],
  );
  const stateOf = (slide: Slide): PlannedTile['state'] | null => {
    const hasWaited = state === 'to-come' || state === 'left-out';
    if (hasWaited && slide.last >= openingPageOf(pdf, row)) return state;
    if (today.some((tile) => tile.slide?.number === slide.number)) return null;
    if (isOnWall && lastShownPage !== undefined && slide.last >= lastShownPage)
      return slide.first > lastShownPage ? 'to-come' : 'running';
    // Without entries of this file, the class saw the earlier pages in another version of it.
    const isSkipped = seenPages.length > 0 && !seenPages.some((run) => overlaps(run, slide));
    return isSkipped ? 'skipped' : null;
  };
  return slidesIn(pdf).flatMap((slide) => {
    const slideState = stateOf(slide);
    if (slideState === null) return [];
    return { key: `row ${item.id} ${slide.number}`, state: slideState, row, slide: { ...slide, pdf } };
  });
}

type PageRange = Pick<Slide, 'first' | 'last'>;

function overlaps(one: PageRange, other: PageRange): boolean {
  return one.first <= other.last && other.first <= one.last;
}
