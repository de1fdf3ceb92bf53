import type { Fact } from '#client/src/features/slide-facts/fact.ts';

export type FactChange = { readonly before: Fact; readonly after: Fact };

export type FactDifferences = {
  readonly removed: readonly Fact[];
  readonly added: readonly Fact[];
  readonly changed: readonly FactChange[];
};

/** How a slide's facts differ from those that its words were checked for. Null if they are the same. */
export function compareFacts(checked: readonly Fact[], current: readonly Fact[]): FactDifferences | null {
  const [before, after] = [byIdentity(checked), byIdentity(current)];
  const removed = checked.filter((fact) => !after.has(identityOf(fact)));
  const added = current.filter((fact) => !before.has(identityOf(fact)));
  const changed = current.flatMap((fact): FactChange[] => {
    const old = before.get(identityOf(fact));
    if (old === undefined) return [];
    const change = { before: old, after: fact };
    return old.value !== fact.value || stepsNoLongerDrawn(change).length > 0 ? [change] : [];
  });
  return removed.length + added.length + changed.length === 0 ? null : { removed, added, changed };
}

/** The subjects of the steps that have left a picture. */
export function stepsNoLongerDrawn({ before, after }: FactChange): string[] {
  return Object.entries(before.drawn ?? {}).flatMap(([id, subject]) =>
    Object.hasOwn(after.drawn ?? {}, id) ? [] : subject,
  );
}

function identityOf({ kind, run, id }: Fact): string {
  return JSON.stringify([kind, run, id]);
}

function byIdentity(facts: readonly Fact[]): Map<string, Fact> {
  return new Map(facts.map((fact) => [identityOf(fact), fact]));
}
