import { accountOf } from '#shared/analysis/network/account.ts';
import type { Trip } from '#shared/boards/shop/trip.ts';
import { leastServiceOf, mapViewOf, shopServiceOf } from '../../diagrams/map/map-view.ts';
import type { MapView } from '../../diagrams/map/model.ts';
import type { LiveCluster } from '../../live/live-cluster.svelte.ts';

/** A class's map as it is now, or at the past moment that the teacher shows. `trip`: the shop's, if it is open. */
export function liveMapOf(live: LiveCluster, trip: Trip | null): MapView | null {
  const { simulation, situation } = live.pastView ?? live;
  if (simulation === null || situation === null) return null;
  return mapViewOf(
    accountOf(simulation, situation),
    trip === null ? leastServiceOf(simulation) : shopServiceOf(trip),
  );
}
