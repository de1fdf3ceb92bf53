import type { ClientState } from '#shared/systems/voldemort/client.ts';
import { preferenceList } from '#shared/systems/voldemort/cluster.ts';
import { clusterOf, foundersOf, isRebalancing } from '#shared/systems/voldemort/metadata.ts';
import type { VoldemortState } from '#shared/systems/voldemort/types.ts';
import { voldemort } from '#shared/systems/voldemort/voldemort.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

export const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const SIX = [...FIVE, 'n6'];
export const KEYS = Array.from({ length: 20 }, (_, i) => `k${i}`);
export const QUICK = { options: { proxyPause: 5 } };
export const LIMIT = 600_000;
/**
 * Keys that n6 owns once it joins. For MOVED it replaces n5. For SHIFTED it comes between n2 and n1, and n4
 * drops out.
 */
export const MOVED = 'moved4';
export const SHIFTED = 'moved7';

/** n1 to n5 form the cluster, and n6 is a spare. */
export function started(knobs: object = {}): RingCluster {
  const cluster = new RingCluster(voldemort, 6, knobs, voldemort.protocol, 1);
  for (const key of KEYS) cluster.request('n1', 'write', key, { value: 'old' });
  cluster.pass(1000);
  return cluster;
}

export function stateOf(cluster: RingCluster, node: string): VoldemortState {
  return cluster.world.node(node).replica as VoldemortState;
}

/** A key's owners according to a server's cluster.xml. */
export function ownersAt(cluster: RingCluster, node: string, key: string): string[] {
  const state = stateOf(cluster, node);
  const known = clusterOf(state);
  return known === null ? [] : preferenceList(known, foundersOf(state), key, state.knobs.n);
}

/** Advances until the servers have switched cluster.xml and the proxy pause has begun. */
export function untilChanged(cluster: RingCluster): void {
  for (let i = 0; i < 1000 && !isRebalancing(stateOf(cluster, 'n6')); i++) cluster.pass(10);
  cluster.pass(100);
}

export function membersAt(cluster: RingCluster, node: string): readonly string[] | undefined {
  return cluster.world.view(node).members?.voters;
}

/** The number of partitions that a node owns according to a server's cluster.xml. */
export function partitionsAt(cluster: RingCluster, server: string, node: string): number {
  return clusterOf(stateOf(cluster, server))?.owners.filter((owner) => owner === node).length ?? 0;
}

/** The client library at a node. */
export function clientAt(cluster: RingCluster, node: string): ClientState {
  return cluster.world.node(node).driver as ClientState;
}
