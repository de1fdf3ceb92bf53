import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { agreementOf, hasAnyChoice, isDeciding, pairOf } from '#shared/boards/canvas/merge/choices.ts';
import { isBot, painterOf, rivalOf } from '#shared/boards/canvas/merge/disputes.ts';
import type { Dispute, MergeStep } from '#shared/boards/canvas/merge/model.ts';
import { costOf, ruledCells } from '#shared/boards/canvas/merge/rules.ts';
import { authorOf } from '#shared/boards/canvas/picture.ts';
import { lostStrokes } from '#shared/boards/canvas/results.ts';
import { isMerging, type CanvasRound } from '#shared/boards/canvas/round.ts';
import type { MergeBoard, MergeOverview, OwnMerge, PairView } from '#shared/wire/cell-merge.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { StoredClassroom } from '../../../../state/stored-classroom.ts';
import type { CanvasParts } from '../canvas-parts.ts';
import type { ClusterMerge } from '../merge/cluster-merge.ts';
import type { Student } from '../../board.ts';
import { areRivalsNamed } from './rival-names.ts';

export type MergeViewSources = {
  readonly canvas: CanvasParts;
  readonly round: CanvasRound;
  readonly stored: Pick<StoredClassroom, 'roster' | 'wall'>;
};

/** The wall has room for this many pairs. */
const EXAMPLES_MAX = 3;

/** A student's part in the merge, and the cell that still needs their choice. */
export function ownMergeView(
  sources: MergeViewSources,
  { cluster, person }: Student,
): Pick<PaintingView, 'merge' | 'cellMerge'> {
  const { canvas, round } = sources;
  const merge = isMerging(round.phase) ? canvas.merges.mergeIn(cluster, round) : null;
  if (merge === null) return { merge: null, cellMerge: null };
  const { cells } = canvas.pictureIn(cluster, round).result;
  const own = disputesOf(person, merge.disputes);
  const pair = pairOf(own, person);
  const step = canvas.merges.stepOf(round);
  const isDue = step === 'pairs' && pair?.stage === 'choosing' && rivalOf(pair, person)?.choice === undefined;
  return {
    merge: isDue ? { cell: pair.cell, versions: pair.rivals.map(({ value }) => value).sort() } : null,
    cellMerge: {
      step,
      ruling: canvas.merges.ruling,
      isStalled: merge.isStalled,
      isCut: isPartitioned(cluster.sequencer.simulation.world),
      pair: pair === undefined ? null : pairView(sources, merge, pair, person),
      ...(pair === undefined && { otherPairs: otherPairsOf(merge.disputes, step) }),
      cost: costOf(ruledCells(own, cells), (rival) => painterOf(rival) === person),
    },
  };
}

/** Keyed by identity: any change stores a new list. */
const disputesByPainter = new WeakMap<readonly Dispute[], Map<string, Dispute[]>>();

const pairCounts = new WeakMap<
  readonly Dispute[],
  Record<'count' | 'agreed' | 'deciding' | 'choosing', number>
>();

function otherPairsOf(disputes: readonly Dispute[], step: MergeStep): NonNullable<OwnMerge['otherPairs']> {
  let counts = pairCounts.get(disputes);
  if (counts === undefined) {
    const pairs = disputes.filter(({ stage }) => stage !== 'unpaired');
    counts = {
      count: pairs.length,
      agreed: pairs.filter((pair) => agreementOf(pair) === 'agreed').length,
      deciding: pairs.filter(isDeciding).length,
      choosing: pairs.filter(({ stage }) => stage === 'choosing').length,
    };
    pairCounts.set(disputes, counts);
  }
  const isOver = counts.deciding === 0 && (step !== 'pairs' || counts.choosing === 0);
  return { count: counts.count, agreed: isOver ? counts.agreed : null };
}

function disputesOf(painter: string, disputes: readonly Dispute[]): readonly Dispute[] {
  let index = disputesByPainter.get(disputes);
  if (index === undefined) {
    disputesByPainter.set(disputes, (index = new Map<string, Dispute[]>()));
    for (const dispute of disputes)
      for (const one of new Set(dispute.rivals.map(painterOf)))
        index.set(one, [...(index.get(one) ?? []), dispute]);
  }
  return index.get(painter) ?? [];
}

export function mergeOverview(sources: MergeViewSources, clusters: readonly Cluster[]): MergeOverview | null {
  const { canvas, round } = sources;
  if (!isMerging(round.phase)) return null;
  const boards = clusters.flatMap((cluster) => boardOf(sources, cluster) ?? []);
  return { step: canvas.merges.stepOf(round), ruling: canvas.merges.ruling, boards };
}

function boardOf(sources: MergeViewSources, cluster: Cluster): MergeBoard | null {
  const { canvas, round } = sources;
  const merge = canvas.merges.mergeIn(cluster, round);
  if (merge === null) return null;
  const { result } = canvas.pictureIn(cluster, round);
  const at = (wanted: Dispute['stage']): Dispute[] => merge.disputes.filter(({ stage }) => stage === wanted);
  const latestFirst = (a: Dispute, b: Dispute): number => (b.endedAt ?? 0) - (a.endedAt ?? 0);
  const [settled, conflicting] = [at('settled').sort(latestFirst), at('conflict').sort(latestFirst)];
  const ruled = ruledCells(merge.disputes, result.cells);
  const groups = new Set(
    merge.disputes.flatMap(({ rivals }) => rivals.map(({ value }) => authorOf(value).group)),
  );
  return {
    cluster: cluster.id,
    // Between two concurrent writes, a cell can seem settled for an instant.
    cellsLeft: new Set([...result.conflicts, ...at('writing')].map(({ cell }) => cell)).size,
    isStalled: merge.isStalled,
    brokenPromises: lostStrokes(result).length,
    pairs: {
      open: at('choosing').length + at('writing').length,
      settled: settled.length,
      conflicting: conflicting.length,
    },
    examples: [...conflicting, ...settled.filter(hasAnyChoice), ...at('choosing')]
      .slice(0, EXAMPLES_MAX)
      .map((pair) => pairView(sources, merge, pair, null)),
    costs: [...groups]
      .sort()
      .map((group) => ({ group, ...costOf(ruled, ({ value }) => authorOf(value).group === group) })),
  };
}

/** `viewer`: null for a wall, which anybody with the room code can open. It needs the teacher's consent for names. */
function pairView(
  { round, stored }: MergeViewSources,
  merge: ClusterMerge,
  dispute: Dispute,
  viewer: string | null,
): PairView {
  const { cell, stage, kept = null } = dispute;
  const isFinal = stage !== 'choosing';
  const showsNames = areRivalsNamed(round) && (viewer !== null || stored.wall.current.namesShown);
  const rivals = dispute.rivals.map((rival) => {
    const { value, node, paintedAt, choice = null, absence = null } = rival;
    const { group, painter } = authorOf(value);
    const isAwaited = !isFinal && !isBot(rival) && choice === null;
    return {
      value,
      group,
      node,
      name: showsNames && !isBot(rival) ? stored.roster.nameOf(painter) : null,
      isBot: isBot(rival),
      paintedAt,
      hasChosen: choice !== null,
      choice: isFinal || painter === viewer ? choice : null,
      absence: isAwaited ? merge.absenceOf(rival) : absence,
    };
  });
  return { cell, stage, rivals, agreement: isFinal ? agreementOf(dispute) : null, kept };
}
