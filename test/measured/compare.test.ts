import { expect, test } from 'vitest';
import { compare, compareIgnoringFaults, differenceOf } from '#scripts/support/measured/compare.ts';
import { measurementText, parseMeasurement } from '#scripts/support/measured/measurement.ts';
import { readMeasurements } from '#scripts/support/measured/folder.ts';

const ok = (took, value?) => ({ ok: true, took, ...(value === undefined ? {} : { value }) });
const no = (took, error) => ({ ok: false, took, error });

test('an answer is equal if some real run agrees in outcome, value, error and time', () => {
  const real = [ok(100, 'red'), ok(9000, 'blue'), no(7000, 'etcdserver: request timed out')];
  expect(differenceOf(real, ok(1500, 'red'))).toBe(null);
  expect(differenceOf(real, ok(10_400, 'blue'))).toBe(null);
  expect(differenceOf(real, no(8000, 'etcdserver: request timed out'))).toBe(null);
  expect(differenceOf(real.slice(0, 2), no(100, 'x'))).toBe('outcome');
  expect(differenceOf(real, null)).toBe('outcome');
  expect(differenceOf(real, ok(100, 'green'))).toBe('value');
  expect(differenceOf(real, ok(100, null))).toBe('value');
  expect(differenceOf(real, no(7000, 'context deadline exceeded'))).toBe('error');
  // The value of one run at the time of another has never been seen.
  expect(differenceOf(real, ok(9000, 'red'))).toBe('time');
  expect(differenceOf(real, no(4000, 'etcdserver: request timed out'))).toBe('time');
});

test('errors and times are compared, except for an address and the time of a reconnecting client', () => {
  const down = no(80, 'CLUSTERDOWN The cluster is down');
  const exhausted = no(80, 'No more cluster attempts left.');
  expect(differenceOf([down], { ...down, took: 4000 })).toBe('time');
  expect(differenceOf([down], exhausted)).toBe('error');
  expect(differenceOf([no(80, 'Cluster retry deadline exceeded.')], exhausted)).toBe('error');
  const refused = (address) => no(0, `dial tcp ${address}: connect: connection refused`);
  expect(differenceOf([refused('10.0.0.1:2379')], refused('127.0.0.1:2379'))).toBe(null);
  const lost = (took) => no(took, 'KeeperErrorCode = ConnectionLoss for /k');
  expect(differenceOf([lost(100)], lost(8000))).toBe(null);
  expect(differenceOf([lost(100)], lost(12_000))).toBe('time');
});

/** Two writes and a read at a node that stands still: none is answered before the end. */
const paused = {
  measured: { server: 'etcd 3.5.16', client: 'etcdctl', on: '2026-12-18', leader: 'n1' },
  script: {
    system: 'etcd',
    seed: 1,
    nodes: 3,
    until: 6000,
    steps: [
      { do: 'write', at: 2500, node: 'n1', key: 'k', value: 'a', answers: [ok(100)] },
      { do: 'pause', at: 3000, node: 'n2' },
      { do: 'read', at: 4000, node: 'n2', key: 'k', answers: [ok(100, 'a')] },
      { do: 'read', at: 4000, node: 'n3', key: 'k', answers: [ok(100, 'b')] },
      { do: 'read', at: 4500, node: 'n3', key: 'k', options: { consistency: 'serializable' } },
    ],
  },
};

test('a step that nobody answers differs; only one without real answers is left out', () => {
  const { steps, leader } = compare(parseMeasurement(JSON.stringify(paused)));
  expect(leader).toBe('n1');
  expect(steps.map(({ difference }) => difference)).toEqual([null, 'outcome', 'value']);
});

test('the baseline answers the same steps without the faults', () => {
  const { steps } = compareIgnoringFaults(parseMeasurement(JSON.stringify(paused)));
  expect(steps.map(({ difference }) => difference)).toEqual([null, null, 'value']);
});

test('a file that is wrong is refused with the place', () => {
  const refusal = (change) => {
    const file = structuredClone(paused);
    change(file);
    try {
      parseMeasurement(JSON.stringify(file));
      return 'none';
    } catch (error) {
      return error.message;
    }
  };
  expect(refusal((file) => (file.script.steps[1].answers = []))).toBe(
    'steps[1].answers: a pause step has no response',
  );
  expect(refusal((file) => delete file.measured.on)).toMatch(/^measured\.on: /);
  expect(refusal((file) => (file.script.steps[0].answers[0].took = -1))).toMatch(
    /^script\.steps\.0\.answers\.0\.took: /,
  );
  expect(refusal((file) => (file.script.steps[0].node = 7))).toMatch(/^script\.steps\[0\]\.node: /);
  expect(() => parseMeasurement('{')).toThrow(/^it is not JSON: /);
});

test('a file that is read and written again is the same', () => {
  for (const [name, measurement] of readMeasurements()) {
    expect(parseMeasurement(measurementText(measurement)), name).toEqual(measurement);
  }
});
