import type { OperationRequest } from '#shared/sim/operation.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';

/** A one-tap write for each value of the workload's first key. Empty for workloads that need the whole form. */
export function quickWrites({ workload, view, operations }: OwnNodeView): OperationRequest[] {
  const [offer] = workload.offers;
  const key = offer?.keys[0];
  if (offer === undefined || key === undefined) return [];
  if (workload.id === 'key-value') return offer.values.map((value) => ({ kind: 'write', key, value }));
  if (workload.id !== 'cart') return [];
  // A node that is no replica knows the cart only from its last answer.
  const answer = operations.find((one) => one.key === key && one.result?.value !== undefined)?.result?.value;
  const held = (view.data[key]?.values ?? [answer]).flat();
  return offer.values.map((value) => ({ kind: held.includes(value) ? 'remove' : 'add', key, value }));
}
