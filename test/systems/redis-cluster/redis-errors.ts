import type { OperationRecord } from '#shared/sim/operation.ts';
import { redisCluster } from '#shared/systems/redis-cluster/redis-cluster.ts';

const TABLE = redisCluster.errors.map(({ error, class: outcome }) => ({
  pattern: patternOf(error),
  outcome,
}));

/** Returns an operation's error if the error table lacks it or its class, and otherwise nothing. */
export function unlisted({ error, class: outcome }: OperationRecord): string[] {
  if (error === null) return [];
  const entries = TABLE.filter(({ pattern }) => pattern.test(error));
  if (entries.length === 0) return [error];
  if (entries.some((entry) => entry.outcome === outcome || entry.outcome === 'info')) return [];
  // These errors are indeterminate if an earlier attempt of the write may have been applied.
  return /CLUSTERDOWN|NOREPLICAS|READONLY/.test(error) ? [] : [`${outcome}: ${error}`];
}

/** `…` matches any text, including none. */
function patternOf(error: string): RegExp {
  const parts = error.split('…').map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`);
}
