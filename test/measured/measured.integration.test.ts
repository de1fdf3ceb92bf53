import { expect, test } from 'vitest';
import { compare, nameOfDifference, describeBoth } from '#scripts/support/measured/compare.ts';
import { readKnownDifferences, readMeasurements } from '#scripts/support/measured/folder.ts';

const measurements = readMeasurements();
const listed = readKnownDifferences().flatMap(({ steps }) => steps);

test.each([...measurements])(
  '%s: the simulator answers as the real system, but for listed steps',
  (name, measurement) => {
    const { steps, leader } = compare(measurement);
    expect(leader, 'who leads when the first step comes').toBe(measurement.source.leader ?? null);
    const differing = steps.filter(({ difference }) => difference !== null);
    const names = differing.map((step) => nameOfDifference(name, step));
    const fresh = differing.filter((_, index) => !listed.includes(names[index]));
    const gone = listed.filter((known) => known.startsWith(`${name} `) && !names.includes(known));
    expect({
      'differ, and are not in differences.json': fresh.map(
        (step) => `${nameOfDifference(name, step)}; ${describeBoth(step)}`,
      ),
      'are in differences.json, and do not differ': gone,
    }).toEqual({
      'differ, and are not in differences.json': [],
      'are in differences.json, and do not differ': [],
    });
  },
);

test('the list of differences names each step once, and only scripts that are there', () => {
  expect(listed).toEqual([...new Set(listed)]);
  expect(listed.filter((step) => !measurements.has(step.split(' ', 1)[0]))).toEqual([]);
});
