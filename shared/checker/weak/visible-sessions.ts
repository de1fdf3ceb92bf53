// A "put" is an add or an append, a "look" is a read or a `contains`, and a "session" is one client's operations.

import { byClient, byKey, hasReturned, type Operation } from '../history.ts';
import type { Contradiction } from './causal.ts';
import { uniqueByCall, isLook, type Collections } from './collections.ts';
import type { WeakResult } from './contradiction.ts';
import type { Guarantee } from '../consistencies.ts';

/** A put that must be visible, and the session's operation that made or saw it. */
type Requirement = { readonly put: Operation; readonly by: Operation };

/**
 * Checks a session guarantee (Terry et al.) on each set or list separately. A look must return:
 * - read your writes: its session's earlier acknowledged puts;
 * - monotonic reads: the puts that its session saw before;
 * - monotonic writes: with each put, the earlier acknowledged puts of that put's session;
 * - writes follow reads: with each put, the puts that its session had seen.
 *
 * For the last two, a list must also show the required puts first.
 */
export function visibleSessions(collections: Collections, guarantee: Guarantee): WeakResult {
  const constrainsPuts = guarantee === 'monotonic-writes' || guarantee === 'writes-follow-reads';
  const requiresOwnPuts = guarantee === 'read-your-writes' || guarantee === 'monotonic-writes';
  let isTested = false;
  for (const part of byKey(collections.sessions.flat()).values()) {
    const looks = part.filter(isLook);
    for (const session of byClient(part).values()) {
      const requirements: Requirement[] = [];
      const required = new Set<Operation>();
      const targets: { readonly of: Operation; readonly count: number }[] = [];
      // One pass serves all four guarantees. Requirements come from the session's puts (`requiresOwnPuts`) or from what
      // its looks saw, and they apply to its later puts (`constrainsPuts`) or to its later looks.
      for (const operation of session) {
        if (isLook(operation) !== constrainsPuts && requirements.length > 0) {
          targets.push({ of: operation, count: requirements.length });
        }
        if (!hasReturned(operation) || isLook(operation) === requiresOwnPuts) continue;
        for (const put of requiresOwnPuts ? [operation] : (collections.shown.get(operation) ?? [])) {
          if (required.has(put)) continue;
          required.add(put);
          requirements.push({ put, by: operation });
        }
      }
      if (targets.length > 0 && looks.length > 0) isTested = true;
      const contradiction = constrainsPuts
        ? firstContradiction(looks, (look) => unmetByPuts(collections, requirements, targets, look))
        : firstContradiction(targets, (target) => unmetByLook(collections, requirements, target));
      if (contradiction !== null) return { isTested, contradiction };
    }
  }
  return { isTested, contradiction: null };
}

/** A later operation of the session, to which the first `count` requirements apply. */
type Target = { readonly of: Operation; readonly count: number };

function firstContradiction<T>(items: readonly T[], find: (item: T) => Contradiction): Contradiction {
  for (const item of items) {
    const found = find(item);
    if (found !== null) return found;
  }
  return null;
}

/** Checks whether one of the session's own looks misses a required put. */
function unmetByLook(
  { lacking }: Collections,
  requirements: readonly Requirement[],
  { of, count }: Target,
): Contradiction {
  const missing = new Set(lacking.get(of));
  const requirement = requirements.slice(0, count).find(({ put }) => missing.has(put));
  return requirement === undefined ? null : uniqueByCall(requirement.by, of);
}

/** Checks whether any client's look returns a put of the session without, or before, a put that it requires. */
function unmetByPuts(
  { shown, lacking, isOrdered }: Collections,
  requirements: readonly Requirement[],
  targets: readonly Target[],
  look: Operation,
): Contradiction {
  const places = new Map((shown.get(look) ?? []).map((put, place) => [put, place]));
  const missing = new Set(lacking.get(look));
  const placeOf = (put: Operation): number => places.get(put) ?? -1;
  let next = 0;
  // Of the required puts so far, the one that comes last in the look's result.
  let latest: Requirement | undefined;
  for (const { of, count } of targets) {
    if (!places.has(of)) continue;
    for (; next < count; next++) {
      const requirement = requirements[next] as Requirement;
      if (missing.has(requirement.put)) return uniqueByCall(requirement.by, of, look);
      if (latest === undefined || placeOf(requirement.put) > placeOf(latest.put)) latest = requirement;
    }
    if (latest === undefined || !isOrdered(look.key)) continue;
    if (placeOf(latest.put) > placeOf(of)) return uniqueByCall(latest.by, of, look);
  }
  return null;
}
