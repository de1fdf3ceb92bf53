import type { Outline } from './outline.ts';

/** How much better, in shared words, another order must fit before reworded choices count as reordered. */
const REORDERING_MARGIN = 0.25;

/** Why results of these two cannot share their columns. Empty if the lesson was only reworded. */
export function differences(released: Outline, current: Outline): string[] {
  const found = released.title === current.title ? [] : [`the title was "${released.title}"`];
  if (released.slides.join() !== current.slides.join())
    return [
      ...found,
      `the slides were ${released.slides.join(', ')}; they are now ${current.slides.join(', ')}`,
    ];
  const names = new Set([...Object.keys(released.parts), ...Object.keys(current.parts)]);
  return [
    ...found,
    ...[...names]
      .filter((name) => released.parts[name] !== current.parts[name])
      .map((name) => `${name} changed`),
    ...Object.entries(released.questions).flatMap(([slide, { choices }]) =>
      choiceDifferences(choices, current.questions[slide]?.choices ?? []).map(
        (text) => `on the slide ${slide}, ${text}`,
      ),
    ),
  ];
}

/** Each reworded choice beside its released text. Only a reader can confirm that a rewritten one means the same. */
export function rewordedChoices(released: Outline, current: Outline): string[] {
  return Object.entries(released.questions).flatMap(([slide, { choices }]) =>
    choices.flatMap((text, index) => {
      const now = current.questions[slide]?.choices[index];
      return now === text ? [] : `${slide}, choice ${index + 1}: "${text}" is now "${now ?? ''}"`;
    }),
  );
}

/** A reworded choice still resembles the one in its place most. Swapped choices resemble each other's more. */
function choiceDifferences(released: readonly string[], current: readonly string[]): string[] {
  if (released.length !== current.length)
    return [`there were ${released.length} choices, and are now ${current.length}`];
  const fitOf = (order: readonly number[]): number =>
    order.reduce((sum, from, to) => sum + similarity(released[from] ?? '', current[to] ?? ''), 0);
  const unchanged = [...released.keys()];
  // Each move costs a little, so that choices which resemble nothing are not reported as moved.
  const scoreOf = (order: readonly number[]): number =>
    fitOf(order) - (order.filter((from, to) => from !== to).length * REORDERING_MARGIN) / 2;
  const best = permutations(unchanged).reduce((a, b) => (scoreOf(b) > scoreOf(a) ? b : a), unchanged);
  return current.flatMap((text, to) => {
    const from = text !== released[to] && released.includes(text) ? released.indexOf(text) : (best[to] ?? to);
    return from === to
      ? []
      : `choice ${to + 1}, "${text}", reads like the released choice ${from + 1}, "${released[from] ?? ''}"`;
  });
}

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    permutations(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
  );
}

/** The Sørensen–Dice coefficient of the two texts' words. */
function similarity(first: string, second: string): number {
  const wordsOf = (text: string) => new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));
  const [a, b] = [wordsOf(first), wordsOf(second)];
  return (2 * [...a].filter((word) => b.has(word)).length) / Math.max(1, a.size + b.size);
}
