import type { Table } from '../../base/table.ts';
import { unheardNodesOf } from '../../analysis/network/cuts.ts';
import {
  applyIfValid,
  condense,
  isRequest,
  PAUSE_MAX_MS,
  playScript,
  timesIn,
  type Step,
} from '../../analysis/control/script.ts';
import type { Control } from '../../analysis/control/controls.ts';
import { isClassCommand, type Command, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Header } from '../../engine/header.ts';
import { operationId } from '../../sim/operation.ts';
import type { ChoiceHarm, DesignHarms, ShopComparison } from './costs.ts';
import { byFeature, type Choice, type Design, type Feature } from './design.ts';
import { attemptOf, ErrandLog, type Attempt } from './errands.ts';
import { nextPriceDrop, priceDropRefPrefix } from './price-drop.ts';
import { isHarmed, judgeErrands, isUnserved, type ShopResult, type ReceiptLine } from './receipts.ts';
import { cardsOf, orderOf, requestFor, type Trip } from './trip.ts';

/** Virtual milliseconds. */
const DROP_CHECK_MS = 250;

/** A trip's errands, the start of its price drop and the faults around them, for a fresh cluster. */
export function shopStepsOf(entries: readonly Entry[], trip: Trip): Step[] {
  const steps = entries.filter((entry) =>
    isRequest(entry) ? featureOf(entry, trip) !== null : !isClassCommand(entry.command),
  );
  const end = (steps.findLast(isRequest)?.at ?? 0) + PAUSE_MAX_MS;
  return condense(steps.filter(({ at }) => at < end));
}

/** Null for a request that is not replayed: another trip's, or a retry of the price drop. */
function featureOf({ ref }: Step, trip: Trip): Feature | null {
  return ref === `${priceDropRefPrefix(trip)}1` ? 'price' : (attemptOf(ref, trip)?.feature ?? null);
}

export type ShopReplay = {
  readonly header: Header;
  readonly trip: Trip;
  /** The choice for every feature. */
  readonly choice: Choice;
  readonly steps: readonly Step[];
  readonly control: Control | null;
};

/** `harmed`: the lines of the errands that got an error or an anomaly, by `errandId`. */
export type ShopReplayResult = { readonly totals: ShopResult['totals']; readonly harmed: Table<ReceiptLine> };

export type ByChoice = Readonly<Record<Choice, ShopReplayResult>>;

export function errandId({ shopper, feature }: Pick<Attempt, 'shopper' | 'feature'>): string {
  return `${feature} ${shopper}`;
}

/** The faults, and the requests of some features. Features share no keys, so they can be replayed apart. */
export function stepsOn(steps: readonly Step[], trip: Trip, isWanted: (feature: Feature) => boolean): Step[] {
  return steps.filter((step) => {
    const feature = isRequest(step) ? featureOf(step, trip) : null;
    return feature === null || isWanted(feature);
  });
}

/** Plays the steps on one store alone. A retry is sent only if the errand needs one in this replay too. */
export function replayErrands({
  header,
  trip: original,
  choice,
  steps,
  control,
}: ShopReplay): ShopReplayResult {
  const { stores, ...cluster } = header;
  const simulation = createSimulation({ ...cluster, ...(choice === 'ap' && stores?.['ap']) });
  const { world } = simulation;
  const trip = { ...original, design: byFeature(() => choice) };
  const log = new ErrandLog(world.operations);
  const unheard = new Set<string>();
  let isDropDue = false;

  const priceDrop = (): Command | null =>
    isDropDue ? (nextPriceDrop(simulation, trip)?.command ?? null) : null;
  const requestIn = ({ command, ref }: Step): Command | null => {
    const sent = attemptOf(ref, trip);
    if (sent === null || command.kind !== 'operate') {
      isDropDue = true;
      return priceDrop();
    }
    const [{ shopper, feature }, { node }] = [sent, command];
    if (!log.acceptsNext(shopper, feature)) return null;
    const id = operationId(node, world.asked(node) + 1);
    log.add({ shopper, feature, attempt: log.countAttempts(shopper, feature) + 1 }, id);
    if (feature === 'review' && unheardNodesOf(world).includes(node)) unheard.add(id);
    const order = orderOf(feature, command.operation);
    return {
      kind: 'operate',
      node,
      operation: requestFor(trip, order, shopper, cardsOf(header).byNode.get(node) ?? 0),
    };
  };
  const retryDrop = (): void => {
    const drop = priceDrop();
    if (drop !== null) applyIfValid(simulation, drop);
  };

  const script = { simulation, steps, end: steps.at(-1)?.at ?? 0 };
  const sampling = { times: timesIn(script, DROP_CHECK_MS), sample: retryDrop };
  playScript(script, { control, requestFor: requestIn, sampling });
  while (
    simulation.now < script.end + PAUSE_MAX_MS &&
    world.operations.some(({ returned }) => returned === null)
  ) {
    simulation.advance(simulation.now + DROP_CHECK_MS);
    retryDrop();
  }
  const { result, judged } = judgeErrands(simulation, trip, log.all, ({ id }) => unheard.has(id));
  const harmed: Table<ReceiptLine> = {};
  for (const errand of judged) if (isHarmed(errand.line)) harmed[errandId(errand)] = errand.line;
  return { totals: result.totals, harmed };
}

/** `withoutCuts`: that control of the class's design, if the trip had cuts. */
export function designHarmsOf(
  design: Design,
  real: ShopResult,
  withoutCuts: ByChoice | undefined,
): DesignHarms {
  return byFeature((feature) => {
    const choice = design[feature];
    return { [choice]: harmOf(feature, real, withoutCuts?.[choice]) };
  });
}

/** Adds the choices that the class did not make, from their replays with the cuts and, if there were any, without. */
export function compareChoices(
  known: DesignHarms,
  asPlayed: ByChoice,
  withoutCuts: ByChoice | undefined,
): ShopComparison {
  return byFeature((feature) => {
    const harmOn = (choice: Choice): ChoiceHarm =>
      known[feature][choice] ?? harmOf(feature, asPlayed[choice], withoutCuts?.[choice]);
    return { cp: harmOn('cp'), ap: harmOn('ap') };
  });
}

type Totalled = Pick<ShopResult, 'totals'>;

function harmOf(feature: Feature, played: Totalled, withoutCuts: Totalled = played): ChoiceHarm {
  const [{ errors, anomalies }, control] = [played.totals[feature], withoutCuts.totals[feature]];
  return { errors, anomalies, withoutCut: { errors: control.errors, anomalies: control.anomalies } };
}

/** Whether an errand is no better off with its line in a control. A shelf that is oversold by less is better off. */
export function isAsHarmed(line: ReceiptLine, control: ReceiptLine | undefined): boolean {
  if (control === undefined || isUnserved(line.verdict) !== isUnserved(control.verdict)) return false;
  return !isOversold(line) || (control.truth ?? 0) >= (line.truth ?? 0);
}

/** Its shelf was oversold, or its card overdrawn. */
export function isOversold({ order: { feature }, verdict }: ReceiptLine): boolean {
  return verdict === 'anomaly' && (feature === 'stock' || feature === 'card');
}
