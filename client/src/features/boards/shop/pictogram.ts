/** Equal symbols. `gone`: only its outline is left. `coins`: those on a gift card. */
export type SymbolGroup = {
  readonly count: number;
  readonly state: 'plain' | 'gone' | 'late' | 'harmed';
  readonly coins?: number;
};

const UNITS = [1, 2, 3, 5, 10, 20, 30, 50, 100];

/** At most about `max` symbols for `capacity` things. Each stands for `unit`, and rounding never hides a harm. */
export function symbolsOf(
  groups: readonly SymbolGroup[],
  capacity: number,
  max: number,
): { readonly unit: number; readonly symbols: readonly SymbolGroup[] } {
  const unit = UNITS.find((one) => capacity <= one * max) ?? Math.ceil(capacity / max);
  const symbols = groups.flatMap((group) => {
    const length = (group.state === 'gone' ? Math.floor : Math.ceil)(group.count / unit);
    return Array.from({ length }, () => group);
  });
  return { unit, symbols };
}
