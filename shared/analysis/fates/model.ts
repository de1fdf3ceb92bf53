/**
 * What became of a write.
 *
 * - `kept`: its effect is stored.
 * - `replaced`: another request undid it, as could also happen with a single copy.
 * - `conflicting`: it is stored beside a rival, as a sibling or on another side of a partition.
 * - `lost`: it was confirmed, and is gone in a way that a single copy could not explain, or was rolled back.
 * - `not-applied`: it certainly had no effect.
 * - `unknown`: nothing shows whether it has taken effect, or how it was undone.
 */
export const FATES = ['kept', 'replaced', 'conflicting', 'lost', 'not-applied', 'unknown'] as const;
export type Fate = (typeof FATES)[number];

/** `cause`: the ID of the request that replaced it, rivals it or was kept in its place; null if none can be named. */
export type WriteFate = { readonly fate: Fate; readonly cause: string | null };

/** By operation ID, in the order of invocation. */
export type Fates = ReadonlyMap<string, WriteFate>;

export function idsWith(fates: Fates, wanted: Fate): string[] {
  return [...fates].flatMap(([id, { fate }]) => (fate === wanted ? [id] : []));
}
