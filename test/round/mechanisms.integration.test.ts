import { expect, test } from 'vitest';
import { stepTextsOf } from '#client/src/features/slow-motion/step-text.ts';
import { isolationOf, tellingFaultOf } from '#shared/teaching/guidance/telling-fault.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { CUT } from '../support/guided-run.ts';
import { sweepCases } from '../support/sweep.ts';
import { PlainClass } from './plain-class.ts';

const STUDENTS = 24;
const USUAL_CUT_SECONDS = 30;
const REQUEST_EVERY_MS = 500;

type Fault = 'usual' | 'suggested';

/** The terms that the typical journey has to name, and words of its explanation. */
const CASES: [system: string, fault: Fault, terms: string[], words: string][] = [
  ['etcd', 'suggested', ['Election'], 'stopped hearing'],
  ['zookeeper', 'suggested', ['Election'], 'stopped hearing'],
  ['mongodb', 'suggested', ['Election'], 'stopped hearing'],
  ['dynamodb', 'suggested', ['Election'], 'stopped hearing'],
  ['redis-cluster', 'suggested', ['Failover'], 'the key’s master'],
  ['hbase', 'suggested', ['Failover'], 'in charge of the key'],
  ['riak', 'suggested', ['Sloppy quorum', 'Hinted handoff'], 'kept for a node'],
  ['dynamo', 'usual', ['Sloppy quorum', 'Siblings'], 'stand in'],
  ['cassandra', 'usual', ['Hinted handoff', 'Stale read'], 'had not reached'],
  ['voldemort', 'usual', ['Hinted handoff'], 'kept for a node'],
  ['couchdb', 'usual', ['Siblings'], 'has to merge'],
  ['etcd', 'usual', ['No quorum'], 'a leader needs'],
  ['zookeeper', 'usual', ['No quorum'], 'a leader needs'],
  ['mongodb', 'usual', ['No quorum'], 'a leader needs'],
];

/** Plays a round of free play in which the students read and write all the time, and returns its typical journey. */
async function typicalJourney(system: string, fault: Fault) {
  const plain = await PlainClass.open(system, 'key-value', STUDENTS);
  const { room, simulation } = plain;
  let draws = 0;
  async function play(seconds: number): Promise<void> {
    for (const until = simulation.now + 1000 * seconds; simulation.now < until; draws++) {
      const student = room.students[(7 * draws) % STUDENTS];
      await plain.trySend(student, drawRequest(simulation.plan.workload, draws));
      await room.pass(REQUEST_EVERY_MS);
    }
  }
  await play(8);
  const isSuggested = fault === 'suggested';
  await plain.command((isSuggested ? isolationOf(simulation)?.command : null) ?? CUT);
  await play(isSuggested ? tellingFaultOf(simulation).seconds : USUAL_CUT_SECONDS);
  await plain.heal();
  expect(await plain.tryMove('reveal')).toEqual({ ok: true });
  await room.pass(300);
  expect(await room.cue({ kind: 'slow-motion' })).toEqual({ ok: true });
  await room.pass(300);
  expect(room.errors).toEqual([]);
  return room.wall.latest['slow-motion'].slowMotion.shown.journey;
}

/** The elections of ZooKeeper and MongoDB are found in the same way as etcd's. */
const isInSample = ([system, fault]: (typeof CASES)[number]): boolean =>
  system === 'etcd' ? fault === 'suggested' : system !== 'zookeeper' && system !== 'mongodb';

test.each(sweepCases(CASES, isInSample))(
  'on %s, the slow motion after the %s cut names %j',
  async (system, fault, terms, words) => {
    const journey = await typicalJourney(system, fault);
    const steps = stepTextsOf(journey);
    expect(steps.map(({ term }) => term)).toEqual(expect.arrayContaining(terms));
    expect(steps.map(({ detail }) => detail).join(' ')).toContain(words);
  },
);
