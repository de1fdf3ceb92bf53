import type { Family } from '#shared/systems/system.ts';

const FAMILIES: readonly Family[] = ['majority', 'any', 'owner', 'textbook'];

/** The systems that a server offers, by family, in the order of the start page. */
export function familiesOf<Offered extends { readonly family: Family }>(
  systems: readonly Offered[],
): { readonly name: Family; readonly systems: readonly Offered[] }[] {
  return FAMILIES.map((name) => ({ name, systems: systems.filter(({ family }) => family === name) })).filter(
    ({ systems: own }) => own.length > 0,
  );
}

/** The first sentence of a summary: what a card has room for. */
export function firstSentence(text: string): string {
  return /^.*?[.?!](?=\s|$)/.exec(text)?.[0] ?? text;
}
