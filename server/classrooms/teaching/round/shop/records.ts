import { DESIGNS, FEATURES } from '../../../../../shared/boards/shop/design.ts';
import type { OwnShopChapter, ShopRecord, ShopState } from '../../../../../shared/boards/shop/model.ts';
import { isHarmed, judgeErrands } from '../../../../../shared/boards/shop/receipts.ts';
import { compareChoices, errandId, harmedWithoutCut } from '../../../../../shared/boards/shop/replay.ts';
import type { Errand } from '../../../../../shared/boards/shop/errands.ts';
import { lookUp } from '../../../../../shared/base/table.ts';
import type { Simulation } from '../../../../../shared/engine/api.ts';
import type { PersonId } from '../../../../clusters/seats/connection.ts';
import type { BoardStory } from '../board.ts';
import type { Replayed } from './trip-replays.ts';

/** An act keeps this many revealed trips. Earlier ones leave its story. */
const RECORDS_MAX = 5;

/** The record of the trip that is open; null until its reveal. */
export function currentRecord({ opened, records }: ShopState): ShopRecord | null {
  const last = records.at(-1);
  return last !== undefined && last.trip.number === opened?.trip.number ? last : null;
}

/** Judges the trip that is open, once for the whole class. Bots get no receipts. `replayed` is null after a failure. */
export function withRecord(
  state: ShopState,
  simulation: Simulation,
  errands: readonly Errand[],
  replayed: Replayed | null,
): ShopState {
  const { opened, designs, records } = state;
  if (opened === null || currentRecord(state) !== null) return state;
  const { result, judged } = judgeErrands(simulation, opened.trip, errands);
  const bots = new Set(simulation.header.nodes);
  const receipts: ShopRecord['receipts'] = {};
  for (const feature of FEATURES)
    for (const errand of judged)
      if (errand.feature === feature && !bots.has(errand.shopper))
        (receipts[errand.shopper] ??= []).push(errand.line);
  const { design } = opened.trip;
  const replays = replayed && {
    comparison: compareChoices(design, result, replayed.untried, replayed.controls),
    harmedWithoutCut: harmedWithoutCut(design, replayed.controls),
  };
  const record = { ...opened, designs, result, receipts, replays };
  return { ...state, records: [...records, record].slice(-RECORDS_MAX) };
}

export function ownPartOf({ designs, receipts, replays }: ShopRecord, person: PersonId): OwnShopChapter {
  const receipt = (lookUp(receipts, person) ?? []).map((line) => {
    const id = errandId({ shopper: person, feature: line.order.feature });
    return { ...line, isDueToCut: replays && isHarmed(line) && !replays.harmedWithoutCut.includes(id) };
  });
  return { design: DESIGNS[lookUp(designs, person) ?? -1] ?? null, receipt };
}

export const shopStory: BoardStory<'shop'> = {
  chapters: ({ state: { records, costs } }) =>
    records.map(({ trip, vote, result, replays }) => ({
      ...vote,
      trip,
      result,
      comparison: replays?.comparison ?? null,
      costs,
    })),
  ownPart({ state }, index, person) {
    const record = state.records[index];
    return record === undefined ? { design: null, receipt: [] } : ownPartOf(record, person);
  },
};
