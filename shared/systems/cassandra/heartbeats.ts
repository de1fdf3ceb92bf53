// A gossip heartbeat packs Cassandra's generation (the restart count) and version into one ordered number.

/** The first heartbeat after a node's nth start (its incarnation, from 1). It is higher than all earlier ones. */
export function firstHeartbeat(incarnation: number): number {
  return Math.max(0, incarnation - 1) * VERSIONS_PER_GENERATION;
}

/** The generation of a heartbeat, counted from 0. */
export function generationOf(heartbeat: number): number {
  return Math.floor(heartbeat / VERSIONS_PER_GENERATION);
}

/** At one heartbeat a second, this lasts for more than 100 days. */
const VERSIONS_PER_GENERATION = 10_000_000;
