import type { Zab } from '#shared/systems/zookeeper/types.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: an established leader commits a transaction as soon as it alone has it on disk. */
export const commitsAlone: Protocol<Zab> = {
  ...zab,
  step(state, input, env) {
    const serves = state.role.kind === 'leading' && state.role.phase === 'serve' && input.kind !== 'timer';
    const wrong = Object.assign(state, { quorum: serves ? 1 : Math.floor(state.nodes.length / 2) + 1 });
    return zab.step(wrong, input, env);
  },
};
