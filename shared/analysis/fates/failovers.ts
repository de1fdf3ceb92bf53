import { groupBy } from '../../base/group-by.ts';
import type { Simulation } from '../../engine/api.ts';
import type { Views } from '../../engine/key-snapshot.ts';
import { expectedReplicas } from '../../engine/replicas.ts';
import { membersOf } from '../../sim/members.ts';
import type { NodeId } from '../../sim/operation.ts';
import { systemFor } from '../../systems/system.ts';
import { byConfirmation, confirmedAt, type Write } from './account.ts';

/** What a run shows of the failovers that concern a key. Redis Cluster has a master for each shard, and no leader. */
export class Failovers {
  readonly #simulation: Simulation;
  readonly #views: Views;
  readonly #writesByKey: ReadonlyMap<string, readonly Write[]>;
  readonly #replicasOf: (key: string) => readonly NodeId[];
  #writesByShard: ReadonlyMap<NodeId | undefined, readonly Write[]> | null = null;

  constructor(simulation: Simulation, views: Views, writesByKey: ReadonlyMap<string, readonly Write[]>) {
    this.#simulation = simulation;
    this.#views = views;
    this.#writesByKey = writesByKey;
    this.#replicasOf = expectedReplicas(simulation);
  }

  /** False if the key's primary has certainly stayed the same since a moment. */
  mayHaveHappened(key: string, since: number): boolean {
    const { header, plan, world } = this.#simulation;
    // With several stores, neither the leaders nor the views are those of the key's store alone.
    if (systemFor(plan.system, key) !== plan.system) return true;
    if (plan.system.id !== 'redis-cluster') {
      // MongoDB's first election deposes nobody.
      const takeovers = plan.system.id === 'mongodb' ? world.leaders.slice(1) : world.leaders;
      return takeovers.some(({ at }) => at > since);
    }
    // The founders have the config epochs from 1 up, and a promoted replica takes a higher one.
    const founders = membersOf(header).length;
    const hasFirstMaster = (node: NodeId): boolean =>
      Number(this.#views.get(node)?.facts.find(([label]) => label === 'config epoch')?.[1]) <= founders;
    const replicas = this.#replicasOf(key);
    return replicas.length === 0 || !replicas.every(hasFirstMaster);
  }

  /** Whether the primary of a term is known to have been deposed by a moment. */
  hadEnded(key: string, term: number, at: number): boolean {
    const { plan, world } = this.#simulation;
    if (systemFor(plan.system, key) !== plan.system) return false;
    return world.leaders.some((leader) => leader.at < at && (leader.term ?? 0) > term);
  }

  /** Whether a term is known to have had no primary yet at a moment. */
  beganAfter(key: string, term: number, at: number): boolean {
    const { plan, world } = this.#simulation;
    if (systemFor(plan.system, key) !== plan.system) return false;
    return world.leaders.every((leader) => leader.at > at || (leader.term ?? 0) < term);
  }

  /**
   * The confirmed writes of the key's Redis shard, in the order of their confirmation. Null once slots or members have
   * moved, because the offsets of two shards cannot be compared.
   */
  shardWrites(key: string): readonly Write[] | null {
    const [firstMaster] = this.#replicasOf(key);
    if (firstMaster === undefined) return null;
    this.#writesByShard ??= new Map(
      [...groupBy([...this.#writesByKey], ([other]) => this.#replicasOf(other)[0])].map(([master, keys]) => [
        master,
        keys
          .flatMap(([, writes]) => writes.filter((write) => confirmedAt(write) < Infinity))
          .sort(byConfirmation),
      ]),
    );
    return this.#writesByShard.get(firstMaster) ?? [];
  }
}
