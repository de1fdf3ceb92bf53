import type { Zab } from '#shared/systems/zookeeper/types.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: transactions are acknowledged before they are on disk, so a crash loses the last ones. */
export const acknowledgesEarly: Protocol<Zab> = {
  ...zab,
  durable(state) {
    const durable = zab.durable(state);
    return { ...durable, log: durable.log.slice(0, -2) };
  },
};

/** Deliberate bug: the accepted epoch is not persisted, so a restarted server may accept it from another leader. */
export const forgetsItsEpoch: Protocol<Zab> = {
  ...zab,
  durable: (state) => ({ ...zab.durable(state), acceptedEpoch: 0 }),
};
