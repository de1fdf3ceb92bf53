import { keysOf } from '#shared/base/table.ts';
import { voldemort } from '#shared/systems/voldemort/replica.ts';
import type { VoldemortShape } from '#shared/systems/voldemort/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a donor deletes fetched data at once, although the rebalance may still roll back. */
export const givesForGood: Protocol<VoldemortShape> = {
  ...voldemort,
  step(state, input, env) {
    const effects = voldemort.step(state, input, env);
    const given = effects.outputs.flatMap((output) =>
      output.kind === 'send' && output.message.kind === 'fetched' ? output.message.entries : [],
    );
    if (given.length === 0) return effects;
    for (const key of keysOf(state.durable.data))
      if (given.some(([other]) => other === key)) delete state.durable.data[key];
    return { ...effects, saves: true };
  },
};
