import type { Cluster } from '#server/clusters/cluster.ts';
import type { Machine } from './machine.ts';
import type { Promises } from './promises.ts';

/** How long a writable recording may be wrong. A retry takes a second, and being away has a grace period. */
const WRONG_FOR_MS = { away: 1500, here: 15_000 };

/** Checks P11 all the time, because a restart or a reconnection before the calm would hide a breach. */
export class PresenceCheck {
  readonly #machine: Machine;
  readonly #promises: Promises;
  /** Since when the recording has been wrong, by node and recorded presence. */
  readonly #wrongSince = new WeakMap<Cluster, Map<string, number>>();

  constructor(machine: Machine, promises: Promises) {
    this.#machine = machine;
    this.#promises = promises;
  }

  check(cluster: Cluster): void {
    const { now } = this.#machine;
    const { simulation, refused, busy } = cluster.sequencer;
    const wrong = new Map<string, number>();
    for (const [node, { by, is }] of Object.entries(simulation.class.seats)) {
      if (by !== 'student' || cluster.seats.isAttended(node) === (is === 'here')) continue;
      if (refused !== null) {
        if (is === 'away') this.#machine.saw('a student back while nothing could be recorded');
        continue;
      }
      const key = `${node} ${is}`;
      const since = this.#wrongSince.get(cluster)?.get(key) ?? now;
      wrong.set(key, since);
      if (!busy && now - since > WRONG_FOR_MS[is])
        this.#promises.break('P11', `${cluster.id}: ${node} is wrongly recorded as ${is}`);
    }
    this.#wrongSince.set(cluster, wrong);
  }
}
