const sets = new WeakMap<readonly unknown[], ReadonlySet<unknown>>();

/**
 * The members of a list that is never changed. The set is built only once, because the gradebook and a burst of
 * answers look up every student of a large class in the same list.
 */
export function memberSetOf(list: readonly unknown[]): ReadonlySet<unknown> {
  const set = sets.get(list) ?? new Set(list);
  sets.set(list, set);
  return set;
}
