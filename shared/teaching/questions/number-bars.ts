import { CHOICES_MAX, type Question } from './question.ts';

type NumberRule = NonNullable<Question['number']>;

/** The numbers that one bar of a chart counts, with both ends. */
export type Bar = { readonly from: number; readonly until: number };

/** A value that was given, or all the right ones. */
type Group = Bar & { readonly count: number; readonly isRight: boolean };

/** The possible answers that are right for this key. Null if none is. */
export function rightRangeOf({ min, max, within }: NumberRule, key: number): Bar | null {
  const [from, until] = [Math.max(min, Math.ceil(key - within)), Math.min(max, Math.floor(key + within))];
  return from <= until ? { from, until } : null;
}

/** Equal ranges, for as long as a chart must not show what anybody has answered. */
export function equalBarsOf({ min, max }: NumberRule): Bar[] {
  const size = Math.ceil((max - min + 1) / CHOICES_MAX);
  const bars: Bar[] = [];
  for (let from = min; from <= max; from += size) bars.push({ from, until: Math.min(max, from + size - 1) });
  return bars;
}

/**
 * The bars for these answers, lowest first. The right answers share a bar, which holds no other. Every other value has
 * its own while they fit. Otherwise the commonest keep theirs, and the values between them are counted as ranges.
 */
export function barsOf(rule: NumberRule, answers: readonly number[], keys: readonly number[]): Bar[] {
  const groups = groupsOf(rule, answers, keys);
  if (groups.length === 0) return equalBarsOf(rule);
  // A bar begins at each of these groups.
  let starts = new Set([0]);
  const candidates = [...groups.entries()]
    .filter(([, { isRight, count }]) => isRight || count > 1)
    .sort(([, a], [, b]) => Number(b.isRight) - Number(a.isRight) || b.count - a.count);
  for (const [place] of candidates) {
    const withOwnBar = new Set([...starts, place, place + 1].filter((start) => start < groups.length));
    if (withOwnBar.size <= CHOICES_MAX) starts = withOwnBar;
  }
  while (starts.size < Math.min(CHOICES_MAX, groups.length)) {
    const [widest] = runsOf(starts, groups.length).sort((a, b) => b.end - b.start - (a.end - a.start));
    starts.add(Math.floor(((widest?.start ?? 0) + (widest?.end ?? 0)) / 2));
  }
  return runsOf(starts, groups.length).map(({ start, end }) => ({
    from: groups[start]?.from ?? rule.min,
    until: groups[end - 1]?.until ?? rule.max,
  }));
}

function runsOf(starts: ReadonlySet<number>, length: number): { start: number; end: number }[] {
  const sorted = [...starts].sort((a, b) => a - b);
  return sorted.map((start, i) => ({ start, end: sorted[i + 1] ?? length }));
}

function groupsOf(rule: NumberRule, answers: readonly number[], keys: readonly number[]): Group[] {
  const counts = new Map<number, number>();
  // A short scale is shown whole.
  if (rule.max - rule.min < CHOICES_MAX) for (const { from } of equalBarsOf(rule)) counts.set(from, 0);
  for (const answer of answers) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  const right = rightRangesOf(rule, keys);
  const wrong = [...counts].filter(
    ([value]) => !right.some(({ from, until }) => from <= value && value <= until),
  );
  return [
    ...right.map((range) => ({ ...range, count: 0, isRight: true })),
    ...wrong.map(([value, count]) => ({ from: value, until: value, count, isRight: false })),
  ].sort((a, b) => a.from - b.from);
}

/** Clusters can have different keys, whose ranges may overlap. A key that no answer can reach stands alone. */
function rightRangesOf(rule: NumberRule, keys: readonly number[]): Bar[] {
  const ranges: Bar[] = [];
  for (const key of [...keys].sort((a, b) => a - b)) {
    const range = rightRangeOf(rule, key) ?? { from: key, until: key };
    const last = ranges.at(-1);
    if (last === undefined || last.until < range.from) ranges.push(range);
    else ranges[ranges.length - 1] = { from: last.from, until: Math.max(last.until, range.until) };
  }
  return ranges;
}
