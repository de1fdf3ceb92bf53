import { setupFrom, setupWithLesson, type ClassSetup } from '#server/classrooms/setup/class-setup.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { WORKLOADS } from '#shared/workloads/index.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { pick, type Chance } from './machine.ts';

/**
 * Systems in which little happens by itself. Most classes have one of them: to the server they are classes as others are,
 * and an hour of theirs is computed in a twentieth of the time that etcd takes.
 */
const QUIET = [
  'couchdb',
  'dynamo',
  'last-write-wins',
  'lease',
  'outbox',
  'quorum',
  'riak',
  'two-phase-commit',
  'vector-clock',
  'voldemort',
];

/** Every start of the server rehearses a class's lesson again, so these are the ones that are quickest to rehearse. */
const LESSONS = BUILT_IN.filter(({ id }) =>
  [8, 10, 12, 14, 20, 21, 22, 24, 25].includes(Number.parseInt(id)),
);

const BY_HAND = { system: 'box-office', workload: 'seats', knobs: { byHand: true } };

/** How somebody opens a class: with a system and something to do with it, or with a lesson. */
export function drawSetup(chance: Chance, date: number): ClassSetup {
  if (chance(6) === 0) return setupWithLesson(parseLesson(pick(LESSONS, chance)), 300, date);
  const system = chance(4) === 0 ? pick(SYSTEMS, chance).id : pick(QUIET, chance);
  const workload = pick(WORKLOADS, chance).id;
  const form = { system, workload, nodes: 3 + chance(4), seed: chance(1000) };
  return setupFrom(
    form.seed % 20 === 0 ? { ...form, ...BY_HAND } : form,
    { cluster: 300, classroom: 1200 },
    date,
  );
}
