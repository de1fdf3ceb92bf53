import type { Fate } from '#shared/analysis/fates/model.ts';
import type { CanvasHarm } from '#shared/boards/canvas/harm.ts';
import type { Panel, Panels } from '#shared/boards/canvas/panels.ts';
import { hasError, hasWaited, isDelayed, type Stroke } from '#shared/boards/canvas/strokes.ts';
import { byStatus, errorMarkOf, statusOf, type Mark, type Status } from './marks.ts';

/** A figure beside the picture, which doubles as the legend of a mark. */
export type Total = { readonly kind: Status | 'twice'; readonly count: number };

/** What one side shows of its strokes. */
export type SideMarks = { readonly marks: readonly Mark[]; readonly totals: readonly Total[] };

export const HARM_MARKS = {
  disputed: 'conflicting',
  lost: 'lost',
  errors: 'error',
  waited: 'waited',
} as const satisfies Record<CanvasHarm['kind'], Status>;

export const HARMFUL: readonly Total['kind'][] = [
  'conflicting',
  'lost',
  'error',
  'late',
  'waited',
  'waiting',
  'twice',
];

/**
 * `twice`: the cells that are promised to two people. `counted`: how many cases of harm the reveal has shown so far;
 * null once it is over. `isHealed`: the copies are catching up after the partition.
 */
export function sideMarksOf(
  pictures: Panels,
  panel: Panel,
  twice: ReadonlySet<number>,
  counted: number | null,
  isHealed = false,
): SideMarks {
  const { harm, isResult } = pictures;
  const strokes = isResult || isHealed ? pictures.strokes : panel.strokes;
  if (harm === null) {
    // An error is no part of a copy, and copies that agree must look alike. The totals still count it.
    const marks = marksWhilePainting(strokes, panel, twice).filter(
      ({ kind }) => !isHealed || kind === 'twice',
    );
    return { marks, totals: totalsOf(pictures, panel, twice) };
  }

  const kind = HARM_MARKS[harm.kind];
  const own = new Set(panel.strokes.map(({ operation }) => operation.id));
  const marks = harm.cases.flatMap(({ cell, strokes: [stroke] }, i): Mark[] => {
    const group = stroke?.group ?? '';
    // While each side has its own copy, an error is marked only on the side that got it.
    const isOtherSide = !isResult && stroke !== undefined && !own.has(stroke.operation.id);
    if (kind === 'error' && isOtherSide) return [];
    const shownKind = kind === 'error' && stroke !== undefined ? errorMarkOf(stroke) : kind;
    if (i < (counted ?? Infinity)) return [{ cell, group, kind: shownKind }];
    return kind === 'lost' ? [{ cell, group, kind: 'promised' }] : [];
  });
  if (counted !== null) {
    const shown = harm.cases.slice(0, counted).flatMap((one) => one.strokes);
    const count = shown.filter(({ operation }) => own.has(operation.id)).length;
    return { marks, totals: count === 0 ? [] : [{ kind, count }] };
  }
  // While cells are merged, these show who has paid so far.
  const mergedAway = harm.kind === 'disputed' ? strokes.filter((stroke) => statusOf(stroke) === 'lost') : [];
  return {
    marks: [...mergedAway.map(({ cell, group }): Mark => ({ cell, group, kind: 'lost' })), ...marks],
    totals: harmFirst(totalsOf(pictures, panel, twice), kind),
  };
}

/** The reveal's counter keeps its place when the other totals appear. */
export function harmFirst(totals: readonly Total[], counted: Status | undefined): Total[] {
  const rank = ({ kind }: Total): number => (kind === counted ? 0 : HARMFUL.includes(kind) ? 1 : 2);
  return [...totals].sort((a, b) => rank(a) - rank(b));
}

/** “Taken” is the correct answer with or without a partition, so it says nothing about the round. */
export function isOnWall({ kind }: Total): boolean {
  return kind !== 'taken';
}

function marksWhilePainting(
  strokes: readonly Stroke[],
  { cells }: Panel,
  twice: ReadonlySet<number>,
): Mark[] {
  return strokes.flatMap((stroke): Mark[] => {
    const { cell, group, answer } = stroke;
    const versions = cells[cell]?.length ?? 0;
    // A cell that holds both versions shows that by itself.
    if (versions > 0) return versions === 1 && twice.has(cell) ? [{ cell, group, kind: 'twice' }] : [];
    if (hasError(stroke)) return [{ cell, group, kind: errorMarkOf(stroke) }];
    return answer === 'waiting' ? [{ cell, group, kind: 'waiting' }] : [];
  });
}

function totalsOf(
  { strokes: all, wasCut, now }: Panels,
  { strokes }: Panel,
  twice: ReadonlySet<number>,
): Total[] {
  const cellsOf = (some: readonly Stroke[]): Set<number> =>
    new Set(some.flatMap(({ cell, answer }) => (answer === 'yours' && twice.has(cell) ? cell : [])));
  const own = new Set(strokes);
  const elsewhere = cellsOf(all.filter((stroke) => !own.has(stroke)));
  // Like the headline, this blames a partition only for the cells that span it.
  const ownTwice = [...cellsOf(strokes)].filter((cell) => !wasCut || elsewhere.has(cell));
  // Every stroke is on its way for an instant, which would make its row flicker.
  const totals = countStrokes(
    strokes.filter((stroke) => stroke.answer !== 'waiting' || isDelayed(stroke, now)),
    ownTwice.length,
  );
  return totals.filter(isOnWall);
}

/** The figures for one side's strokes. A stroke that waited counts there, and also under its answer. */
export function countStrokes(
  strokes: readonly (Pick<Stroke, 'answer' | 'waitedMs'> & { readonly fate?: Fate })[],
  promisedTwice: number,
): Total[] {
  const totals: Total[] = [
    ...byStatus(strokes.map((stroke) => ({ ...stroke, waitedMs: 0 }))).map(({ status, strokes: alike }) => ({
      kind: status,
      count: alike.length,
    })),
    { kind: 'waited', count: strokes.filter(hasWaited).length },
  ];
  totals.splice(1, 0, { kind: 'twice', count: promisedTwice });
  return totals.filter(({ count }) => count > 0);
}
