import { isWriting, roleRule, stateRule, type Attempt, type RuleFinder } from './forms.ts';
import { servesRegion } from './ownership.ts';

/** The nodes on which the key's region is open. A server that is cut off may not know that it has lost it. */
function regionServersOf({ probe }: Attempt): string[] {
  return probe.nodes.filter((node) => probe.isRunning(node) && servesRegion(probe, probe.status(node)));
}

export const hbase: RuleFinder = (attempt) => {
  const { obstacle, options, progress, isServed } = attempt;
  const { client, server, fanOut, stops } = progress;
  if (!isServed && obstacle?.kind === 'unreachable-server' && obstacle.server !== undefined)
    return { kind: 'role', role: 'zookeeper', node: obstacle.server, stopped: 'request' };
  if (isServed && !isWriting(attempt) && options['timeline'] === true)
    return roleRule(attempt, 'own-copy', [...(fanOut?.agreed ?? [])][0] ?? client);
  const logStop = [...stops.values()].find(({ traffic, isAboutKey }) => traffic === 'replicas' && isAboutKey);
  if (!isServed && logStop !== undefined) return roleRule(attempt, 'log-writer', logStop.peer);
  // A client's messages to its own node are not seen.
  const isLocal = fanOut === null && regionServersOf(attempt).includes(client);
  const isLocated = isServed || isLocal || (fanOut !== null && !fanOut.refused.has(server));
  if (!isLocated)
    return stateRule(regionServersOf(attempt).length > 0 ? 'not-located' : 'unassigned', client);
  // The retry that follows a reassignment is not always recognised as this request's.
  const servers = isServed && stops.size > 0 ? regionServersOf(attempt) : [];
  const serving = servers.includes(server) ? server : (servers.find((node) => !stops.has(node)) ?? server);
  const role = isWriting(attempt) && !stops.has(serving) ? 'logging-server' : 'region-server';
  return roleRule(attempt, role, serving);
};
