import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId, Stored } from '../../sim/operation.ts';
import type { Answer } from '../zookeeper/api.ts';
import { plan } from './assignment.ts';
import { callZooKeeper } from './ensemble.ts';
import type { Master, Recovery } from './master-types.ts';
import type { LogMessage } from './message-types.ts';
import { sendMessage } from './step-context.ts';
import type { StepContext } from './types.ts';
import type { WalEntry } from './rows.ts';
import { contentOf, logValue } from './wal.ts';

/**
 * A data node has told what a dead server's log holds. Every copy of the last generation has all that was
 * acknowledged. If no node of the pipeline has one, its writer died before it could write anything in it: then
 * the best of the older copies has everything.
 */
export function onRecovered(
  ctx: StepContext,
  from: NodeId,
  { log, generation, entries }: LogMessage & { kind: 'log-recovered' },
): void {
  const { master } = ctx.state;
  const recovery = master === null ? undefined : lookUp(master.recoveries, log);
  if (master === null || recovery?.phase !== 'read' || !recovery.pipeline.includes(from)) return;
  if (entries === null || generation !== recovery.generation) {
    recovery.older[from] = entries === null ? null : { generation, entries };
    if (recovery.pipeline.some((node) => lookUp(recovery.older, node) === undefined)) return;
  }
  recovery.regions = contentOf(generation === recovery.generation ? (entries ?? []) : bestOf(recovery));
  recovery.phase = 'replay';
  plan(ctx, master);
}

/** Requests without an answer are sent again. */
export function retryRecoveries(ctx: StepContext, master: Master): void {
  for (const server of keysOf(master.recoveries)) {
    const recovery = master.recoveries[server];
    if (recovery?.phase === 'read') readCopies(ctx, master, server);
    else if (recovery !== undefined && recovery.phase !== 'replay') {
      recovery.phase = 'look';
      lookAtLog(ctx, server);
    }
  }
}

/** A dead server's log was looked at. Its znode is closed first: from here on its writer cannot take another pipeline. */
export function onLogRead(ctx: StepContext, master: Master, server: string, answer: Answer): void {
  const recovery = lookUp(master.recoveries, server);
  if (recovery?.phase !== 'look' || answer.kind !== 'znode' || answer.znode === null) return;
  const [isClosed, generation, ...pipeline] = listOf(answer.znode.value);
  recovery.generation = Number(generation);
  recovery.pipeline = pipeline.map(String);
  if (isClosed === true || !ctx.state.knobs.fenceBeforeReplay) {
    recovery.phase = 'read';
    readCopies(ctx, master, server);
    return;
  }
  recovery.phase = 'fence';
  const value = logValue(true, recovery.generation, recovery.pipeline);
  const { version } = answer.znode;
  callZooKeeper(ctx, { kind: 'set', path: `logs/${server}`, value, version }, { kind: 'close-log', server });
}

export function onLogClosed(ctx: StepContext, master: Master, server: string, answer: Answer): void {
  const recovery = lookUp(master.recoveries, server);
  if (recovery?.phase !== 'fence') return;
  recovery.phase = answer.kind === 'error' ? 'look' : 'read';
  if (recovery.phase === 'read') readCopies(ctx, master, server);
  else lookAtLog(ctx, server);
}

function bestOf({ pipeline, older }: Recovery): readonly WalEntry[] {
  const copies = pipeline.flatMap((node) => lookUp(older, node) ?? []);
  copies.sort((a, b) => b.generation - a.generation || b.entries.length - a.entries.length);
  return copies[0]?.entries ?? [];
}

/** Asks the data nodes for a dead server's log, and seals it, unless the order was changed. */
function readCopies(ctx: StepContext, master: Master, server: string): void {
  const seal = ctx.state.knobs.fenceBeforeReplay;
  for (const node of lookUp(master.recoveries, server)?.pipeline ?? []) {
    sendMessage(ctx, node, { kind: 'log-recover', log: server, seal });
  }
}

function lookAtLog(ctx: StepContext, server: string): void {
  callZooKeeper(ctx, { kind: 'get', path: `logs/${server}`, watch: false }, { kind: 'read-log', server });
}

function listOf(value: Stored): readonly (string | number | boolean | null)[] {
  return isList(value) ? value : [value];
}

function isList(value: Stored): value is readonly (string | number | boolean | null)[] {
  return Array.isArray(value);
}
