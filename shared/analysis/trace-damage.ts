import type { Entry } from '../engine/command.ts';
import type { Fold, State } from '../engine/door.ts';
import { foldOf } from '../engine/engines.ts';
import type { Recording } from '../recording/recording.ts';
import type { Move } from '../sim/decision.ts';
import { known } from '../systems/decisions.ts';
import { damageOf, salesOf, type Damage, type Sales } from './damage.ts';

export type TracedDamage = Damage & {
  /** The move that caused it. Null: it would have happened if every node had followed the rule. */
  readonly move: Move | null;
  /** The moment to replay: `move`, or else the rule's decision that led to it, if one can be named. */
  readonly moment: Move | null;
};

/** What the decisions of a run came to. */
export type Trace = {
  /** Every decision of every node, in order. */
  readonly moves: readonly Move[];
  readonly damage: readonly TracedDamage[];
  readonly sales: Sales;
};

/** The longest stretch of a replay between two yields, virtual milliseconds. */
const SLICE = 2000;

/** A choice against the rule, with the run just before it. */
type Departure = {
  readonly index: number;
  readonly node: string;
  readonly id: string;
  readonly state: State;
};

/**
 * Finds the damage of a run and the cause of each piece. For each choice against the rule, latest first, the run is
 * replayed up to just before it and the rule finishes it; the first replay that avoids a piece of damage names its cause.
 * Yields often, so that a server can do other work.
 */
export function* traceDamage(
  { header, entries }: { readonly header: Recording['header']; readonly entries: readonly Entry[] },
  end: number,
): Generator<void, Trace> {
  const played = entries.filter(({ at }) => at <= end);
  const fold = foldOf(header);
  const departures: Departure[] = [];
  for (const [index, entry] of played.entries()) {
    yield* advance(fold, entry.at);
    const { command } = entry;
    if (command.kind === 'decide' && fold.world.decision?.(command.node)?.rule !== command.option) {
      departures.push({ index, node: command.node, id: command.decision, state: fold.save() });
    }
    fold.apply(entry);
  }
  yield* advance(fold, end);

  const moves = fold.world.moves ?? [];
  const damage = yield* damageOf(fold);
  const causes = new Map<string, Move>();
  for (const { index, node, id, state } of departures.reverse()) {
    const chosenAt = played[index]?.at ?? 0;
    // A choice is lost if its node crashes before the decision closes.
    const move = moves.find((each) => each.node === node && each.id === id && each.at >= chosenAt);
    const open = damage.filter((each) => !causes.has(each.id) && each.at >= chosenAt);
    if (move?.by !== 'hand' || open.length === 0) continue;
    const left = yield* finishByRule(foldOf(header, state), played.slice(index), end);
    for (const each of open) if (!left.some((other) => other.id === each.id)) causes.set(each.id, move);
  }
  const traced = damage.map((each): TracedDamage => {
    const move = causes.get(each.id) ?? null;
    return { ...each, move, moment: move ?? momentByRule(each, moves) };
  });
  return { moves, damage: traced, sales: salesOf(fold) };
}

/** Plays the rest of a run without anybody's choices. */
function* finishByRule(fold: Fold, entries: readonly Entry[], end: number): Generator<void, Damage[]> {
  for (const entry of entries) {
    if (entry.command.kind === 'decide') continue;
    yield* advance(fold, entry.at);
    // A restart, say, of a node that only the choice made crash.
    if (fold.refuse(entry.command) === null) fold.apply({ ...entry, seq: fold.seq + 1 });
  }
  yield* advance(fold, end);
  return yield* damageOf(fold);
}

function* advance(fold: Fold, until: number): Generator<void> {
  do {
    fold.advance(Math.min(until, fold.now + SLICE));
    yield;
  } while (fold.now < until);
}

/** Of a double booking the sale that had the fewest nodes behind it; of wrong balances the first guess. */
function momentByRule({ kind, key, at }: Damage, moves: readonly Move[]): Move | null {
  if (kind === 'money') return moves.find((move) => move.kind === 'doubt' && move.option !== 'wait') ?? null;
  if (kind !== 'double-booking') return null;
  const sales = moves.flatMap((move) => {
    const decision = known(move);
    const isSale = decision.kind === 'serve' && move.option === 'sell' && decision.facts.seat === key;
    return isSale && move.at <= at ? [{ move, support: decision.facts.yes.length }] : [];
  });
  return sales.sort((a, b) => a.support - b.support || b.move.at - a.move.at)[0]?.move ?? null;
}
