import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { reply, setTimer } from '../common/step-context.ts';
import type { Master, Unload } from './master-types.ts';
import type { MoveMessage } from './message-types.ts';
import { isUnloading, leastLoaded, open } from './openings.ts';
import { nodeOf, REGIONS } from './regions.ts';
import { sendMessage } from './step-context.ts';
import type { StepContext } from './types.ts';

/** hbase.balancer.period. Milliseconds. */
const PERIOD = 300_000;

/** A server without regions has reported: the balancer's next run may give it some. */
export function onReport(ctx: StepContext, { server }: MoveMessage & { kind: 'report' }): void {
  const { master } = ctx.state;
  if (master?.active !== true || master.servers?.includes(server) !== true || master.balances) return;
  master.balances = true;
  setTimer(ctx, 'balancer', PERIOD - (ctx.now % PERIOD));
}

/**
 * The balancer runs: regions move from the servers with most to those with fewest, until no two differ by more than
 * one. With so few regions that is where the costs of StochasticLoadBalancer.java lead, too. Not while regions are in
 * transition, nor while graceful_stop.sh unloads a server: it has the balancer switched off.
 */
export function onBalancerTimer(ctx: StepContext): void {
  const { master } = ctx.state;
  if (master === null) return;
  delete master.balances;
  const { active, servers, openings, moves, recoveries } = master;
  const inTransition = [openings, moves ?? {}, recoveries].some((table) => keysOf(table).length > 0);
  const isSwitchedOff = (master.unloads ?? []).length > 0;
  if (!active || servers === null || inTransition || isSwitchedOff) return;
  const held = servers.map((server) => ({ server, regions: regionsOf(master, server) }));
  for (;;) {
    held.sort(
      (a, b) => a.regions.length - b.regions.length || placeOf(ctx, a.server) - placeOf(ctx, b.server),
    );
    const [least, most] = [held[0], held.at(-1)];
    const region = most?.regions.at(-1);
    if (least === undefined || most === undefined || region === undefined) return;
    if (most.regions.length - least.regions.length <= 1) return;
    most.regions.pop();
    least.regions.push(region);
    move(ctx, master, region, most.server, least.server);
  }
}

/** The region mover asks that a node's region server gives all its regions away. */
export function onUnload(ctx: StepContext, requester: NodeId, id: number, node: NodeId): void {
  const { master } = ctx.state;
  if (master?.active !== true || master.servers === null) {
    reply(ctx, requester, id, { kind: 'exception', error: 'PleaseHoldException' });
    return;
  }
  const server = master.servers.filter((name) => nodeOf(name) === node).at(-1);
  if (server === undefined) {
    reply(ctx, requester, id, { kind: 'refused', why: 'unknown' });
    return;
  }
  if (isAlone(master, server)) {
    reply(ctx, requester, id, { kind: 'refused', why: 'alone' });
    return;
  }
  const others = (master.unloads ?? []).filter(
    (unload) => unload.server !== server || unload.asker !== requester,
  );
  master.unloads = [...others, { server, asker: requester, id }];
  goOn(ctx, master);
}

/** Takes the next step of moves and unloadings, from what the master knows now. */
export function goOn(ctx: StepContext, master: Master): void {
  for (const region of keysOf(master.moves ?? {})) {
    const from = lookUp(master.moves ?? {}, region)?.from;
    if (lookUp(master.regions, region)?.server !== from) delete master.moves?.[region];
  }
  for (const unload of master.unloads ?? []) unloadOne(ctx, master, unload);
}

/** A region server may not have heard. */
export function retryMoves(ctx: StepContext, master: Master): void {
  for (const region of keysOf(master.moves ?? {})) {
    const from = lookUp(master.moves ?? {}, region)?.from;
    if (from !== undefined && lookUp(master.openings, region) === undefined) sendClose(ctx, region, from);
  }
}

/** A living server has closed a region, with everything in it on disk: it is opened elsewhere, once somebody is there. */
export function onRegionClosed(ctx: StepContext, message: MoveMessage & { kind: 'region-closed' }): void {
  const { master } = ctx.state;
  if (master?.active !== true || master.servers === null || master.servers.length === 0) return;
  const { region, server, rows, sequence } = message;
  const owner = lookUp(master.regions, region)?.server ?? null;
  if (owner === null) return;
  const opening = lookUp(master.openings, region);
  if (opening !== undefined) {
    // A former master's late order has closed it where it was about to open.
    const isUndone = opening.target === server && !opening.opened && sequence >= opening.sequence;
    if (isUndone) open(ctx, master, server, region, { from: opening.from, rows, sequence: sequence + 1 });
    return;
  }
  if (owner !== server) {
    reportMoved(ctx, region, server);
    return;
  }
  const wanted = lookUp(master.moves ?? {}, region)?.target ?? '';
  const isThere = master.servers.includes(wanted) && !isUnloading(master, wanted);
  const target = isThere ? wanted : leastLoaded(ctx, master, master.servers);
  // Opening a region takes a number of its own: what a server knows of an earlier opening is older.
  open(ctx, master, target, region, { from: server, rows, sequence: sequence + 1 });
}

/** Tells the region's former server that it can drop the region. */
export function reportMoved(ctx: StepContext, region: string, from: string): void {
  sendMessage(ctx, nodeOf(from), { kind: 'region-moved', region, server: from });
}

/** One region after the other (graceful_stop.sh: maxthreads=1). */
function unloadOne(ctx: StepContext, master: Master, unload: Unload): void {
  const { server, asker: requester, id } = unload;
  const isMoving = keysOf(master.moves ?? {}).some((region) => master.moves?.[region]?.from === server);
  if (isMoving) return;
  const [region] = regionsOf(master, server);
  const isOpening = keysOf(master.openings).some((name) => master.openings[name]?.target === server);
  if (master.servers?.includes(server) !== true || (region === undefined && !isOpening)) {
    endUnload(master, unload);
    reply(ctx, requester, id, { kind: 'done' });
  } else if (isAlone(master, server)) {
    endUnload(master, unload);
    reply(ctx, requester, id, { kind: 'refused', why: 'alone' });
  } else if (region !== undefined && lookUp(master.openings, region) === undefined) {
    move(ctx, master, region, server, leastLoaded(ctx, master, master.servers));
  }
}

/** Nobody else is there to have its regions, or only who is to give its own away. */
function isAlone(master: Master, server: string): boolean {
  return (master.servers ?? []).every((other) => other === server || isUnloading(master, other));
}

function endUnload(master: Master, unload: Unload): void {
  master.unloads = (master.unloads ?? []).filter((other) => other !== unload);
}

function move(ctx: StepContext, master: Master, region: string, from: string, target: string): void {
  master.moves = { ...master.moves, [region]: { from, target } };
  sendClose(ctx, region, from);
}

function sendClose(ctx: StepContext, region: string, server: string): void {
  sendMessage(ctx, nodeOf(server), { kind: 'close-region', region, server });
}

function regionsOf(master: Master, server: string): string[] {
  return REGIONS.filter((region) => lookUp(master.regions, region)?.server === server);
}

function placeOf({ state }: StepContext, server: string): number {
  return state.nodes.indexOf(nodeOf(server));
}
