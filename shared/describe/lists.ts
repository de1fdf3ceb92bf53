/** `A`, `A and B`, `A, B, and C`. Beyond `most` items, the rest are counted: `A, B, and 3 more`. */
export function listText(items: readonly string[], most = Infinity): string {
  const rest = items.length - most + 1;
  const shown = rest > 1 ? [...items.slice(0, most - 1), `${rest} more`] : items;
  return shown.length < 3 ? shown.join(' and ') : `${shown.slice(0, -1).join(', ')}, and ${shown.at(-1)}`;
}
