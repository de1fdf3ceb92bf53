import type { FlatInputs } from '#shared/wire/frame.ts';
import type { SeatInput } from '#shared/sim/timeline.ts';

/** By their last input and their length. An input of a shared run has only one history, so these identify them. */
const known = new WeakMap<SeatInput, Map<number, FlatInputs>>();

/** One frozen array for all frames with these inputs, which a connection then has to encode only once. */
export function sharedFrameInputs(last: SeatInput, flat: FlatInputs): FlatInputs {
  const byLength = known.get(last) ?? new Map<number, FlatInputs>();
  const shared = byLength.get(flat.length) ?? Object.freeze(flat);
  known.set(last, byLength.set(flat.length, shared));
  return shared;
}
