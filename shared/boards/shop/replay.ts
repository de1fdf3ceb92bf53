import { applyIfValid, isClassCommand } from '../canvas/replay-strokes.ts';
import type { Command, Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Header } from '../../engine/header.ts';
import { operationId, type NodeId } from '../../sim/operation.ts';
import type { ChoiceHarm, ShopComparison } from './costs.ts';
import { byFeature, FEATURES, type Choice, type Design } from './design.ts';
import { attemptOf, ErrandLog, type Attempt } from './errands.ts';
import { nextPriceDrop, priceDropRefPrefix } from './price-drop.ts';
import { isHarmed, judgeErrands, type ShopResult } from './receipts.ts';
import { cardsOf, orderOf, requestFor, type Order, type Trip } from './trip.ts';

/** Long enough for an election, and for every request to time out. Virtual milliseconds. */
const LEAD_MS = 5000;
const IDLE_MAX_MS = 12_000;
const DROP_CHECK_MS = 250;

export type ShopStep = { readonly at: number } & (
  | { readonly kind: 'fault'; readonly command: Command }
  | { readonly kind: 'price-drop' }
  | { readonly kind: 'errand'; readonly node: NodeId; readonly shopper: string; readonly order: Order }
);

/**
 * A trip's requests and the faults around them, for a fresh cluster. Their order and timing are kept, but not the time
 * in which the class only talked.
 */
export function shopStepsOf(entries: readonly Entry[], trip: Trip): ShopStep[] {
  const steps = entries.flatMap(({ at, command, ref }): ShopStep[] => {
    if (command.kind !== 'operate') return isClassCommand(command) ? [] : [{ at, kind: 'fault', command }];
    if (ref === `${priceDropRefPrefix(trip)}1`) return [{ at, kind: 'price-drop' }];
    const attempt = attemptOf(ref, trip);
    if (attempt === null) return [];
    const order = orderOf(attempt.feature, command.operation);
    return [{ at, kind: 'errand', node: command.node, shopper: attempt.shopper, order }];
  });
  const requests = steps.filter(({ kind }) => kind !== 'fault');
  const end = (requests.at(-1)?.at ?? 0) + IDLE_MAX_MS;
  let [previous, now] = [(requests[0]?.at ?? 0) - LEAD_MS, LEAD_MS];
  return steps
    .filter(({ at }) => at < end)
    .map((step) => {
      now += Math.min(IDLE_MAX_MS, Math.max(0, step.at - previous));
      previous = Math.max(previous, step.at);
      return { ...step, at: now };
    });
}

export type ShopReplay = {
  readonly header: Header;
  readonly trip: Trip;
  /** The choice for every feature. */
  readonly choice: Choice;
  readonly steps: readonly ShopStep[];
};

/** `harmed`: the errands that got an error or an anomaly, by `errandId`. */
export type ShopReplayResult = { readonly totals: ShopResult['totals']; readonly harmed: readonly string[] };

export function errandId({ shopper, feature }: Pick<Attempt, 'shopper' | 'feature'>): string {
  return `${feature} ${shopper}`;
}

/** The steps that a choice still has to be tried with: the faults, and the features that the class ran on the other. */
export function untriedSteps(steps: readonly ShopStep[], design: Design, choice: Choice): ShopStep[] {
  return steps.filter(
    (step) =>
      step.kind === 'fault' || design[step.kind === 'errand' ? step.order.feature : 'price'] !== choice,
  );
}

/** Plays the steps on one store alone. A retry is sent only if the errand needs one in this replay too. */
export function replayErrands({ header, trip: original, choice, steps }: ShopReplay): ShopReplayResult {
  const { stores, ...cluster } = header;
  const simulation = createSimulation({ ...cluster, ...(choice === 'ap' && stores?.['ap']) });
  const { world } = simulation;
  const trip = { ...original, design: byFeature(() => choice) };
  const log = new ErrandLog(world.operations);
  let isDropDue = false;

  const advance = (until: number): void => {
    while (isDropDue && simulation.now < until) {
      const drop = nextPriceDrop(simulation, trip);
      if (drop !== null) applyIfValid(simulation, drop.command);
      simulation.advance(Math.min(until, simulation.now + DROP_CHECK_MS));
    }
    simulation.advance(until);
  };

  for (const step of steps) {
    advance(step.at);
    if (step.kind === 'price-drop') isDropDue = true;
    else if (step.kind === 'fault') applyIfValid(simulation, step.command);
    else if (log.acceptsNext(step.shopper, step.order.feature)) {
      const { node, shopper, order } = step;
      const operation = requestFor(trip, order, shopper, cardsOf(header).byNode.get(node) ?? 0);
      const attempt = log.countAttempts(shopper, order.feature) + 1;
      log.add({ shopper, feature: order.feature, attempt }, operationId(node, world.asked(node) + 1));
      applyIfValid(simulation, { kind: 'operate', node, operation });
    }
  }
  const end = simulation.now + IDLE_MAX_MS;
  while (simulation.now < end && world.operations.some(({ returned }) => returned === null))
    advance(simulation.now + DROP_CHECK_MS);
  const { result, judged } = judgeErrands(simulation, trip, log.all);
  return { totals: result.totals, harmed: judged.filter(({ line }) => isHarmed(line)).map(errandId) };
}

type ByChoice = Readonly<Record<Choice, ShopReplayResult>>;

/** `untried`: the replays of `untriedSteps`. `controls`: those of all errands without the faults. */
export function compareChoices(
  design: Design,
  real: ShopResult,
  untried: ByChoice,
  controls: ByChoice,
): ShopComparison {
  return byFeature((feature) => {
    const harmOn = (choice: Choice): ChoiceHarm => {
      const { errors, anomalies } = (design[feature] === choice ? real : untried[choice]).totals[feature];
      const control = controls[choice].totals[feature];
      return { errors, anomalies, withoutCut: { errors: control.errors, anomalies: control.anomalies } };
    };
    return { cp: harmOn('cp'), ap: harmOn('ap') };
  });
}

/** The errands that the class's design harms even without the faults. */
export function harmedWithoutCut(design: Design, controls: ByChoice): string[] {
  return FEATURES.flatMap((feature) =>
    controls[design[feature]].harmed.filter((id) => id.startsWith(feature)),
  );
}
