import { compare, nameOfDifference, describeBoth } from './compare.ts';
import { reasonFor, type KnownDifference } from './known-differences.ts';
import type { Measurement } from './measurement.ts';

/** Terminal lines for each answer in which the simulator differs from the measurement, and the number that match. */
export function describeDifferences(
  name: string,
  measurement: Measurement,
  known: readonly KnownDifference[],
): { readonly text: string; readonly equal: number; readonly all: number } {
  const { steps } = compare(measurement);
  const differing = steps.filter(({ difference }) => difference !== null);
  const lines = differing.map((step) => {
    const difference = nameOfDifference(name, step);
    const isListed = reasonFor(difference, known) !== null;
    return `${difference}${isListed ? '' : ' (not listed)'}\n    ${describeBoth(step)}\n`;
  });
  return { text: lines.join(''), equal: steps.length - differing.length, all: steps.length };
}
