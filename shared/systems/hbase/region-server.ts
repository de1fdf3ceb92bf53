import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { cancelTimer, close, mark, reply, setTimer } from '../common/step-context.ts';
import { answerOf, editOf, read } from './calls.ts';
import { logLaneOf } from './connections.ts';
import { callZooKeeper, connect, leaveZooKeeper } from './ensemble.ts';
import type { LogMessage } from './message-types.ts';
import { firstServer, nodeOf, pipelineFrom, secondariesOf, serverName } from './regions.ts';
import { isServed, report, reportClosed, reportOpened } from './region-moves.ts';
import { sendMessage } from './step-context.ts';
import type { HBaseMessage, HBaseRequest, HBaseState, RegionServer, StepContext } from './types.ts';
import type { WalEntry } from './rows.ts';
import {
  changePipeline,
  createWal,
  log,
  logValue,
  onLogAck,
  onPipelineChanged,
  openPipeline,
  silentNodes,
} from './wal.ts';

type CallRequest = HBaseRequest & { readonly kind: 'call' };

/** A new region server. It has nothing, whatever the one before it had: its regions belong to others by then. */
export function createServer(
  state: Pick<HBaseState, 'self' | 'incarnation' | 'starts' | 'ordered'>,
): RegionServer {
  const id = serverName(state.self, state.incarnation, state.starts);
  const phase = state.ordered === 'stopped' ? 'stopped' : 'starting';
  return { id, phase, wal: createWal(), regions: {}, calls: [] };
}

/** The session is there: the server shows itself, then has its log registered. */
export function register(ctx: StepContext): void {
  const { server, self } = ctx.state;
  listen(ctx);
  if (server.phase === 'stopped') return;
  if (server.phase === 'stopping') {
    removeLog(ctx);
    return;
  }
  if (server.phase === 'running') {
    // Requests from before the connection broke may have been lost with it.
    const { wal } = server;
    if (wal.wanted !== null) {
      wal.wanted = null;
      changePipeline(ctx, wal.failed);
    }
    return;
  }
  callZooKeeper(ctx, ephemeral(`servers/${server.id}`, self), { kind: 'register' });
}

/** Its znode is there. */
export function onRegistered(ctx: StepContext): void {
  const { nodes, self, server } = ctx.state;
  if (server.phase === 'stopping' || server.phase === 'stopped') return;
  const value = logValue(false, server.wal.generation, pipelineFrom(nodes, self, []));
  const path = `logs/${server.id}`;
  const request = { kind: 'create', path, value, ephemeral: false, sequential: false } as const;
  callZooKeeper(ctx, request, { kind: 'create-log' });
}

/** Its log is registered: regions may come. */
export function onLogCreated(ctx: StepContext): void {
  const { nodes, self, server } = ctx.state;
  if (server.phase !== 'starting') return;
  server.phase = 'running';
  openPipeline(ctx, pipelineFrom(nodes, self, []));
  report(ctx);
}

/** The log's new pipeline is registered, or was refused because the log was taken away. */
export function onPipelineAnswer(ctx: StepContext, version: number | null): void {
  if (version === null) abort(ctx, 'its log was taken away');
  else onPipelineChanged(ctx, version);
}

/** ZooKeeper has been heard from: the server may go on. */
export function listen(ctx: StepContext): void {
  setTimer(ctx, 'self-abort', ctx.state.knobs.selfAbortAfter);
  cancelTimer(ctx, 'give-up');
}

/**
 * The server gives up, as HBase's do: what it holds may belong to somebody else by now. Clients that wait for a change
 * are not told what became of it. A new server starts, with a new session.
 */
export function abort(ctx: StepContext, reason: string): void {
  const { state } = ctx;
  const { server } = state;
  for (const { to, id } of server.calls) {
    reply(ctx, to, id, { kind: 'exception', error: 'RegionServerStoppedException' });
  }
  const { stopper } = server;
  if (stopper !== undefined) reply(ctx, stopper.node, stopper.id, { kind: 'done' });
  if (server.phase === 'running') {
    mark(ctx, 'halt', `the region server of ${state.self} aborts: ${reason}`);
  }
  for (const timer of ['wal-timeout', 'master'] as const) cancelTimer(ctx, timer);
  state.starts++;
  state.server = createServer(state);
  if (state.master !== null) state.master.active = false;
  leaveZooKeeper(ctx);
  connect(ctx);
}

/**
 * A client asks. If it means a server that ran here before, what this one has open may be not its own yet: a master that
 * knows nothing of that may give the region to another.
 */
export function onCall(ctx: StepContext, from: NodeId, id: number, asked: CallRequest): void {
  const { server, secondaries } = ctx.state;
  const { region: name, call } = asked;
  if (server.phase === 'stopped') {
    reply(ctx, from, id, { kind: 'exception', error: 'ConnectException' });
    return;
  }
  const region = lookUp(server.regions, name);
  if (!isServed(region) || !isMeant(server, asked)) {
    const copy = lookUp(secondaries, name);
    if (call.kind === 'get' && call.timeline && copy !== undefined) {
      reply(ctx, from, id, read(copy, call.key, true));
    } else reply(ctx, from, id, { kind: 'exception', error: 'NotServingRegionException' });
    return;
  }
  if (call.kind === 'get') {
    reply(ctx, from, id, read(region.visible, call.key, false));
    return;
  }
  const edit = editOf(region, name, call);
  if (edit === null) {
    // It rests on changes that may not be on the whole pipeline yet.
    const answer = answerOf(region, call);
    const { entries, synced } = server.wal;
    if (synced === entries.length) reply(ctx, from, id, answer);
    else server.calls.push({ length: entries.length, to: from, id, reply: answer });
    return;
  }
  if (edit === 'not a number') {
    reply(ctx, from, id, { kind: 'exception', error: 'DoNotRetryIOException' });
    return;
  }
  region.sequence = edit.cell.sequence;
  region.latest.cells[edit.key] = edit.cell;
  if (edit.nonce !== null) region.latest.nonces[edit.nonce] = edit.cell.sequence;
  const answer = { kind: 'result', cell: edit.cell, stale: false, applied: true } as const;
  server.calls.push({ length: server.wal.entries.length + 1, to: from, id, reply: answer });
  log(ctx, edit);
}

/** A read that may be old is asked of any server. */
function isMeant({ id }: RegionServer, { server, call }: CallRequest): boolean {
  const isAnybody = server === undefined && call.kind === 'get' && call.timeline;
  return isAnybody || (server ?? firstServer(nodeOf(id))) === id;
}

/** The master gives it a region. The content is written to its own log before anybody may use it. */
export function onOpenRegion(ctx: StepContext, message: HBaseMessage & { kind: 'open-region' }): void {
  const { server } = ctx.state;
  const { region, version, rows, sequence } = message;
  if (message.server !== server.id || server.phase !== 'running') return;
  const known = lookUp(server.regions, region);
  // It may have been opened here before without being made known; meanwhile somebody else has changed it.
  const isKnown = known?.version === version ? known.sequence >= sequence : (known?.version ?? -1) > version;
  if (isKnown) {
    if (known?.open === true) reportOpened(ctx, region);
    return;
  }
  server.regions[region] = {
    latest: { cells: { ...rows.cells }, nonces: { ...rows.nonces } },
    visible: { ...rows.cells },
    version,
    sequence,
    open: false,
    ...(known?.closing === undefined ? {} : { unannounced: true }),
  };
  log(ctx, { kind: 'base', region, version, rows, sequence });
}

export function onAck(ctx: StepContext, from: NodeId, message: LogMessage & { kind: 'log-ack' }): void {
  const { server } = ctx.state;
  if (message.log !== server.id) return;
  for (const entry of onLogAck(ctx, from, message)) show(ctx, entry);
  const done = server.calls.filter(({ length }) => length <= server.wal.synced);
  server.calls = server.calls.filter(({ length }) => length > server.wal.synced);
  for (const { to, id, reply: answer } of done) reply(ctx, to, id, answer);
  reportClosed(ctx);
}

/** A data node does not take the log any more. Sealed: somebody recovers it, so this server counts as dead. */
export function onRefused(
  ctx: StepContext,
  from: NodeId,
  message: LogMessage & { kind: 'log-refused' },
): void {
  if (message.log !== ctx.state.server.id) return;
  if (message.why === 'sealed') abort(ctx, 'its log is sealed, it counts as dead');
  else changePipeline(ctx, [from]);
}

export function onPipelineSilent(ctx: StepContext): void {
  const silent = silentNodes(ctx.state.server);
  for (const node of silent) close(ctx, node, logLaneOf(ctx.ensemble));
  changePipeline(ctx, silent);
}

export function onNodeGone(ctx: StepContext, node: NodeId): void {
  if (ctx.state.server.wal.pipeline.includes(node)) changePipeline(ctx, [node]);
}

/** An entry that is on the whole pipeline may be seen. */
function show(ctx: StepContext, entry: WalEntry): void {
  const { self, nodes, server } = ctx.state;
  const region = lookUp(server.regions, entry.region);
  if (region === undefined) return;
  if (entry.kind === 'base') {
    const isLatest = entry.version === region.version && entry.sequence === region.sequence;
    if (!isLatest || region.closing !== undefined) return;
    region.open = true;
    reportOpened(ctx, entry.region);
  } else region.visible[entry.key] = entry.cell;
  const cells = entry.kind === 'base' ? entry.rows.cells : { [entry.key]: entry.cell };
  for (const node of secondariesOf(nodes, self)) {
    sendMessage(ctx, node, { kind: 'replicate', region: entry.region, cells });
  }
}

/** The first of two steps of a stop; also again, where the connection broke meanwhile. */
export function removeLog(ctx: StepContext): void {
  const path = `logs/${ctx.state.server.id}`;
  callZooKeeper(ctx, { kind: 'delete', path, version: -1 }, { kind: 'remove-log' });
}

function ephemeral(path: string, value: string) {
  return { kind: 'create', path, value, ephemeral: true, sequential: false } as const;
}
