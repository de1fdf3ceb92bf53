import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { GOSSIP } from './constants.ts';
import { placement } from '../common/ring.ts';
import { keep } from './storage.ts';
import { mark, save, send, setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Change, Changes, Copies, QuorumState, Reply } from './types.ts';

/** The paper has no error texts; these are ours. */
export const MEMBERSHIP_ERRORS = {
  member: (node: string) => `${node} is a member already`,
  stranger: (node: string) => `${node} is no member`,
  tooFew: (n: number) => `N=${n} copies need as many nodes`,
} as const;

/** The nodes on the ring, as far as this one has heard. */
export function ringOf({ ring, members, nodes }: QuorumState): readonly NodeId[] {
  return ring ?? members ?? nodes;
}

export function isMember(state: QuorumState): boolean {
  return ringOf(state).includes(state.self);
}

/**
 * An administrator tells this node that another joins the ring or leaves it (DeCandia et al. 2007 §4.8.1): an
 * outage is no departure, so nobody is made a member or removed by itself. The node writes the change and its time
 * down, and that is all: gossip tells the others, and rows move when their holders hear of it.
 */
export function changeMembers(ctx: StepContext, node: NodeId, joins: boolean): Reply {
  const { state } = ctx;
  const ring = ringOf(state);
  const { n } = state.knobs;
  const refused = (error: string): Reply => ({ kind: 'refused', class: 'fail', error });
  if (ring.includes(node) === joins) {
    return refused(joins ? MEMBERSHIP_ERRORS.member(node) : MEMBERSHIP_ERRORS.stranger(node));
  }
  if (!joins && ring.length <= n) return refused(MEMBERSHIP_ERRORS.tooFew(n));
  const at = Math.max(ctx.now, (lookUp(state.durable.changes ?? {}, node)?.at ?? -1) + 1);
  learnChanges(ctx, { [node]: { joined: joins, at } });
  return { kind: 'changed' };
}

/** Once a second two nodes chosen by chance reconcile the changes that they know of. */
export function onGossip(ctx: StepContext): void {
  const { state } = ctx;
  const { changes } = state.durable;
  state.gossiping = false;
  if (changes === undefined) return;
  giveAway(ctx);
  const peers = state.nodes.filter(
    (node) => node !== state.self && (ringOf(state).includes(node) || node in changes),
  );
  const peer = peers[below(ctx.random, Math.max(1, peers.length))];
  if (peer !== undefined) send(ctx, peer, { kind: 'changes', changes: { ...changes }, answer: false });
  keepGossiping(ctx);
}

export function onChanges(ctx: StepContext, from: NodeId, changes: Changes, isAnswer: boolean): void {
  learnChanges(ctx, changes);
  const known = ctx.state.durable.changes;
  if (!isAnswer && known !== undefined) {
    send(ctx, from, { kind: 'changes', changes: { ...known }, answer: true });
  }
}

export function keepGossiping(ctx: StepContext): void {
  const { state } = ctx;
  if (state.gossiping === true || state.durable.changes === undefined) return;
  state.gossiping = true;
  setTimer(ctx, 'gossip', GOSSIP);
}

/** Works out the ring from what has changed since the beginning: of each node the latest change counts. */
export function drawRing(state: QuorumState): void {
  const { nodes, members, durable } = state;
  const isOn = (node: NodeId): boolean =>
    lookUp(durable.changes ?? {}, node)?.joined ?? (members ?? nodes).includes(node);
  state.ring = nodes.filter(isOn);
}

function learnChanges(ctx: StepContext, changes: Changes): void {
  const { state } = ctx;
  const news = keysOf(changes).filter((node) => {
    return isNews(lookUp(changes, node), lookUp(state.durable.changes ?? {}, node));
  });
  if (news.length === 0) return;
  const before = ringOf(state);
  for (const node of news) {
    const change = lookUp(changes, node);
    if (change === undefined) continue;
    (state.durable.changes ??= {})[node] = change;
    mark(ctx, 'role', `${state.self} hears that ${node} ${change.joined ? 'joins' : 'leaves'}`);
    if (!change.joined) delete state.down[node];
  }
  state.before = before;
  drawRing(state);
  save(ctx);
  giveAway(ctx);
  keepGossiping(ctx);
}

/** The later change counts; of two that were made at the same time the departure, so that all decide alike. */
function isNews(told: Change | undefined, known: Change | undefined): boolean {
  if (told === undefined || known === undefined || told.at !== known.at)
    return (told?.at ?? -1) > (known?.at ?? -1);
  return known.joined && !told.joined;
}

/**
 * Keys that this node has and does not own any more go to whoever owns them now (§4.9): each is kept like a hint until
 * that node has confirmed it, so nothing is transferred twice and nothing is forgotten too early.
 */
function giveAway(ctx: StepContext): void {
  const { state } = ctx;
  const { data, hints } = state.durable;
  const ring = ringOf(state);
  for (const key of keysOf(data)) {
    if (ownersIn(state, ring, key).includes(state.self)) continue;
    const versions = lookUp(data, key) ?? [];
    delete data[key];
    give(ctx, key, versions);
  }
  for (const owner of keysOf(hints).filter((node) => !ring.includes(node))) {
    const shelf = lookUp(hints, owner) ?? {};
    delete hints[owner];
    for (const key of keysOf(shelf)) give(ctx, key, lookUp(shelf, key) ?? []);
  }
}

function give(ctx: StepContext, key: string, versions: Copies): void {
  const { state } = ctx;
  const owners = ownersIn(state, ringOf(state), key);
  const former = state.before === undefined ? [] : ownersIn(state, state.before, key);
  const fresh = owners.filter((node) => !former.includes(node));
  for (const node of fresh.length > 0 ? fresh : owners) {
    keep(ctx, key, versions, node === state.self ? null : node);
  }
  save(ctx);
}

function ownersIn({ knobs }: QuorumState, ring: readonly NodeId[], key: string): NodeId[] {
  return placement(key, ring, knobs.n);
}
