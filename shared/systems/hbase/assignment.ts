import { keysOf, lookUp } from '../../base/table.ts';
import { mark } from '../common/step-context.ts';
import { goOn } from './balancer.ts';
import { callZooKeeper } from './ensemble.ts';
import type { Master } from './master-types.ts';
import { leastLoaded, open } from './openings.ts';
import { REGIONS } from './regions.ts';
import { sendMessage } from './step-context.ts';
import type { StepContext } from './types.ts';

/**
 * The next steps of the active master, from what it knows: logs without their server are recovered, and regions without
 * a living server are opened at another, with what the log held.
 */
export function plan(ctx: StepContext, master: Master): void {
  const { servers, logs, regions } = master;
  if (!master.active || servers === null || logs === null) return;
  if (REGIONS.some((region) => lookUp(regions, region) === undefined)) return;
  for (const server of logs) {
    if (!servers.includes(server) && lookUp(master.recoveries, server) === undefined) {
      recover(ctx, master, server);
    }
  }
  for (const region of REGIONS) assign(ctx, master, servers, region);
  for (const server of keysOf(master.recoveries)) forget(ctx, master, server);
  goOn(ctx, master);
}

function recover(ctx: StepContext, master: Master, server: string): void {
  master.recoveries[server] = { phase: 'look', generation: 0, pipeline: [], older: {}, regions: null };
  mark(ctx, 'suspect', `${ctx.state.self} takes the region server ${server} for dead`);
  callZooKeeper(ctx, { kind: 'get', path: `logs/${server}`, watch: false }, { kind: 'read-log', server });
}

function assign(ctx: StepContext, master: Master, servers: readonly string[], region: string): void {
  const owner = lookUp(master.regions, region)?.server ?? null;
  const opening = lookUp(master.openings, region);
  if (servers.length === 0) return;
  if (owner !== null && servers.includes(owner)) {
    // It has closed the region, and whoever was to open it has died.
    if (opening?.from === owner && !opening.opened && !servers.includes(opening.target)) {
      open(ctx, master, leastLoaded(ctx, master, servers), region, opening);
    }
    return;
  }
  if (opening !== undefined && (opening.opened || servers.includes(opening.target))) return;
  if (owner === null) {
    const nothing = { from: null, rows: { cells: {}, nonces: {} }, sequence: 0 };
    if (master.ready) open(ctx, master, leastLoaded(ctx, master, servers), region, nothing);
    return;
  }
  const recovery = lookUp(master.recoveries, owner);
  if (recovery?.phase !== 'replay') return;
  const content = lookUp(recovery.regions ?? {}, region);
  const rows = content?.rows ?? { cells: {}, nonces: {} };
  const sequence = content?.sequence ?? 0;
  open(ctx, master, leastLoaded(ctx, master, servers), region, { from: owner, rows, sequence });
}

/**
 * No region is left with the dead server, and none is on its way to it, which may be made known as its all the same. Where
 * the order was changed its log is sealed only now.
 */
function forget(ctx: StepContext, master: Master, server: string): void {
  const recovery = lookUp(master.recoveries, server);
  if (recovery?.phase !== 'replay') return;
  const isNamed = (region: string): boolean =>
    lookUp(master.regions, region)?.server === server || lookUp(master.openings, region)?.target === server;
  if (REGIONS.some(isNamed)) return;
  delete master.recoveries[server];
  master.logs = (master.logs ?? []).filter((log) => log !== server);
  if (!ctx.state.knobs.fenceBeforeReplay) {
    for (const node of recovery.pipeline)
      sendMessage(ctx, node, { kind: 'log-recover', log: server, seal: true });
  }
  callZooKeeper(ctx, { kind: 'delete', path: `logs/${server}`, version: -1 }, { kind: 'drop-log', server });
}
