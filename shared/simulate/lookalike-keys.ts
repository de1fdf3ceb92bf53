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

/** The first key that looks like an earlier one but is a different key, with its place in the script. */
export function findLookalikeKey(steps: readonly Step[]): { place: string; problem: string } | null {
  const seen = new Map<string, { readonly key: string; readonly place: string }>();
  for (const [index, step] of steps.entries()) {
    if (step.key === undefined) continue;
    for (const field of ['key', 'to'] as const) {
      const [key, place] = [step[field], `steps[${index}].${field}`];
      if (typeof key !== 'string') continue;
      const first = seen.get(visibleForm(key)) ?? { key, place };
      seen.set(visibleForm(key), first);
      if (first.key === key) continue;
      const difference = first.key.normalize() === key.normalize() ? 'how its accents are encoded' : 'spaces';
      return {
        place,
        problem: `"${key}" looks like "${first.key}" in ${first.place}, but differs in ${difference}: spell them alike`,
      };
    }
  }
  return null;
}
