import { runOf } from '#shared/analysis/analysed-run.ts';
import { count as countRun, findIn, type RunAnomaly } from '#shared/analysis/judge.ts';
import { isPartitioned, unheardNodesOf } from '#shared/analysis/network/cuts.ts';
import { FaultLogger, wasCutOffUntilHeal } from '#shared/analysis/network/fault-log.ts';
import { Observation } from '#shared/analysis/observation.ts';
import { assess } from '#shared/analysis/situation.ts';
import { NOTHING_PROMISED } from '#shared/analysis/targets.ts';
import { unservedIn } from '#shared/analysis/trade-off.ts';
import type { SystemRun } from '#shared/boards/canvas/comparison.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { authorOf, type Picture } from '#shared/boards/canvas/picture.ts';
import { pictureRunOf } from '#shared/boards/canvas/replay-strokes.ts';
import { nextBid, PRICE_KEY } from '#shared/boards/reads/auction.ts';
import { readOfRef } from '#shared/boards/reads/read-ref.ts';
import { judgeOf } from '#shared/boards/reads/results.ts';
import { FEATURES } from '#shared/boards/shop/design.ts';
import { attemptOf, ErrandLog } from '#shared/boards/shop/errands.ts';
import { priceDropRefPrefix, priceDropsIn } from '#shared/boards/shop/price-drop.ts';
import { judgeErrands } from '#shared/boards/shop/receipts.ts';
import type { Trip } from '#shared/boards/shop/trip.ts';
import { isUnserved } from '#shared/boards/shop/verdicts.ts';
import { errorKindOf, servedClassOf } from '#shared/describe/outcome.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { dataOperations, operationId, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { requestsIn } from '#shared/story/list-round.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';

/** From the worst to the mildest. */
const HARMS = [
  'doubleSales',
  'lostStrokes',
  'promisedTwice',
  'lostWrites',
  'oversold',
  'overdrawn',
  'anomalies',
  'disputedCells',
  'conflicts',
  'staleReads',
  'stalePrices',
  'errors',
  'lateReviews',
  'waited',
] as const;
export type HarmFigure = (typeof HARMS)[number];

/** What the `errors`, the requests that were not served, consist of. `tooLate` is the rest. */
export const ERROR_PARTS = ['refused', 'unanswered', 'tooLate'] as const;
export type ErrorPart = (typeof ERROR_PARTS)[number];
type ErrorParts = Readonly<Record<ErrorPart, number>>;

export function isErrorPart(name: string): name is ErrorPart {
  return ERROR_PARTS.some((part) => part === name);
}

/** What a run is counted in: harms, and then correct answers. */
export const FIGURES = [...HARMS, 'taken', 'freshReads', 'served'] as const;
export type Figure = (typeof FIGURES)[number];

/** The anomalies that no other figure of free play reflects. */
const OTHER_ANOMALIES: readonly RunAnomaly['kind'][] = [
  'lost update',
  'dirty read',
  'double spend',
  'oversold stock',
  'two lock holders',
  'done twice',
  'money made or lost',
  'two leaders',
  'overdraft',
];

export function isHarm(figure: Figure): figure is HarmFigure {
  return HARMS.some((harm) => harm === figure);
}

/** The harms that only a heal decides. */
export const HEAL_HARMS = ['lostStrokes', 'lostWrites', 'disputedCells'] as const;

/** One group's copy of the picture: the groups whose strokes each cell holds. */
export type GroupCopy = { readonly name: string; readonly colours: SystemRun['colours'] };

export type Totals = {
  /** A run that ends in a partition lacks the `HEAL_HARMS` that it has yet to suffer. */
  readonly figures: Readonly<Partial<Record<Figure, number>>>;
  readonly errorParts: ErrorParts;
  /** On the canvas. */
  readonly painting?: SystemRun & {
    readonly picture: Picture;
    /** Only if the run ends in a partition, where no node has the picture of `colours`. */
    readonly copies?: readonly GroupCopy[];
  };
};

/** Counts one run as its board's reveal does. */
export type Counter = {
  /** Called at every fault and repair of the chapter, and at intervals. */
  readonly look?: () => void;
  /** For a request that depends on earlier answers: what to send instead, or null for nothing. */
  readonly requestFor?: (entry: Entry) => Command | null;
  readonly count: () => Totals;
};

/** `since`: in virtual milliseconds. Free play counts no earlier request, and the reads round none that had ended. */
export type Counting = { readonly scope: RoundScope; readonly since: number };

/** Whether the counter has to `look` at the chapter from its start. */
export function needsWatching({ board }: RoundScope): boolean {
  return board !== 'canvas';
}

/** `applied`: the run's entries, which go on growing. */
export function counterFor(
  { scope, since }: Counting,
  simulation: Simulation,
  applied: readonly Entry[],
): Counter {
  switch (scope.board) {
    case 'canvas':
      return { count: () => paintingTotals(simulation, scope.picture) };
    case 'reads':
      return readsCounter(simulation, applied, scope, since);
    case 'shop':
      return shopCounter(simulation, applied, scope.trip);
    case 'plain':
      return plainCounter(simulation, since);
  }
}

function errorPartsOf(unserved: readonly OperationRecord[]): ErrorParts {
  const parts = { refused: 0, unanswered: 0, tooLate: 0 };
  for (const request of unserved) {
    if (request.returned === null) parts.unanswered++;
    else parts[servedClassOf(request) === 'ok' ? 'tooLate' : errorKindOf(request)]++;
  }
  return parts;
}

function paintingTotals(simulation: Simulation, picture: Picture): Totals {
  const { run, strokes } = pictureRunOf(simulation, picture);
  const { lost, errors, conflicts, delayed, promisedTwice } = run.costs;
  const taken = strokes.filter(({ outcome }) => outcome === 'taken').length;
  const answers = { promisedTwice, errors, waited: delayed, taken };
  const { refused = 0 } = run;
  const errorParts = { refused, unanswered: errors - refused, tooLate: 0 };
  if (!isPartitioned(simulation.world))
    return {
      figures: { lostStrokes: lost, disputedCells: conflicts, ...answers },
      errorParts,
      painting: { ...run, picture },
    };
  const copies = panelsOf(simulation, picture, false).panels.map(({ name, cells }) => ({
    name,
    colours: cells.map((versions) => versions.map((value) => authorOf(value).group)),
  }));
  return { figures: answers, errorParts, painting: { ...run, picture, copies } };
}

function readsCounter(
  simulation: Simulation,
  applied: readonly Entry[],
  scope: RoundScope & { readonly board: 'reads' },
  since: number,
): Counter {
  const { world } = simulation;
  const logger = new FaultLogger(simulation);
  return {
    look: () => logger.sample(),
    // A bid names the leader and the price, and both may differ now.
    requestFor({ command }) {
      const isBid = command.kind === 'operate' && command.operation.kind === 'cas';
      if (!isBid || command.operation.key !== PRICE_KEY) return command;
      const bid = nextBid(world);
      return bid && { kind: 'operate', ...bid };
    },
    count() {
      const { now } = simulation;
      const { log } = logger;
      const entries = applied.filter(({ command }) => command.kind === 'operate');
      const stages = entries.flatMap(({ ref }) => readOfRef(ref, scope.round)?.stage ?? []);
      const stageOf = new Map(requestsIn(entries, scope).map(({ id }, i) => [id, stages[i]]));
      const reads = world.operations.filter(
        ({ id, returned }) =>
          stageOf.get(id) === 'cut' || (stageOf.has(id) && (returned ?? Infinity) > since),
      );
      const heldUp = reads.filter(({ node, invoked, returned }) =>
        wasCutOffUntilHeal(log, node, invoked, returned ?? now),
      );
      const verdicts = reads
        .map(judgeOf(world.operations, now, new Set(heldUp)))
        .map(({ verdict }) => verdict);
      const count = (wanted: string): number => verdicts.filter((verdict) => verdict === wanted).length;
      return {
        figures: { staleReads: count('stale'), errors: count('error'), freshReads: count('fresh') },
        errorParts: errorPartsOf(reads.filter((_, index) => verdicts[index] === 'error')),
      };
    },
  };
}

function shopCounter(simulation: Simulation, applied: readonly Entry[], trip: Trip): Counter {
  const { world } = simulation;
  const log = new ErrandLog(world.operations);
  log.addRecorded(applied, trip);
  const periods: { readonly from: number; readonly unheard: readonly NodeId[] }[] = [];
  return {
    look() {
      const unheard = unheardNodesOf(world);
      if (unheard !== periods.at(-1)?.unheard) periods.push({ from: simulation.now, unheard });
    },
    // A retry is sent only if it is needed in this run too.
    requestFor({ command, ref }) {
      if (ref?.startsWith(priceDropRefPrefix(trip)) === true) {
        const drops = priceDropsIn(world.operations, trip);
        return drops.some(({ returned, class: outcome }) => returned === null || outcome === 'ok')
          ? null
          : command;
      }
      const sent = attemptOf(ref, trip);
      if (sent === null || command.kind !== 'operate') return command;
      const { shopper, feature, attempt } = sent;
      if (attempt !== log.countAttempts(shopper, feature) + 1 || !log.acceptsNext(shopper, feature))
        return null;
      log.add(sent, operationId(command.node, world.asked(command.node) + 1));
      return command;
    },
    count() {
      const { result, judged } = judgeErrands(
        simulation,
        trip,
        log.all,
        ({ node, invoked }) =>
          periods.findLast(({ from }) => from <= invoked)?.unheard.includes(node) === true,
      );
      const { totals } = result;
      const figures = {
        oversold: totals.stock.anomalies,
        overdrawn: totals.card.anomalies,
        stalePrices: totals.price.anomalies,
        lateReviews: totals.review.anomalies,
        errors: FEATURES.reduce((sum, feature) => sum + totals[feature].errors, 0),
      };
      const unserved = judged.filter(({ line }) => isUnserved(line.verdict));
      return { figures, errorParts: errorPartsOf(unserved.map(({ operation }) => operation)) };
    },
  };
}

function plainCounter(simulation: Simulation, since: number): Counter {
  const observation = new Observation();
  return {
    look: () => observation.sample(simulation.now, assess(simulation)),
    count() {
      const run = runOf(simulation, observation.intervals);
      // No consistency model is checked: that can take far longer than the run.
      const counted = countRun(run, findIn(run, NOTHING_PROMISED, Infinity), NOTHING_PROMISED);
      const anomaliesOf = (...kinds: readonly RunAnomaly['kind'][]): number =>
        counted.anomalies.filter(({ kind, at }) => at >= since && kinds.includes(kind)).length;
      const requests = dataOperations(run.operations).filter(({ invoked }) => invoked >= since);
      const among = (ids: Iterable<string>): number => {
        const wanted = new Set(ids);
        return requests.filter(({ id }) => wanted.has(id)).length;
      };
      const unserved = unservedIn({ ...run, judgement: { ...counted, verdicts: [] } });
      const lostWrites = among(counted.lost);
      const figures = {
        ...(simulation.plan.workload.id === 'seats' && { doubleSales: anomaliesOf('double booking') }),
        anomalies: anomaliesOf(...OTHER_ANOMALIES),
        ...((lostWrites > 0 || !isPartitioned(simulation.world)) && { lostWrites }),
        conflicts: counted.scorecard.conflicts.opened - (run.intervals[0]?.conflicts ?? 0),
        staleReads: among(counted.stale),
        errors: among(unserved),
        served: requests.filter(({ id, returned }) => returned !== null && !unserved.has(id)).length,
      };
      return { figures, errorParts: errorPartsOf(requests.filter(({ id }) => unserved.has(id))) };
    },
  };
}
