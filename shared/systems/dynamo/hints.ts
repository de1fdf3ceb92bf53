import { keysOf, lookUp } from '../../base/table.ts';
import { labelOf } from '../../data/versions.ts';
import type { NodeId } from '../../sim/operation.ts';
import { HINTS_PER_TICK, PROBES_PER_TICK } from './constants.ts';
import { expectAnswer, isDown, keepTicking, suspect } from './detector.ts';
import { dropHint, keep } from './storage.ts';
import { close, mark, send } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Copies, QuorumState } from './types.ts';

/**
 * The second hand of a replica: suspects are probed, and hints go to owners that are not suspected (hinted
 * handoff, DeCandia et al. 2007 §4.6). It runs only while there is something to do.
 */
export function onTick(ctx: StepContext): void {
  const { state } = ctx;
  state.ticking = false;
  for (const peer of keysOf(state.unanswered)) {
    const ticks = lookUp(state.unanswered, peer) ?? 0;
    state.unanswered[peer] = ticks + 1;
    if (ticks === 0) continue;
    delete state.unanswered[peer];
    suspect(ctx, peer);
  }
  probe(ctx);
  for (const owner of keysOf(state.durable.hints)) if (!isDown(state, owner)) handOff(ctx, owner);
  if (hasCares(state)) keepTicking(ctx);
}

/** Offers an owner what this node has kept for it. */
export function handOff(ctx: StepContext, owner: NodeId): void {
  if (ctx.state.keepsHints) return;
  const shelf = lookUp(ctx.state.durable.hints, owner) ?? {};
  for (const key of keysOf(shelf).slice(0, HINTS_PER_TICK)) {
    send(ctx, owner, { kind: 'hand-off', key, versions: lookUp(shelf, key) ?? [] });
    expectAnswer(ctx, owner);
  }
}

export function onHandOff(ctx: StepContext, from: NodeId, key: string, versions: Copies): void {
  if (keep(ctx, key, versions, null)) {
    mark(ctx, 'handoff', `${ctx.state.self} gets ${key} back from ${from}`);
  }
  send(ctx, from, { kind: 'hand-off-ok', key, label: labelOf(versions) });
}

export function onHandOffOk(ctx: StepContext, from: NodeId, key: string, label: string): void {
  dropHint(ctx, from, key, label);
}

/** True if anybody has to be probed, waited for or given a hint. */
export function hasCares({ down, unanswered, durable, keepsHints }: QuorumState): boolean {
  const hints = keepsHints ? {} : durable.hints;
  return [down, unanswered, hints].some((table) => keysOf(table).length > 0);
}

/**
 * Pings some suspects, each time those next in the order of names, and each over a new connection: how long an old one
 * would go on waiting says nothing about the peer.
 */
function probe(ctx: StepContext): void {
  const { state } = ctx;
  const suspects = keysOf(state.down);
  const later = suspects.filter((peer) => peer > state.probed);
  const earlier = suspects.filter((peer) => peer <= state.probed);
  const turnOf = [...later, ...earlier].slice(0, PROBES_PER_TICK);
  for (const peer of turnOf) {
    close(ctx, peer);
    send(ctx, peer, { kind: 'ping' });
  }
  state.probed = turnOf.at(-1) ?? state.probed;
}
