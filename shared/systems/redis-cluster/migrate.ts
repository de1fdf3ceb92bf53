import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { Input } from '../../sim/protocol.ts';
import { ownerOf, rangeAt } from './owners.ts';
import { change, READ_ONLY } from './replication.ts';
import type { Reply, Request } from './requests.ts';
import { slotOf } from './slots.ts';
import { MIGRATION } from './streams.ts';
import { cancelTimer, close, reply, send, setTimer } from '../common/step-context.ts';
import { isMaster, mark, type StepContext } from './step-context.ts';
import type { Migration, RedisShape, RestoredMessage, RestoreMessage } from './types.ts';

/** The error of a source whose target died or did not answer in time. */
export const IO_ERROR = 'IOERR error or timeout reading to target instance';

/**
 * MIGRATE: sends keys to another node and deletes them when that one has them. The whole node waits for the answer
 * and does nothing else: Redis has one thread (redis cluster.c, migrateCommand).
 */
export function migrate(
  ctx: StepContext,
  client: NodeId,
  request: number,
  asked: Request & { kind: 'migrate' },
): void {
  const { state } = ctx;
  const { self, incarnation } = state;
  const entries = asked.keys.flatMap((key) => {
    const entry = lookUp(state.data, key);
    return entry === undefined ? [] : [[key, entry] as const];
  });
  const stranger = asked.keys.find((key) => !isMovable(ctx, key));
  if (stranger !== undefined) {
    reply(ctx, client, request, moved(ctx, stranger));
    return;
  }
  if (!isMaster(state, self)) {
    reply(ctx, client, request, { kind: 'error', error: READ_ONLY });
    return;
  }
  if (entries.length === 0) {
    // +NOKEY: there is nothing to do any more.
    reply(ctx, client, request, { kind: 'ok' });
    return;
  }
  state.migrations = (state.migrations ?? 0) + 1;
  const id = `${self}/${incarnation}/${state.migrations}`;
  const restore: RestoreMessage = { kind: 'restore', id, replace: asked.replace, entries };
  const keys = entries.map(([key]) => key);
  state.migration = { id, client, request, target: asked.to, keys, backlog: [] };
  send(ctx, asked.to, restore);
  setTimer(ctx, 'migrate', asked.timeout);
}

/** True if an input is what a node under MIGRATE waits for. Everything else has to wait. */
export function endsWaiting({ id, target }: Migration, input: Input<RedisShape>): boolean {
  switch (input.kind) {
    case 'timer':
      return input.timer === 'migrate';
    case 'message':
      return input.from === target && input.message.kind === 'restored' && input.message.id === id;
    case 'disconnected':
      return input.from === target;
    case 'closed':
      return input.from === target && input.lane === MIGRATION;
    default:
      return false;
  }
}

/** True for a request that is there already, and was sent again only because nobody answered yet. */
export function isRepeated({ client, request, backlog }: Migration, input: Input<RedisShape>): boolean {
  if (input.kind !== 'request') return false;
  if (input.from === client && input.id === request) return true;
  return backlog.some((kept) => kept.kind === 'request' && kept.from === input.from && kept.id === input.id);
}

/** MIGRATE's time is over without an answer. Nobody knows whether the keys have arrived. */
export function onMigrateTimer(ctx: StepContext): void {
  const { migration } = ctx.state;
  if (migration === undefined) return;
  close(ctx, migration.target, MIGRATION);
  failMigration(ctx);
}

/** The target's process died, or did not answer in time. */
export function failMigration(ctx: StepContext): void {
  end(ctx, { kind: 'error', error: IO_ERROR });
}

export function onRestored(ctx: StepContext, from: NodeId, { id, keys, error }: RestoredMessage): void {
  const { migration } = ctx.state;
  if (migration === undefined || migration.id !== id || migration.target !== from) return;
  for (const key of keys) change(ctx, key, null);
  if (keys.length > 0) mark(ctx, 'handoff', `has moved ${keys.join(', ')} to ${from}`);
  if (error === null) end(ctx, { kind: 'ok' });
  else end(ctx, { kind: 'error', error: `ERR Target instance replied with error: ${error}` });
}

/** RESTORE-ASKING: keeps keys that another node moves here. */
export function onRestore(ctx: StepContext, from: NodeId, { id, replace, entries }: RestoreMessage): void {
  const taken: string[] = [];
  let error: string | null = null;
  for (const [key, entry] of entries) {
    const refusal = refuseKey(ctx, key, replace);
    if (refusal === null) {
      change(ctx, key, entry);
      taken.push(key);
    } else error ??= refusal;
  }
  send(ctx, from, { kind: 'restored', id, keys: taken, error });
}

function refuseKey(ctx: StepContext, key: string, replace: boolean): string | null {
  const { state } = ctx;
  if (!state.isClusterOk) return 'CLUSTERDOWN The cluster is down';
  if (!isMovable(ctx, key)) return moved(ctx, key).error;
  if (!isMaster(state, state.self)) return READ_ONLY;
  const isTaken = lookUp(state.data, key) !== undefined;
  return isTaken && !replace ? 'BUSYKEY Target key name already exists.' : null;
}

/** Keys may be moved from and to the owner of their slot and whoever imports it. */
function isMovable({ state }: StepContext, key: string): boolean {
  const range = rangeAt(state.durable, slotOf(key));
  return ownerOf(state.durable, range) === state.self || String(range) in (state.durable.importing ?? {});
}

function moved({ state }: StepContext, key: string): Reply & { kind: 'error' } {
  const owner = ownerOf(state.durable, rangeAt(state.durable, slotOf(key)));
  const error = owner === null ? 'CLUSTERDOWN Hash slot not served' : `MOVED ${slotOf(key)} ${owner}:6379`;
  return { kind: 'error', error };
}

function end(ctx: StepContext, answer: Reply): void {
  const { migration } = ctx.state;
  if (migration === undefined) return;
  cancelTimer(ctx, 'migrate');
  reply(ctx, migration.client, migration.request, answer);
  delete ctx.state.migration;
}
