import { cleanup, render } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import JourneyPicture from '#client/src/diagrams/journey/JourneyPicture.svelte';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { playScenario } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';

afterEach(cleanup);

/** A first write to a key with three replicas, in a cluster with two isolated nodes. */
function firstWrite() {
  const until = 6000;
  const groups = { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] };
  const steps = [
    { at: 1000, do: 'isolate', node: 'n3' },
    { at: 1000, do: 'isolate', node: 'n6' },
    { at: 2000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
  ];
  const { header, entries } = compileScript({ system: 'quorum', seed: 1, nodes: 6, groups, until, steps });
  const requests = playScenario({ header, entries, until }, undefined, Infinity).world.operations;
  const text = textOf(record(header, entries, until, Infinity));
  const journeys = followRequests({ text, from: 0, until: { seq: entries.length, now: until }, requests });
  return journeys[requests[0].id];
}

test('each replica that is still empty has a ring, and so has each isolated node', () => {
  const journey = firstWrite();
  const ringsAt = (index: number): number[] => {
    const { container } = render(JourneyPicture, { journey, index });
    return ['[data-empty-replica]', '[data-isolated]'].map((ring) => container.querySelectorAll(ring).length);
  };
  expect(ringsAt(0)).toEqual([3, 2]);
  expect(ringsAt(journey.steps.length - 1)).toEqual([1, 2]);
});
