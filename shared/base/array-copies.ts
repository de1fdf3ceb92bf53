/**
 * Polyfills for the ES2023 array methods that Chrome before 110 and Firefox before 115 lack. Every page and worker
 * imports this first.
 */
const added = {
  toReversed(this: unknown[]) {
    return [...this].reverse();
  },
  toSorted(this: unknown[], compare?: (a: unknown, b: unknown) => number) {
    return [...this].sort(compare);
  },
  toSpliced(this: unknown[], ...change: [start: number, count: number, ...items: unknown[]]) {
    const copy = [...this];
    copy.splice(...change);
    return copy;
  },
  with(this: unknown[], index: number, item: unknown) {
    const copy = [...this];
    copy[index < 0 ? copy.length + index : index] = item;
    return copy;
  },
};

for (const name of ['toReversed', 'toSorted', 'toSpliced', 'with'] as const) {
  // Like the built-in ones, they must not show in a `for … in`.
  if (!(name in Array.prototype)) Object.defineProperty(Array.prototype, name, { value: added[name] });
}
