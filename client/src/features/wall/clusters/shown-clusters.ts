import type { ActClusterSummary } from '#shared/wire/classroom.ts';
import { t } from '../messages.ts';

/** More tiles than `fit` cannot be read from the back. Then the wall shows a `sample`, and the totals of all. */
const TILES = { fit: 36, sample: 20 };

export function shownClusters(clusters: readonly ActClusterSummary[]): readonly ActClusterSummary[] {
  return clusters.length > TILES.fit ? clusters.slice(0, TILES.sample) : clusters;
}

/** “12 clusters”, or “20 of 200 clusters”. */
export function clusterCountText(clusters: readonly ActClusterSummary[]): string {
  const shown = shownClusters(clusters).length;
  return shown < clusters.length
    ? t('someClusters', { shown, of: clusters.length })
    : t('clusters', { count: shown });
}
