import { equal } from '../../base/json.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import { knows, merge, revisionOf, winnerOf } from '../../data/revision-tree.ts';
import type { NodeId } from '../../sim/operation.ts';
import { cancelTimer, mark, reply, send, setTimer } from '../common/step-context.ts';
import { documentAt, take, update } from './database.ts';
import { CONFLICT, NO_DATABASE, NO_SHARDS, NOBODY_READ, NOBODY_WROTE, READ_TIMED_OUT } from './errors.ts';
import { wakeJobs } from './jobs.ts';
import { callLost, isConnected } from './liveness.ts';
import { copiesAt, copyCountOf, keepersOf, mapOf, serves } from './membership.ts';
import type { Requester, Document, DocumentLeaf, Edit, Reply, Request, StepContext, Work } from './types.ts';

/** fabric.ini: request_timeout. */
const REQUEST_TIMEOUT = 60_000;

type Update = Extract<Work, { readonly kind: 'update' }>;
type Open = Extract<Work, { readonly kind: 'open' }>;

/**
 * A write at any node of a cluster (fabric_doc_update.erl): all copies are asked. Enough of them the same: 201. Fewer,
 * but one at least: 202, and the copies settle it later. 409 only if no copy that answered has taken it.
 */
export function startUpdate(ctx: StepContext, requester: Requester, edit: Edit, w: number | null): void {
  const { key } = edit;
  if (!canOpenShards(ctx, requester)) return;
  const waiting = reachable(ctx, key);
  const work: Update = {
    ...{
      kind: 'update',
      id: ++ctx.state.numbers,
      asker: requester,
      key,
      waiting,
      refused: 0,
      doubtful: false,
    },
    ...{ quorum: w ?? majority(ctx), taken: [] },
  };
  startWork(ctx, work);
  for (const node of waiting) {
    if (node !== ctx.state.self) send(ctx, node, { kind: 'update', id: work.id, edit });
  }
  if (!waiting.includes(ctx.state.self)) return settle(ctx, work);
  const leaf = update(ctx, edit);
  if (leaf !== null) wakeJobs(ctx);
  onUpdated(ctx, ctx.state.self, work.id, leaf);
}

type Get = Extract<Request, { readonly kind: 'get' }>;

/** A read at any node (fabric_doc_open.erl): all copies are asked, `r` that agree are enough. */
export function startOpen(ctx: StepContext, requester: Requester, { key, r, branches = false }: Get): void {
  const { state } = ctx;
  if (!canOpenShards(ctx, requester)) return;
  const waiting = reachable(ctx, key);
  const quorum = Math.min(r ?? majority(ctx), copyCountOf(state));
  const work: Open = {
    kind: 'open',
    id: ++state.numbers,
    asker: requester,
    key,
    quorum,
    branches,
    waiting,
    found: [],
  };
  startWork(ctx, work);
  for (const node of waiting) if (node !== state.self) send(ctx, node, { kind: 'get', id: work.id, key });
  if (waiting.includes(state.self)) onGot(ctx, state.self, work.id, documentAt(state, key));
  else settle(ctx, work);
}

/** A copy has taken an edit, or (null) refused it. */
export function onUpdated(ctx: StepContext, node: NodeId, id: number, leaf: DocumentLeaf | null): void {
  const work = lookUp(ctx.state.work, String(id));
  if (work?.kind !== 'update' || !work.waiting.includes(node)) return;
  work.waiting = work.waiting.filter((waiting) => waiting !== node);
  if (leaf === null) work.refused++;
  else work.taken.push(leaf);
  settle(ctx, work);
}

export function onGot(ctx: StepContext, node: NodeId, id: number, revisions: Document): void {
  const work = lookUp(ctx.state.work, String(id));
  if (work?.kind !== 'open' || !work.waiting.includes(node)) return;
  work.waiting = work.waiting.filter((waiting) => waiting !== node);
  work.found.push({ node, revisions });
  settle(ctx, work);
}

/** A node keeps no copy any more, or not yet: it certainly has not taken an edit. */
export function onUnavailable(ctx: StepContext, node: NodeId, id: number): void {
  const work = lookUp(ctx.state.work, String(id));
  if (work === undefined || work.kind === 'replicate' || !work.waiting.includes(node)) return;
  work.waiting = work.waiting.filter((waiting) => waiting !== node);
  settle(ctx, work);
}

/** Nobody waits any longer for a node that is lost. */
export function onNodeLost(ctx: StepContext, node: NodeId): void {
  for (const id of keysOf(ctx.state.work)) {
    const work = lookUp(ctx.state.work, id);
    if (work === undefined || work.kind === 'replicate' || !work.waiting.includes(node)) continue;
    work.waiting = work.waiting.filter((waiting) => waiting !== node);
    if (work.kind === 'update') work.doubtful = true;
    settle(ctx, work);
  }
}

/** Answers that have come by then decide a write. A read that has no quorum fails: its error names the time only. */
export function onRequestTimeout(ctx: StepContext, id: string): void {
  const work = lookUp(ctx.state.work, id);
  if (work?.kind === 'update') {
    work.doubtful = true;
    work.waiting = [];
    settle(ctx, work);
  } else if (work?.kind === 'open') end(ctx, work, { kind: 'error', class: 'fail', error: READ_TIMED_OUT });
}

/** A read has its time, and a write so much from one word of a copy to the next (rexi_utils.erl, `recv`). */
function settle(ctx: StepContext, work: Update | Open): void {
  const answer = work.kind === 'update' ? outcomeOfUpdate(work) : outcomeOfOpen(ctx, work);
  if (answer !== null) end(ctx, work, answer);
  else if (work.kind === 'update') setTimer(ctx, `wait-${work.id}`, REQUEST_TIMEOUT);
}

function outcomeOfUpdate({ taken, quorum, waiting, refused, doubtful }: Update): Reply | null {
  for (const leaf of taken) {
    const same = taken.filter((other) => revisionOf(other) === revisionOf(leaf));
    if (same.length >= quorum) return { kind: 'stored', status: leaf.deleted ? 200 : 201, leaf };
  }
  if (waiting.length > 0) return null;
  const [leaf] = taken;
  if (leaf !== undefined) return { kind: 'stored', status: 202, leaf };
  const error = refused > 0 ? CONFLICT : NOBODY_WROTE;
  return { kind: 'error', class: doubtful ? 'info' : 'fail', error };
}

function outcomeOfOpen(ctx: StepContext, { key, found, quorum, branches, waiting }: Open): Reply | null {
  const winners = found.map(({ revisions }) => winnerOf(revisions));
  const agree = winners.some((winner) => winners.filter((other) => equal(winner, other)).length >= quorum);
  if (!agree && waiting.length > 0) return null;
  if (found.length === 0) return { kind: 'error', class: 'fail', error: NOBODY_READ };
  // A read without its quorum writes what it has found to all copies, so that those that are lost are called again.
  if (!agree) callLost(ctx, copiesAt(ctx.state, key));
  const all = found.reduce<Document>((merged, { revisions }) => merge(merged, revisions), []);
  readRepair(ctx, key, found, all);
  return { kind: 'document', revisions: branches ? all : firstWithWinner(found, winnerOf(all)) };
}

/**
 * The document as the first copy has it whose winner wins over those of the others. Conflicts are those that this copy
 * knows of: that copies contradict each other is repaired, and not told.
 */
function firstWithWinner(found: Open['found'], winner: DocumentLeaf | null): Document {
  return found.find(({ revisions }) => equal(winnerOf(revisions), winner))?.revisions ?? [];
}

/** A copy that answered and lacks a leaf that another has gets it. */
function readRepair(ctx: StepContext, key: string, found: Open['found'], all: Document): void {
  const { self } = ctx.state;
  for (const { node, revisions } of found) {
    const leaves = all.filter((leaf) => !knows(revisions, leaf));
    if (leaves.length === 0) continue;
    mark(ctx, 'repair', `${self} repairs ${key} at ${node}`);
    if (node !== self) send(ctx, node, { kind: 'repair', key, leaves });
    else if (take(ctx, key, leaves)) wakeJobs(ctx);
  }
}

function startWork(ctx: StepContext, work: Update | Open): void {
  callLost(ctx, copiesAt(ctx.state, work.key));
  ctx.state.work[String(work.id)] = work;
  setTimer(ctx, `wait-${work.id}`, REQUEST_TIMEOUT);
}

function end(ctx: StepContext, work: Work, answer: Reply): void {
  delete ctx.state.work[String(work.id)];
  cancelTimer(ctx, `wait-${work.id}`);
  reply(ctx, work.asker.node, work.asker.id, answer);
}

/** Before anything else a request looks at the database's settings, which any shard can tell. */
function canOpenShards(ctx: StepContext, { node, id }: Requester): boolean {
  const { state } = ctx;
  if (keepersOf(state).some((keeper) => isConnected(state, keeper))) return true;
  const error = mapOf(state) === null ? NO_DATABASE : NO_SHARDS;
  reply(ctx, node, id, { kind: 'error', class: 'fail', error });
  return false;
}

/** The copies that can be asked; this node asks its own only where it answers for it. */
function reachable({ state }: StepContext, key: string): NodeId[] {
  return copiesAt(state, key).filter((node) => {
    return isConnected(state, node) && (node !== state.self || serves(state, key));
  });
}

function majority({ state }: StepContext): number {
  return Math.floor(copyCountOf(state) / 2) + 1;
}
