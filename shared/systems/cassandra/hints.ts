import { keysOf, lookUp } from '../../base/table.ts';
import { type Cells, mergeCells } from '../../data/cells.ts';
import type { NodeId } from '../../sim/operation.ts';
import { applyLate, graceOf } from './storage.ts';
import { mark, save, setTimer } from '../common/step-context.ts';
import { isAlive, send, type StepContext } from './step-context.ts';
import type { CassandraState, Hint } from './types.ts';

type HintEntries = readonly (readonly [key: string, hint: number, cells: Cells])[];
type Taken = readonly (readonly [key: string, hint: number])[];

/**
 * Hinted handoff (hints/HintsService.java): the coordinator keeps a write for a replica that did not take it,
 * unless that replica has been down for longer than the hint window. Best effort: a hint counts for no level
 * but ANY, and is gone with its holder's disk. True when a hint was kept.
 */
export function keepHint(ctx: StepContext, owner: NodeId, key: string, cells: Cells): boolean {
  const { state } = ctx;
  if (owner === state.self || !isInWindow(state, owner, ctx.now)) return false;
  const shelf = (state.durable.hints[owner] ??= {});
  const before = lookUp(shelf, key);
  shelf[key] = {
    id: ++state.durable.hinted,
    cells: before === undefined ? cells : mergeCells(before.cells, cells),
    since: before?.since ?? ctx.now,
  };
  save(ctx);
  if (before === undefined) mark(ctx, 'hint', `${state.self} keeps a hint for ${owner}: ${key}`);
  keepDispatching(ctx);
  return true;
}

/** Every ten seconds hints go to their owners that are up (hints/HintsDispatchTrigger.java). */
export function onHintsTimer(ctx: StepContext): void {
  ctx.state.dispatching = false;
  dispatchHints(ctx);
  keepDispatching(ctx);
}

export function keepDispatching(ctx: StepContext): void {
  const { state } = ctx;
  if (state.dispatching || keysOf(state.durable.hints).length === 0) return;
  state.dispatching = true;
  setTimer(ctx, 'hints', DISPATCH);
}

export function dispatchHints(ctx: StepContext): void {
  const { state } = ctx;
  const { hints } = state.durable;
  for (const owner of keysOf(hints)) {
    if (!isAlive(state, owner)) continue;
    dropExpired(ctx, owner);
    const shelf = lookUp(hints, owner) ?? {};
    const entries = keysOf(shelf)
      .slice(0, HINTS_AT_ONCE)
      .map((key) => entryOf(key, lookUp(shelf, key)));
    if (entries.length > 0) send(ctx, owner, { kind: 'hints', entries });
  }
}

export function onHints(ctx: StepContext, from: NodeId, entries: HintEntries): void {
  const { state } = ctx;
  for (const [key, , cells] of entries) {
    if (applyLate(ctx, key, cells, from))
      mark(ctx, 'handoff', `${state.self} gets ${key} from ${from}'s hints`);
  }
  send(ctx, from, { kind: 'hints-ok', taken: entries.map(([key, hint]) => [key, hint] as const) });
}

export function onHintsOk(ctx: StepContext, from: NodeId, taken: Taken): void {
  const shelf = lookUp(ctx.state.durable.hints, from) ?? {};
  const done = taken.filter(([key, hint]) => lookUp(shelf, key)?.id === hint);
  forget(
    ctx,
    from,
    done.map(([key]) => key),
  );
  // More than one message holds: the next part goes out at once.
  if (done.length === HINTS_AT_ONCE) dispatchHints(ctx);
}

/** Milliseconds between rounds, and how many hints one message holds. */
const DISPATCH = 10_000;
const HINTS_AT_ONCE = 64;

function isInWindow({ down, knobs }: CassandraState, owner: NodeId, now: number): boolean {
  const since = lookUp(down, owner) ?? now;
  return knobs.maxHintWindow > 0 && now - since <= knobs.maxHintWindow;
}

/** A hint older than gc_grace could bring back what has been deleted since. */
function dropExpired(ctx: StepContext, owner: NodeId): void {
  const { durable, knobs } = ctx.state;
  const shelf = lookUp(durable.hints, owner) ?? {};
  const isExpired = (key: string): boolean => ctx.now - (lookUp(shelf, key)?.since ?? 0) > graceOf(knobs);
  forget(ctx, owner, keysOf(shelf).filter(isExpired));
}

function forget(ctx: StepContext, owner: NodeId, keys: readonly string[]): void {
  const { hints } = ctx.state.durable;
  const shelf = lookUp(hints, owner);
  if (shelf === undefined || keys.length === 0) return;
  for (const key of keys) delete shelf[key];
  if (keysOf(shelf).length === 0) delete hints[owner];
  save(ctx);
}

function entryOf(key: string, hint: Hint | undefined): readonly [string, number, Cells] {
  return [key, hint?.id ?? 0, hint?.cells ?? {}];
}
