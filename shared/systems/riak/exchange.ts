import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import {
  answerTo,
  bucketOf,
  type MerkleHashes,
  merkleTree,
  type MerkleTree,
  rootOf,
} from '../../data/merkle.ts';
import type { NodeId } from '../../sim/operation.ts';
import { mark, send, setTimer } from '../common/step-context.ts';
import { positionOf } from '../common/ring.ts';
import { EXCHANGE } from './constants.ts';
import { type Entry, labelOf } from './entry.ts';
import { isUp } from './liveness.ts';
import { ownersOf } from './membership.ts';
import { primariesOf } from './ring.ts';
import type { StepContext } from './step-context.ts';
import type { RiakState } from './types.ts';
import { absorb, isOwn } from './vnode.ts';

/**
 * Active anti-entropy (riak_kv_entropy_manager.erl, riak_kv_exchange_fsm.erl): all the time two primaries
 * compare hash trees of the keys that both keep, and repair what differs. It finds what neither a read nor a
 * handoff has repaired. Nobody remembers anything between messages, so a lost one costs a round.
 */
export function onExchange(ctx: StepContext): void {
  const { state } = ctx;
  setTimer(ctx, 'exchange', EXCHANGE);
  const pairs = exchanges(state);
  const pair = pairs[below(ctx.random, Math.max(1, pairs.length))];
  if (pair === undefined) return;
  const [mine, yours] = pair;
  if (isOwn(state, yours)) {
    compareHere(ctx, mine, yours);
    return;
  }
  const hashes = rootOf(treeOf(state, mine, yours));
  send(ctx, ownersOf(state)[yours] ?? '', { kind: 'tree', mine, yours, level: 0, hashes });
}

/** Both vnodes are at this node. */
function compareHere(ctx: StepContext, mine: number, yours: number): void {
  const [here, there] = [common(ctx.state, mine, yours), common(ctx.state, yours, mine)];
  for (const [key, entry] of here) absorb(ctx, yours, key, entry);
  for (const [key, entry] of there) absorb(ctx, mine, key, entry);
}

/** The other vnode shows a level of its tree: show the children of what differs, or at the leaves the keys. */
export function onTree(
  ctx: StepContext,
  from: NodeId,
  mine: number,
  yours: number,
  level: number,
  hashes: MerkleHashes,
): void {
  if (!isOwn(ctx.state, mine)) return;
  const answer = answerTo(treeOf(ctx.state, mine, yours), level, hashes);
  if (answer.kind === 'same') return;
  if (answer.kind === 'children') {
    send(ctx, from, { kind: 'tree', mine, yours, level: answer.level, hashes: answer.hashes });
    return;
  }
  const { buckets } = answer;
  const entries = entriesIn(ctx.state, mine, yours, buckets);
  send(ctx, from, { kind: 'leaves', mine, yours, buckets, entries, answer: false });
}

/** The other vnode's keys in the buckets that differ: merge them, and give it the result in return. */
export function onLeaves(
  ctx: StepContext,
  from: NodeId,
  mine: number,
  yours: number,
  buckets: readonly number[],
  entries: readonly (readonly [key: string, entry: Entry])[],
  isAnswer: boolean,
): void {
  const { state } = ctx;
  if (!isOwn(state, mine)) return;
  for (const [key, entry] of entries) {
    if (absorb(ctx, mine, key, entry)) mark(ctx, 'repair', `${state.self} learns ${key} from ${from}`);
  }
  if (isAnswer) return;
  const answer = entriesIn(state, mine, yours, buckets);
  send(ctx, from, { kind: 'leaves', mine, yours, buckets, entries: answer, answer: true });
}

/**
 * Pairs of vnodes, one of them here and one at another node that is up, which have a key in common. Where members
 * come and go several copies of a key may come to lie at one node: those are compared as well.
 */
function exchanges(state: RiakState): [mine: number, yours: number][] {
  const { vnodes } = state.durable;
  const owners = ownersOf(state);
  const pairs = new Map<string, [number, number]>();
  for (const partition of keysOf(vnodes)) {
    const mine = Number(partition);
    if (owners[mine] !== state.self) continue;
    for (const key of keysOf(lookUp(vnodes, partition) ?? {})) {
      for (const yours of primariesOf(key, owners, state.knobs.n)) {
        const owner = owners[yours] ?? '';
        const isFar = owner !== state.self;
        if (isFar ? isUp(state, owner) : state.durable.ring && mine !== yours)
          pairs.set(`${mine}-${yours}`, [mine, yours]);
      }
    }
  }
  return [...pairs.values()];
}

function treeOf(state: RiakState, mine: number, yours: number): MerkleTree {
  return merkleTree(
    common(state, mine, yours).map(([key, entry]) => ({
      position: positionOf(key),
      label: `${key} ${labelOf(entry)}`,
    })),
  );
}

function entriesIn(
  state: RiakState,
  mine: number,
  yours: number,
  buckets: readonly number[],
): [string, Entry][] {
  return common(state, mine, yours).filter(([key]) => buckets.includes(bucketOf(positionOf(key))));
}

/** The entries of this vnode under the keys that both keep. */
function common(state: RiakState, mine: number, yours: number): [string, Entry][] {
  const shelf = lookUp(state.durable.vnodes, String(mine)) ?? {};
  const owners = ownersOf(state);
  return keysOf(shelf).flatMap((key): [string, Entry][] => {
    const primaries = primariesOf(key, owners, state.knobs.n);
    const held = lookUp(shelf, key);
    return held !== undefined && primaries.includes(mine) && primaries.includes(yours)
      ? [[key, held.entry]]
      : [];
  });
}
