import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { propose, sync } from './broadcast.ts';
import type { Answer, ClientBody, ClientRequest } from './api.ts';
import { admit, tell, tellAnswer } from './clients.ts';
import { accept, closed, openEnd, ping, type Frame } from './connection.ts';
import { tellLeader } from './learner.ts';
import { appliedZxid } from './log.ts';
import { negotiate, touchSession } from './sessions.ts';
import { reply } from '../common/turn.ts';
import type { Turn } from './turn.ts';
import { childrenOf, type Change } from './tree.ts';
import type { ClientConnection, Transaction, ZabState } from './types.ts';
import { makeZxid } from './zxid.ts';

/** The work of ZooKeeper's server around Zab: clients' connections and requests in, changes to the leader. */
export function onRequest(turn: Turn, from: NodeId, id: number, frame: Frame<ClientBody>): void {
  const { state } = turn;
  const name = `${from}/${id}`;
  const known = lookUp(state.clients, name);
  const client = known ?? openClient(turn, name, from, id, frame);
  // The session takes a while, and a client elsewhere would call again.
  if (known === undefined && client !== null && from !== state.self) reply(turn, from, id, ping(client.end));
  if (frame.kind === 'closed') delete state.clients[name];
  else if (client === null) reply(turn, from, id, closed(frame.connection));
  else {
    if (client.session !== null && !client.readOnly) touchSession(state, client.session);
    const { body, answers } = accept(client.end, frame);
    for (const answer of answers) reply(turn, from, id, answer);
    if (frame.kind === 'ping') reply(turn, from, id, ping(client.end));
    if (body?.kind === 'connect') onConnect(turn, name, client, body);
    else if (body !== null) client.queue.push(body);
    drain(turn, name);
  }
}

/** Requests of a client take place in its order: a read waits for the changes that it has asked for before. */
export function drain(turn: Turn, name: string): void {
  const client = lookUp(turn.state.clients, name);
  while (client !== undefined) {
    const request = client.queue[0];
    if (request === undefined || (isRead(request) && client.underWay > 0)) return;
    client.queue.shift();
    if (isRead(request)) tellAnswer(turn, client, request.xid, read(turn.state, client, request));
    else if (client.readOnly) {
      tellAnswer(turn, client, request.xid, { kind: 'error', error: 'Not a read-only call' });
    } else change(turn, name, client, request);
  }
}

/** Null: the frame opens no connection, or nobody is served here. `ZooKeeperServer not running`, says the log. */
function openClient(
  turn: Turn,
  name: string,
  node: NodeId,
  id: number,
  frame: Frame<ClientBody>,
): ClientConnection | null {
  const { state } = turn;
  if (frame.kind !== 'data' || frame.serial !== 1 || frame.body.kind !== 'connect') return null;
  const isReadOnly = state.role.kind === 'looking';
  if (!isServing(state) || (isReadOnly && !frame.body.readOnly)) return null;
  // A client never goes back in time: it has to find a server that is as far as it is.
  if (frame.body.zxid > processedZxid(state)) return null;
  return (state.clients[name] = {
    node,
    id,
    end: openEnd(frame.connection),
    session: null,
    readOnly: isReadOnly,
    queue: [],
    underWay: 0,
    watches: [],
  });
}

/** A leader's starts at its epoch (Leader.startZkServer), so it also takes clients that saw what a lost disk held. */
function processedZxid(state: ZabState): number {
  const { role } = state;
  return Math.max(appliedZxid(state), role.kind === 'leading' ? makeZxid(role.epoch, 0) : 0);
}

function onConnect(
  turn: Turn,
  name: string,
  client: ClientConnection,
  { session, timeout }: ClientBody & { kind: 'connect' },
): void {
  const { state } = turn;
  if (client.readOnly) {
    tell(turn, client, { kind: 'connected', session, timeout: negotiate(state, timeout), readOnly: true });
    return;
  }
  client.underWay++;
  if (session === null) {
    const id = `${state.self}-${state.incarnation}-${++state.sessions}`;
    const granted = negotiate(state, timeout);
    submit(turn, name, 0, { kind: 'create-session', session: id, timeout: granted });
  } else if (state.role.kind === 'following') {
    tellLeader(turn, state.role, { kind: 'revalidate', connection: name, session });
  } else {
    touchSession(state, session);
    admit(turn, name, session, lookUp(state.tree.sessions, session) !== undefined);
  }
}

function change(
  turn: Turn,
  name: string,
  client: ClientConnection,
  request: ClientRequest & { readonly xid: number },
): void {
  const { state } = turn;
  const { session } = client;
  // Without a session nothing but the connection's first request is under way.
  if (session === null) return;
  client.underWay++;
  const { xid } = request;
  switch (request.kind) {
    case 'sync':
      if (state.role.kind === 'following')
        tellLeader(turn, state.role, { kind: 'sync', connection: name, xid });
      else sync(turn, null, name, xid);
      return;
    case 'create': {
      const { path, value, ephemeral, sequential } = request;
      submit(turn, name, xid, { kind: 'create', session, path, value, ephemeral, sequential });
      return;
    }
    case 'set':
      submit(turn, name, xid, {
        kind: 'set',
        session,
        path: request.path,
        value: request.value,
        version: request.version,
      });
      return;
    case 'delete':
      submit(turn, name, xid, { kind: 'delete', session, path: request.path, version: request.version });
      return;
    case 'reconfig': {
      const { node, joins } = request;
      submit(turn, name, xid, { kind: 'reconfig', session, node, joins, voters: [] });
      return;
    }
    case 'get':
    case 'exists':
    case 'children':
      return;
  }
}

function submit(turn: Turn, connection: string, xid: number, change: Change): void {
  const { self, role } = turn.state;
  const origin: Transaction['origin'] = { server: self, connection, xid };
  if (role.kind === 'following') {
    tellLeader(turn, role, { kind: 'request', transaction: { origin, change } });
  } else propose(turn, origin, change);
}

type Read = ClientRequest & { readonly kind: 'get' | 'exists' | 'children' };

function isRead(request: ClientRequest | (ClientBody & { kind: 'connect' })): request is Read {
  return request.kind === 'get' || request.kind === 'exists' || request.kind === 'children';
}

/** From this server's memory: nobody else is asked, so it may be old. */
function read({ tree }: ZabState, client: ClientConnection, { kind, path, watch }: Read): Answer {
  if (kind === 'children') {
    if (watch) client.watches.push({ kind: 'children', path });
    return { kind: 'children', names: childrenOf(tree, path) };
  }
  const znode = lookUp(tree.znodes, path) ?? null;
  if (kind === 'get' && znode === null) return { kind: 'error', error: 'NoNode' };
  if (watch) client.watches.push({ kind: 'znode', path });
  return { kind: 'znode', path, znode };
}

function isServing({ role }: ZabState): boolean {
  return role.kind === 'looking' ? role.readOnly : role.phase === 'serve';
}
