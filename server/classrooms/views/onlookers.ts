import type { Connection } from '../../clusters/seats/audience.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';

export type OnlookerRole = 'instructor' | 'screen';

/** `chosen`: the cluster that this screen has asked for; null: whatever the wall shows first. */
type Onlooker = { readonly role: OnlookerRole; part: SeatedCluster; chosen: string | null };

/** The consoles and walls of a classroom, and the cluster that each of them looks at. */
export class Onlookers {
  readonly #onlookers = new Map<Connection, Onlooker>();

  get size(): number {
    return this.#onlookers.size;
  }

  get instructors(): number {
    return [...this.#onlookers.values()].filter(({ role }) => role === 'instructor').length;
  }

  partOf(connection: Connection): SeatedCluster | null {
    return this.#onlookers.get(connection)?.part ?? null;
  }

  attach(connection: Connection, role: OnlookerRole, part: SeatedCluster, chosen: string | null): void {
    this.#onlookers.set(connection, { role, part, chosen });
    part.cluster.watch(connection, role);
  }

  detach(connection: Connection): void {
    this.#onlookers.get(connection)?.part.detach(connection, null);
    this.#onlookers.delete(connection);
  }

  /** Has somebody look at a cluster of their choice, or with null at the one that the wall shows first. */
  look(connection: Connection, part: SeatedCluster, chosen: string | null): void {
    const onlooker = this.#onlookers.get(connection);
    if (onlooker === undefined) return;
    onlooker.chosen = chosen;
    if (onlooker.part !== part) this.#turn(connection, onlooker, part);
  }

  /** Has everybody look at what `choose` gives for their choice. */
  lead(choose: (chosen: string | null) => SeatedCluster): void {
    for (const [connection, onlooker] of this.#onlookers) {
      const part = choose(onlooker.chosen);
      if (part !== onlooker.part) this.#turn(connection, onlooker, part);
    }
  }

  notify(send: (connection: Connection, role: OnlookerRole, part: SeatedCluster) => void): void {
    for (const [connection, { role, part }] of [...this.#onlookers]) send(connection, role, part);
  }

  #turn(connection: Connection, onlooker: Onlooker, part: SeatedCluster): void {
    onlooker.part.cluster.watchers.detach(connection);
    onlooker.part = part;
    part.cluster.watch(connection, onlooker.role);
  }
}
