import { byCall, byClient, byKey, hasReturned, type History, type Operation } from '../history.ts';
import type { Contradiction } from './causal.ts';
import type { WeakResult, WeakModel } from './contradiction.ts';
import { Graph } from './graph.ts';
import { programOrderEdges } from './relations.ts';

/**
 * The acquisitions in a lock history, with their fencing tokens. Tokens increase with each acquisition
 * (Kleppmann, "How to do distributed locking", 2016), so a holder has seen all holders with smaller tokens.
 */
export type Tokens = {
  /** The successful acquisitions, in call order. */
  readonly holders: readonly Operation[];
  /** Each client's acquisitions in program order. */
  readonly sessions: readonly (readonly Operation[])[];
};

export type TokensResult =
  | ({ readonly kind: 'known' } & Tokens)
  | { readonly kind: 'undecided'; readonly reason: string };

/** Collects the tokens of a lock history; `undecided` if an acquisition has none. Empty for other data types. */
export function tokensOf({ model, operations }: History): TokensResult {
  const holders =
    model === 'lock'
      ? operations.filter((each) => each.kind === 'acquire' && each.out !== false && hasReturned(each))
      : [];
  if (holders.some(({ out }) => typeof out !== 'number')) {
    return { kind: 'undecided', reason: 'a lock without a fencing token does not show who held it before' };
  }
  return { kind: 'known', holders, sessions: [...byClient(holders).values()] };
}

/** Restricts the acquisitions to `kept`, for shrinking a witness. */
export function restrictTokens({ holders, sessions }: Tokens, kept: ReadonlySet<Operation>): Tokens {
  return {
    holders: holders.filter((each) => kept.has(each)),
    sessions: sessions.map((session) => session.filter((each) => kept.has(each))),
  };
}

/**
 * Checks a weak model on locks with fencing tokens. An acquisition reads the last token and writes the next,
 * so all session guarantees require the same: a session's tokens for each lock increase. Eventual consistency does not
 * apply. Tokens do not show mutual exclusion, so sequential consistency can be refuted here but not confirmed.
 */
export function tokenContradiction(tokens: Tokens, model: WeakModel, bound: number): WeakResult {
  switch (model) {
    case 'eventual':
      return { isTested: false, contradiction: null };
    case 'bounded-staleness':
      return boundedStaleness(tokens, bound);
    case 'causal':
      return causal(tokens);
    case 'causal-convergence': {
      const { isTested, contradiction } = causal(tokens);
      return { isTested, contradiction: contradiction ?? duplicateToken(tokens) };
    }
    case 'sequential':
      return {
        isTested: true,
        contradiction: causal(tokens).contradiction ?? duplicateToken(tokens) ?? 'undecided',
      };
    default:
      return increasingTokens(tokens);
  }
}

function increasingTokens({ sessions }: Tokens): WeakResult {
  let isTested = false;
  for (const session of sessions) {
    for (const own of byKey(session).values()) {
      for (const [place, holder] of own.entries()) {
        const before = own.slice(0, place).find((each) => tokenOf(each) >= tokenOf(holder));
        if (place > 0) isTested = true;
        if (before !== undefined) return { isTested, contradiction: [before, holder] };
      }
    }
  }
  return { isTested, contradiction: null };
}

/** Program order together with token order must be acyclic. */
function causal({ holders, sessions }: Tokens): WeakResult {
  const numbers = new Map(holders.map((holder, number) => [holder, number]));
  const graph = new Graph(holders.length);
  const add = (from: Operation, to: Operation) =>
    graph.add(numbers.get(from) ?? -1, numbers.get(to) ?? -1, undefined);
  for (const session of sessions)
    for (const [before, after] of programOrderEdges(session)) add(before, after);
  for (const part of byKey(holders).values()) {
    const groups = groupByToken(part);
    groups.forEach((group, place) => {
      for (const after of groups[place + 1] ?? []) for (const before of group) add(before, after);
    });
  }
  const cycle = graph.circle();
  const contradiction = cycle === null ? null : byCall(cycle.map((node) => holders[node] as Operation));
  return { isTested: holders.length > 1, contradiction };
}

/** Groups acquisitions by token, in ascending order. */
function groupByToken(part: readonly Operation[]): Operation[][] {
  const groups: Operation[][] = [];
  for (const holder of [...part].sort((a, b) => tokenOf(a) - tokenOf(b))) {
    const last = groups.at(-1);
    if (last?.[0] !== undefined && tokenOf(last[0]) === tokenOf(holder)) last.push(holder);
    else groups.push([holder]);
  }
  return groups;
}

/** In a total order, each token has only one holder. */
function duplicateToken({ holders }: Tokens): Contradiction {
  for (const part of byKey(holders).values()) {
    const two = groupByToken(part).find((group) => group.length > 1);
    if (two !== undefined) return two.slice(0, 2);
  }
  return null;
}

/** Finds an acquisition whose token is no greater than one issued more than `bound` earlier. */
function boundedStaleness({ holders }: Tokens, bound: number): WeakResult {
  let isTested = false;
  for (const part of byKey(holders).values()) {
    const byReturn = [...part].sort((a, b) => a.ret - b.ret);
    // `newest` has the largest token among the first `old` acquisitions of `byReturn`, which must be visible by now.
    let old = 0;
    let newest: Operation | null = null;
    for (const holder of part) {
      for (; old < byReturn.length && (byReturn[old] as Operation).ret < holder.call - bound; old++) {
        const other = byReturn[old] as Operation;
        if (newest === null || tokenOf(other) > tokenOf(newest)) newest = other;
      }
      if (newest === null) continue;
      isTested = true;
      if (tokenOf(newest) >= tokenOf(holder)) return { isTested, contradiction: [newest, holder] };
    }
  }
  return { isTested, contradiction: null };
}

function tokenOf({ out }: Operation): number {
  return out as number;
}
