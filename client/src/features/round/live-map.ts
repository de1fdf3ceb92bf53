import { accountOf } from '#shared/analysis/network/account.ts';
import { leastServiceOf } from '#client/src/diagrams/map/least-service.ts';
import { mapViewOf } from '#client/src/diagrams/map/map-view.ts';
import type { LeastService, MapView } from '#client/src/diagrams/map/model.ts';
import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';

/** A class's map as it is now, or at the past moment that the teacher shows. `atLeast`: if the board knows better than its set-up. */
export function liveMapOf(live: LiveCluster, atLeast?: LeastService): MapView | null {
  const { simulation, situation } = live.pastView ?? live;
  if (simulation === null || situation === null) return null;
  return mapViewOf(accountOf(simulation, situation), atLeast ?? leastServiceOf(simulation));
}
