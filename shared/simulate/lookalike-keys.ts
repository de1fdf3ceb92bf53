/** The fields of a script's step that name keys. In a fault, `to` names nodes instead. */
type Step = { readonly at: number; readonly key?: string; readonly to?: unknown };

/** Text as it looks: composed, and without invisible characters or spaces at its ends or in a row. */
export function visibleForm(text: string): string {
  return text
    .replace(/[\u00AD\u200B\u200E\u200F\u2060\uFEFF]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .normalize('NFC');
}

export type LookalikeKey = {
  readonly place: string;
  readonly problem: string;
  readonly key: string;
  /** The key that it looks like, and the index of the first step that names it. */
  readonly earlier: { readonly key: string; readonly step: number };
  readonly differsIn: 'accents' | 'spaces';
};

/** The first key that looks like an earlier one but is a different key, with its place in the script. */
export function findLookalikeKey(steps: readonly Step[]): LookalikeKey | null {
  const seen = new Map<string, { readonly key: string; readonly place: string; readonly step: number }>();
  for (const [index, step] of steps.entries()) {
    if (step.key === undefined) continue;
    for (const field of ['key', 'to'] as const) {
      const [key, place] = [step[field], `steps[${index}].${field}`];
      if (typeof key !== 'string') continue;
      const first = seen.get(visibleForm(key)) ?? { key, place, step: index };
      seen.set(visibleForm(key), first);
      if (first.key === key) continue;
      const differsIn = first.key.normalize() === key.normalize() ? 'accents' : 'spaces';
      const difference = differsIn === 'accents' ? 'how its accents are encoded' : 'spaces';
      return {
        place,
        problem: `"${key}" looks like "${first.key}" in ${first.place}, but differs in ${difference}: spell them alike`,
        key,
        earlier: first,
        differsIn,
      };
    }
  }
  return null;
}
