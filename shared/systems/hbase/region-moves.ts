import { keysOf, lookUp } from '../../base/table.ts';
import { setTimer } from '../common/step-context.ts';
import type { MoveMessage } from './message-types.ts';
import { sendMessage } from './step-context.ts';
import type { Region, RegionServer, StepContext } from './types.ts';

/** hbase.regionserver.msginterval: how often a region server reports. Milliseconds. */
const REPORT_EVERY = 3000;

/** The master takes a region away: nobody may use it here any more. */
export function onCloseRegion(
  ctx: StepContext,
  { region: name, server }: MoveMessage & { kind: 'close-region' },
): void {
  const { server: self } = ctx.state;
  const region = lookUp(self.regions, name);
  if (server !== self.id || region === undefined || region.moved === true) return;
  region.open = false;
  region.closing ??= self.wal.entries.length;
  reportClosed(ctx);
  setTimer(ctx, 'report', REPORT_EVERY);
}

/** Reports the regions that are closed and fully flushed. Their content is sent along, in place of HDFS files. */
export function reportClosed(ctx: StepContext): void {
  const { server, members } = ctx.state;
  for (const name of keysOf(server.regions)) {
    const region = server.regions[name];
    if (region?.closing === undefined || region.moved === true || server.wal.synced < region.closing)
      continue;
    const rows = { cells: { ...region.latest.cells }, nonces: { ...region.latest.nonces } };
    const { sequence } = region;
    const message = { kind: 'region-closed', region: name, server: server.id, rows, sequence } as const;
    for (const node of members) sendMessage(ctx, node, message);
  }
}

/** Reports that a region is open here. For one that had been given away, repeats until the masters reply. */
export function reportOpened(ctx: StepContext, region: string): void {
  const { server, members } = ctx.state;
  const again = isBack(lookUp(server.regions, region));
  const message = { kind: 'region-opened', region, server: server.id } as const;
  for (const node of members) sendMessage(ctx, node, again ? { ...message, again } : message);
  if (again) setTimer(ctx, 'report', REPORT_EVERY);
}

/**
 * Everybody may know that a region is back: it is served again (AssignRegionHandler.java: a region goes online once the
 * master has noted that it is open).
 */
export function onRegionAnnounced(
  { state }: StepContext,
  { region: name, server }: MoveMessage & { kind: 'region-announced' },
): void {
  const region = lookUp(state.server.regions, name);
  if (server === state.server.id && region?.open === true) delete region.unannounced;
}

/** Another server has the region. The rest that is kept of it tells an old order to open it from a new one. */
export function onRegionMoved(
  ctx: StepContext,
  { region: name, server }: MoveMessage & { kind: 'region-moved' },
): void {
  const { server: self } = ctx.state;
  const region = lookUp(self.regions, name);
  if (server === self.id && region?.closing !== undefined) region.moved = true;
}

/** A server that an administrator has started reports until it has regions; one that gives regions away, until they have gone. */
export function report(ctx: StepContext): void {
  const { server, ordered, members } = ctx.state;
  if (server.phase !== 'running') return;
  const regions = heldBy(server);
  const isIdle = ordered === 'started' && regions.length === 0;
  const isGiving = regions.some((name) => server.regions[name]?.closing !== undefined);
  const back = regions.filter((name) => isBack(server.regions[name]));
  if (isIdle) for (const node of members) sendMessage(ctx, node, { kind: 'report', server: server.id });
  if (isGiving) reportClosed(ctx);
  for (const name of back) reportOpened(ctx, name);
  if (isIdle || isGiving) setTimer(ctx, 'report', REPORT_EVERY);
}

function isBack(region: Region | undefined): boolean {
  return region?.open === true && !isServed(region);
}

/** True if clients are answered: the region is open, and if it had been given away, that it is back is known. */
export function isServed(region: Region | undefined): region is Region {
  return region?.open === true && region.unannounced !== true;
}

/** The regions that are its own, also those that it is opening or giving away. */
export function heldBy({ regions }: RegionServer): string[] {
  return keysOf(regions).filter((name) => regions[name]?.moved !== true);
}
