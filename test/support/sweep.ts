/*
 * A sweep repeats one check over many seeds or cases. CI runs a sample of it. `npm run fuzz` runs every test file that
 * imports this module again, at full size (the project `sweeps` in vitest.config.ts), and a release runs the rest.
 */
export const IS_FULL_SWEEP = process.env.FULL_SWEEPS === '1';

/**
 * How many cases a sweep runs. The default sample is a tenth, and at least two. Give a larger one where the test
 * asserts that something occurred often enough.
 */
export function sweepSize(full: number, sample = Math.max(2, Math.ceil(full / 10))): number {
  return IS_FULL_SWEEP ? full : sample;
}

/** The seeds from 1 to the sweep's size. */
export function sweepSeeds(full: number, sample?: number): number[] {
  return Array.from({ length: sweepSize(full, sample) }, (_, index) => index + 1);
}

/** All cases in the full sweep, and those that `isInSample` picks in CI. */
export function sweepCases<T>(cases: readonly T[], isInSample: (item: T, index: number) => boolean): T[] {
  return cases.filter((item, index) => IS_FULL_SWEEP || isInSample(item, index));
}

/** Every `step`th case in CI. Tests over the same cases pass different offsets, so that together they cover more. */
export function sweepEvery<T>(step: number, cases: readonly T[], offset = 0): T[] {
  return sweepCases(cases, (_, index) => index % step === offset % step);
}

/** The columns of one row of a matrix. CI runs the diagonal, so that every row and most columns occur. */
export function sweepRow<T>(columns: readonly T[], row: number): T[] {
  return sweepCases(columns, (_, column) => column === row % columns.length);
}

/**
 * The seeds of a sweep whose test asserts that something occurred. CI takes the default sample, and then more of the
 * `full` seeds until `isCovered` returns true.
 */
export function* sweepUntil(full: number, isCovered: () => boolean, first = 1): Generator<number> {
  for (let count = 0; count < full; count++) {
    if (count >= sweepSize(full) && isCovered()) return;
    yield first + count;
  }
}
