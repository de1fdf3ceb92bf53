import { expect, test } from 'vitest';
import { createSimulation } from '#shared/engine/engines.ts';
import { headerFor } from '../support/recordings.ts';

test('seats that were read or saved keep their values when more students sit down', () => {
  const simulation = createSimulation(headerFor('etcd', 3, 5));
  const sit = (node: string) =>
    simulation.apply({
      seq: simulation.seq + 1,
      at: 0,
      command: { kind: 'seat', node, by: 'student' },
      ref: null,
    });
  sit('n1');
  const read = simulation.class;
  sit('n2');
  const saved = simulation.save().class;
  sit('n3');
  const countStudents = ({ seats }) => Object.values(seats).filter(({ by }) => by === 'student').length;
  expect([read, saved, simulation.class].map(countStudents)).toEqual([1, 2, 3]);
});
