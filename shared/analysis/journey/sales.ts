import { groupBy } from '../../base/group-by.ts';
import type { NodeId, OperationRecord } from '../../sim/operation.ts';
import { OPENING_STOCK } from '../../workloads/programs.ts';
import type { Fates } from '../fates/model.ts';
import { isConfirmedWrite } from './choose.ts';
import type { Sales } from './model.ts';

/**
 * The sales of the stock that a confirmed checkout took from, if it was oversold or lost a sale. Null if anything but
 * checkouts has changed the stock, because its supply is then not known.
 */
export function salesOf(
  own: OperationRecord,
  writes: readonly OperationRecord[],
  groupOf: ReadonlyMap<NodeId, string>,
  fates: Fates,
): Sales | null {
  if (!isConfirmedWrite(own) || writes.some(({ kind }) => kind !== 'checkout')) return null;
  const sales = writes.filter(isConfirmedWrite);
  const amountOf = (some: readonly OperationRecord[]): number =>
    some.reduce((sum, { value }) => sum + Number(value ?? 1), 0);
  const isLost = ({ id }: OperationRecord): boolean => fates.get(id)?.fate === 'lost';
  if (amountOf(sales) <= OPENING_STOCK && !sales.some(isLost)) return null;
  const groups = [...groupBy(sales, ({ node }) => groupOf.get(node) ?? node)];
  const [unharmed, ...others] = groups.filter(([, sold]) => !sold.some(isLost));
  const isOnlyOneKept = unharmed !== undefined && others.length === 0 && groups.length > 1;
  return {
    opening: OPENING_STOCK,
    groups: groups
      .map(([name, sold]) => ({ name, count: sold.length, amount: amountOf(sold) }))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
    keptGroup: isOnlyOneKept ? unharmed[0] : null,
  };
}
