import type { Fact } from './facts.ts';

/** What a fault did to the writes, in brief. */
export type FaultSummary = { readonly tone: 'ok' | 'info' | 'fail' } & (
  | { readonly kind: 'lost' | 'merged-with-losses'; readonly count: number }
  | { readonly kind: 'unaccounted' | 'untested' | 'healed' | 'split-brain-over' | 'merged' }
  | { readonly kind: 'overwritten'; readonly winner: string; readonly loser: string }
);

/** Null until it is known what a fault did to the writes. */
export function verdictOf(fact: Fact): FaultSummary | null {
  if (fact.kind === 'connected-with-losses') return { kind: 'lost', count: fact.lost, tone: 'fail' };
  if (fact.kind === 'lost') return { kind: 'lost', count: fact.losses.count, tone: 'fail' };
  if (fact.kind === 'caught-up' || fact.kind === 'late-write') return { kind: 'healed', tone: 'ok' };
  if (fact.kind === 'unaccounted' || fact.kind === 'untested' || fact.kind === 'split-brain-over')
    return { kind: fact.kind, tone: 'info' };
  if (fact.kind === 'overwritten')
    return { kind: 'overwritten', winner: fact.winner.side, loser: fact.replaced.side, tone: 'info' };
  if (fact.kind !== 'merged') return null;
  const { count } = fact.losses;
  return count === 0 ? { kind: 'merged', tone: 'ok' } : { kind: 'merged-with-losses', count, tone: 'fail' };
}
