import { reasonsFor } from '#shared/analysis/review/model.ts';
import type { PublicStroke } from '#shared/boards/canvas/final-result.ts';
import { pairOf } from '#shared/boards/canvas/merge/choices.ts';
import { painterOf } from '#shared/boards/canvas/merge/disputes.ts';
import type { CellMerge, Dispute } from '#shared/boards/canvas/merge/model.ts';
import { authorOf, strokeValue } from '#shared/boards/canvas/picture.ts';
import type { RecordedStroke, RoundResult } from '#shared/boards/canvas/round-record.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { lookUp } from '#shared/base/table.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Merge, OwnPart, StoryRound } from './model.ts';
import { nodePartsOf } from './node-parts.ts';
import type { ReplayedRound } from './recorded-rounds.ts';

/** A round that has a result, and what else its class stored about the picture. */
export type RoundSource = {
  readonly record: ReplayedRound & { readonly result: RoundResult };
  readonly isHidden: boolean;
  readonly cellMerge: CellMerge | null;
};

type Stroke = ReturnType<typeof strokeOf>;

/** A round without its painters. */
export function publicRound(source: RoundSource): StoryRound {
  const { record, isHidden } = source;
  const { picture, cut, result, review } = record;
  const rivals = [...promisesIn(result).values()].filter(({ length }) => length > 1);
  return {
    ...result,
    picture,
    cut,
    ...(review && { finding: review.finding }),
    isHidden,
    colours: isHidden ? [] : result.colours,
    strokes: result.strokes.map(([cell, group, answer, fate, waitedMs]): PublicStroke => {
      return [isHidden ? 0 : cell, group, answer, fate, waitedMs];
    }),
    promisedTwice: result.groups.map(
      (group) => rivals.filter((strokes) => strokes.some((stroke) => stroke.group === group)).length,
    ),
    merge: publicMerge(source),
  };
}

/** Indexes a round by painter. The result says what one painter's node did, and what became of their strokes. */
export function indexRound(
  source: RoundSource,
): (painter: string, node: NodeId) => Pick<OwnPart, 'strokes' | 'merge' | 'part' | 'reasons'> {
  const { result, merge, quorum, review } = source.record;
  const parts = quorum && nodePartsOf(quorum);
  const promises = promisesIn(result);
  const numbered = result.strokes.map((recorded, index) => ({ ...strokeOf(recorded), index }));
  const strokesBy = groupBy(numbered, ({ painter }) => painter);
  const winners = new Map(merge?.winners.map(([cell, value]) => [cell, authorOf(value).painter]));
  const winsBy = groupBy([...winners], ([, painter]) => painter);
  const rivalries = disputesOf(source).flatMap((dispute) =>
    dispute.rivals.map((rival) => ({ painter: painterOf(rival), dispute })),
  );
  const rivalriesBy = groupBy(rivalries, ({ painter }) => painter);

  return (painter, node) => {
    const part = parts?.get(node);
    const explained = {
      ...(part && { part }),
      ...(review && { reasons: reasonsFor(review, painter, node) }),
    };
    const strokes = (strokesBy.get(painter) ?? []).map(({ index, cell, answer, fate, waitedMs }) => {
      const rivals = (promises.get(cell) ?? []).filter((other) => other.painter !== painter);
      const rival = (rivals.find((other) => other.fate === 'kept') ?? rivals[0])?.group ?? null;
      // A story names no painter, and needs a version only to tell copies that differ from siblings.
      const colours = fate === 'conflicting' ? (result.colours[cell] ?? []) : [];
      const versions = colours.length === 1 ? colours.map((group) => strokeValue(group, '')) : [];
      return { index, cell, answer, fate, waitedMs, rival, versions };
    });
    if (merge === undefined) return { strokes, ...explained };
    const cost = { kept: 0, lost: 0, open: 0 };
    for (const { cell } of strokes.filter(({ fate }) => fate === 'conflicting')) {
      const winner = winners.get(cell);
      cost[winner === undefined ? 'open' : winner === painter ? 'kept' : 'lost']++;
    }
    const keptCells = (winsBy.get(painter) ?? []).map(([cell]) => cell);
    const pair = pairOf(
      (rivalriesBy.get(painter) ?? []).map(({ dispute }) => dispute),
      painter,
    );
    const settled = authorOf(pair?.kept ?? '').painter === painter ? 'kept' : 'gave';
    const ending = pair?.stage === 'settled' ? settled : pair?.stage === 'conflict' ? 'conflict' : null;
    return { strokes, ...explained, merge: { ...cost, keptCells, pair: ending } };
  };
}

function publicMerge(source: RoundSource): Merge | null {
  const { record, isHidden, cellMerge } = source;
  const { result, merge } = record;
  if (merge === undefined) return null;
  const winners = new Map(merge.winners);
  const countAt = (stage: Dispute['stage']): number =>
    disputesOf(source).filter((one) => one.stage === stage).length;
  const pairs = { settled: countAt('settled'), conflicting: countAt('conflict') };
  return {
    at: merge.at,
    winners: isHidden ? [] : merge.winners.map(([cell, value]) => [cell, authorOf(value).group]),
    cellsLeft: result.colours.filter(({ length }) => length > 1).length - winners.size,
    brokenPromises: result.strokes.map(strokeOf).filter(({ cell, fate, painter }) => {
      const winner = winners.get(cell);
      return fate === 'conflicting' && winner !== undefined && authorOf(winner).painter !== painter;
    }).length,
    pairs: pairs.settled + pairs.conflicting > 0 ? pairs : null,
    ruling: cellMerge?.ruling ?? null,
  };
}

function disputesOf({ record, cellMerge }: RoundSource): readonly Dispute[] {
  return lookUp(cellMerge?.disputes ?? {}, record.cluster) ?? [];
}

function strokeOf([cell, group, answer, fate, waitedMs, painter]: RecordedStroke): {
  readonly cell: number;
  readonly group: string;
  readonly answer: RecordedStroke[2];
  readonly fate: RecordedStroke[3];
  readonly waitedMs: number;
  readonly painter: string;
} {
  return { cell, group, answer, fate, waitedMs, painter };
}

/** By cell, the strokes that were told “yours”. */
function promisesIn(result: RoundResult): ReadonlyMap<number, readonly Stroke[]> {
  const promised = result.strokes.map(strokeOf).filter(({ answer }) => answer === 'yours');
  return groupBy(promised, ({ cell }) => cell);
}
