import type { OperationRecord } from '#shared/sim/operation.ts';
import { reviewRound, type JudgedRequest } from '#shared/analysis/review/review.ts';
import { reasonsFor } from '#shared/analysis/review/model.ts';
import { periodAt } from '#shared/analysis/network/fault-log.ts';
import { causeOf } from '#shared/analysis/control/controls.ts';
import { DESIGNS, FEATURES, type Design } from '#shared/boards/shop/design.ts';
import type { OwnShopChapter, ShopRecord, ShopState, OwnReceiptLine } from '#shared/boards/shop/model.ts';
import {
  judgeErrands,
  type JudgedErrand,
  type ReceiptLine,
  type ShopResult,
} from '#shared/boards/shop/receipts.ts';
import { isHarmed, isUnserved } from '#shared/boards/shop/verdicts.ts';
import {
  compareChoices,
  designHarmsOf,
  errandId,
  isAsHarmed,
  isOversold,
  type ByChoice,
} from '#shared/boards/shop/replay.ts';
import type { Errand } from '#shared/boards/shop/errands.ts';
import type { Trip } from '#shared/boards/shop/trip.ts';
import { lookUp, type Table } from '#shared/base/table.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { senderNodesOf } from '#shared/round/sender-nodes.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { BoardStory } from '../board.ts';
import { completedDesigns } from './designs.ts';
import type { AlternativeReplays, DesignReplays } from './trip-replays.ts';

/** An act keeps this many revealed trips. Earlier ones leave its story. */
const RECORDS_MAX = 5;

/** The record of the trip that is open; null until its reveal. */
export function currentRecord({ opened, records }: ShopState): ShopRecord | null {
  const last = records.at(-1);
  return last !== undefined && last.trip.number === opened?.trip.number ? last : null;
}

/** The virtual time of the last reveal before a trip; 0 if none is known. */
export function previousRevealOf({ records }: ShopState, { number }: Trip): number {
  return records.findLast(({ trip }) => trip.number < number)?.revealedAt ?? 0;
}

/** Judges the trip that is open, once for the whole class. Bots get no receipts. `replayed` is null after a failure. */
export function withRecord(
  state: ShopState,
  simulation: Simulation,
  errands: readonly Errand[],
  replayed: DesignReplays | null,
): ShopState {
  const { opened, records } = state;
  if (opened === null || currentRecord(state) !== null) return state;
  const wasUnheard =
    replayed &&
    (({ node, invoked }: OperationRecord) =>
      periodAt(replayed.log, invoked)?.unheard.includes(node) === true);
  const { result, judged } = judgeErrands(simulation, opened.trip, errands, wasUnheard ?? undefined);
  const bots = new Set(simulation.header.nodes);
  const receipts: ShopRecord['receipts'] = {};
  for (const feature of FEATURES)
    for (const errand of judged)
      if (errand.feature === feature && !bots.has(errand.shopper))
        (receipts[errand.shopper] ??= []).push(errand.line);
  const replays = replayed && explain(opened.trip.design, result, judged, replayed);
  const designs = completedDesigns(state);
  const senderNodes = senderNodesOf(
    judged.map(({ shopper, operation }) => ({ sender: shopper, node: operation.node })),
  );
  const { drafts = {} } = state;
  const revealed = { result, revealedAt: simulation.now, receipts, senderNodes, replays };
  const record = { ...opened, designs, drafts, ...revealed };
  return { ...state, records: [...records, record].slice(-RECORDS_MAX) };
}

export function lacksComparison({ replays }: ShopRecord): boolean {
  return replays?.designHarms !== undefined;
}

/** Completes the record of a trip, if it still lacks its comparison. */
export function withComparison(state: ShopState, trip: number, replayed: AlternativeReplays): ShopState {
  const index = state.records.findIndex((record) => record.trip.number === trip);
  const record = state.records[index];
  if (record === undefined || record.replays === null) return state;
  const { designHarms, ...rest } = record.replays;
  if (designHarms === undefined) return state;
  const comparison = compareChoices(designHarms, replayed.asPlayed, replayed.withoutCuts);
  return { ...state, records: state.records.with(index, { ...record, replays: { ...rest, comparison } }) };
}

/** Compares each errand with the same errand in the controls. */
function explain(
  design: Design,
  result: ShopResult,
  judged: readonly JudgedErrand[],
  { controls, ...evidence }: DesignReplays,
): NonNullable<ShopRecord['replays']> {
  const harmedWithoutCut: string[] = [];
  const harmedByCrashes: string[] = [];
  const truthsWithoutCut: Table<number> = {};
  const requests = judged.map((errand): JudgedRequest => {
    const { shopper: sender, feature, operation, line } = errand;
    if (!isHarmed(line)) return { operation, sender, harm: null };
    const id = errandId(errand);
    const lineIn = (control?: ByChoice): ReceiptLine | undefined =>
      lookUp(control?.[design[feature]].harmed ?? {}, id);
    const cause = causeOf(controls, (control) => isAsHarmed(line, lineIn(control)));
    const withoutCuts = lineIn(controls['no-cuts']);
    if (cause !== 'cuts') harmedWithoutCut.push(id);
    else if (isOversold(line) && withoutCuts !== undefined && isOversold(withoutCuts))
      truthsWithoutCut[id] = withoutCuts.truth ?? 0;
    if (cause === 'crashes') harmedByCrashes.push(id);
    return { operation, sender, harm: { kind: isUnserved(line.verdict) ? 'unserved' : 'stale', cause } };
  });
  return {
    designHarms: designHarmsOf(design, result, controls['no-cuts']),
    harmedWithoutCut,
    harmedByCrashes,
    truthsWithoutCut,
    review: reviewRound(evidence, requests),
  };
}

/** `shopper`: the ID of the student's errands. */
export function ownPartOf(record: ShopRecord, person: PersonId, shopper: PersonId): OwnShopChapter {
  const { designs, drafts = {}, receipts, replays } = record;
  const receipt = (lookUp(receipts, shopper) ?? []).map((line): OwnReceiptLine => {
    const id = errandId({ shopper, feature: line.order.feature });
    const truthWithoutCut = lookUp(replays?.truthsWithoutCut ?? {}, id);
    return {
      ...line,
      isDueToCut: replays && isHarmed(line) && !replays.harmedWithoutCut.includes(id),
      ...(replays?.harmedByCrashes?.includes(id) === true && { isDueToCrash: true }),
      ...(truthWithoutCut !== undefined && { truthWithoutCut }),
    };
  });
  const reasons = replays?.review && { reasons: reasonsFor(replays.review, shopper, shopper) };
  const draft = lookUp(drafts, person);
  const design = DESIGNS[lookUp(designs, person) ?? -1] ?? null;
  return { design, ...(draft && { draft }), receipt, ...reasons };
}

export const shopStory: BoardStory<'shop'> = {
  chapters: ({ state: { records, costs } }) =>
    records.map(({ trip, vote, result, replays }) => ({
      ...vote,
      trip,
      result,
      comparison: replays?.comparison ?? null,
      ...(replays?.designHarms && { designHarms: replays.designHarms }),
      ...(replays?.review && { finding: replays.review.finding }),
      costs,
    })),
  ownPart({ state }, index, person, shopper) {
    const record = state.records[index];
    return record === undefined ? { design: null, receipt: [] } : ownPartOf(record, person, shopper);
  },
  senderNodes: ({ state }, index) => state.records[index]?.senderNodes,
  scopeOf({ state }, index) {
    const { trip, revealedAt = null } = state.records[index] ?? {};
    return trip === undefined ? null : { board: 'shop', trip, revealedAt };
  },
};
