import { groupBy } from '../../base/group-by.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { OPENING_STOCK } from '../../workloads/programs.ts';
import type { Fates } from '../fates/model.ts';
import { isConfirmedWrite } from './choose.ts';
import type { Sales } from './model.ts';
import { faultSpanAt, type NetworkState } from './observations.ts';

type Round = {
  readonly groupOf: ReadonlyMap<NodeId, string>;
  readonly fates: Fates;
  readonly networks: readonly NetworkState[];
};

/**
 * The sales of the stock that a confirmed checkout took from, if it was oversold or lost a sale. Null if anything but
 * checkouts has changed the stock, because its supply is then not known.
 */
export function salesOf(
  own: OperationRecord,
  writes: readonly OperationRecord[],
  round: Round,
): Sales | null {
  if (!isConfirmedWrite(own) || writes.some(({ kind }) => kind !== 'checkout')) return null;
  const sales = writes.filter(isConfirmedWrite);
  const lost = sales.map(({ id }) => round.fates.get(id)).findLast((one) => one?.fate === 'lost');
  if (amountOf(sales) <= OPENING_STOCK && lost === undefined) return null;
  const winner = sales.find(({ id }) => id === lost?.cause);
  return {
    opening: OPENING_STOCK,
    groups: [...groupBy(sales, ({ node }) => round.groupOf.get(node) ?? node)]
      .map(([name, sold]) => ({ name, count: sold.length, amount: amountOf(sold) }))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
    keptGroup: winner === undefined ? null : keptGroupOf(winner, sales, round),
  };
}

/** The group of the sale whose count the copies kept, if that count has no other group's sales from during the fault. */
function keptGroupOf(
  winner: OperationRecord,
  sales: readonly OperationRecord[],
  { groupOf, networks }: Round,
): string | null {
  const group = groupOf.get(winner.node) ?? null;
  const { from } = faultSpanAt(networks, winner.invoked);
  const counted = sales.filter(({ node, invoked }) => invoked < from || groupOf.get(node) === group);
  return winner.result?.value === OPENING_STOCK - amountOf(counted) ? group : null;
}

function amountOf(sales: readonly OperationRecord[]): number {
  return sales.reduce((sum, { value }) => sum + Number(value ?? 1), 0);
}
