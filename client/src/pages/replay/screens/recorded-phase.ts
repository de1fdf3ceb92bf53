import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import type { World } from '#shared/engine/api.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';

/** A recording has no phases, but they follow from the network. `first`: the round's first request, if it has been sent. */
export function phaseAt(world: World, first: OperationRecord | undefined): 'warm-up' | 'paint' | 'catch-up' {
  if (isPartitioned(world)) return 'paint';
  return first !== undefined && first.invoked <= (world.wholeSince ?? -1) ? 'catch-up' : 'warm-up';
}
