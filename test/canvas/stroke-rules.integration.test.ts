import { describe, expect, test } from 'vitest';
import { predictionTexts } from '#client/src/features/boards/canvas/prediction/texts.ts';
import { preventsDoublePromise } from '#shared/boards/canvas/stroke-rule.ts';
import { promisedTwice, strokesIn } from '#shared/boards/canvas/strokes.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { newRef, VirtualClass, type Screen } from '../teaching/virtual-class.ts';
import { sweepCases, sweepEvery } from '../support/sweep.ts';
import { PaintingClass } from './painting-class.ts';

const [WAITS, ONE_LOSES, BOTH_KEEP] = [1, 2, 3];

/** A student who knows nothing but the stated facts. Null: they do not settle the question. */
function reasonFrom({ rule: { needs, heal, exception }, sides }) {
  if (exception !== undefined) return null;
  const canBothSidesPaint = {
    'own-node': true,
    'own-region': true,
    'no-objection': true,
    'any-nodes': sides?.every(({ voters }) => voters >= needs.count),
    // Only one side can hold more than half of anything, or a particular node.
    majority: false,
    voters: false,
    regions: false,
    owner: false,
    primary: false,
    'all-nodes': false,
    impossible: false,
    copies: needs.count + needs.count > needs.of ? false : undefined,
  }[needs.kind];
  if (canBothSidesPaint === undefined) return null;
  if (!canBothSidesPaint) return WAITS;
  return { 'later-wins': ONE_LOSES, 'keeps-one': ONE_LOSES, 'replaces-seen': BOTH_KEEP }[heal] ?? null;
}

const textsOn = (screen: Screen) =>
  predictionTexts({ ...screen.question, prediction: screen.latest['prediction'].prediction });

/** Two students on each side have voted, each for another answer. */
async function afterVote(system: string, knobs = {}, nodes = 12): Promise<PaintingClass> {
  const painting = await PaintingClass.open(system, 4, nodes, knobs);
  await painting.move('remove-bots');
  await painting.move('predict');
  await painting.vote();
  await painting.room.pass(12_000);
  return painting;
}

async function playRound(painting: PaintingClass, cutMs: number): Promise<void> {
  const groups = Object.keys(painting.simulation.world.groups);
  for (const [i, to] of groups.entries())
    for (const from of groups.slice(0, i))
      await painting.command({ ...CUT, from: { group: from }, to: { group: to } });
  await painting.room.pass(cutMs / 2);
  await painting.paintOnBothSides(1, 9, 17, 25, 33);
  await painting.room.pass(cutMs / 2);
  await painting.healAndReveal();
}

const UNPREDICTABLE: [string, object][] = [
  ['riak', {}],
  ['riak', { allowMult: true }],
  ['redis-cluster', {}],
  ['outbox', {}],
  ['dynamo', { sloppy: false, r: 1, w: 1 }],
  ['dynamo', { hintedHandoff: false }],
  ['voldemort', { requiredReads: 1, requiredWrites: 1 }],
  ['couchdb', { mode: 'cluster' }],
  ['couchdb', { replication: 'one-shot' }],
  ['primary-replica', { failover: 'automatic' }],
];

const PREDICTABLE: [string, object][] = [
  ...currentEngine.systems
    .filter(({ id, isExternal }) => !isExternal && !['riak', 'redis-cluster', 'outbox'].includes(id))
    .map(({ id }): [string, object] => [id, {}]),
  ['etcd', { learners: 5 }],
  ['mongodb', { arbiters: 2 }],
  ['quorum', { replicationFactor: 12 }],
  ['dynamo', { resolver: 'last-write-wins' }],
  ['dynamo', { sloppy: false }],
  ['dynamo', { sloppy: false, r: 2, w: 1 }],
  ['dynamo', { n: 9, w: 5 }],
  ['dynamo', { n: 9, w: 6 }],
  ['dynamodb', { mode: 'global-eventual' }],
  ['dynamodb', { mode: 'global-strong' }],
  ['cassandra', { consistency: 'ANY' }],
  ['cassandra', { consistency: 'ALL' }],
  ['cassandra', { replicationFactor: 1 }],
  ['voldemort', { requiredReads: 1, requiredWrites: 3 }],
  ['primary-replica', { mode: 'synchronous' }],
  ['primary-replica', { mode: 'asynchronous' }],
  ['box-office', { prefers: 'availability' }],
];

const CUTS_MS = [6000, 40_000];

describe.each(CUTS_MS)('after a cut of %i ms', (cutMs) => {
  test.each(sweepEvery(2, PREDICTABLE, CUTS_MS.indexOf(cutMs)))(
    'reasoning from the rule of %s %j earns the mark',
    async (system, knobs) => {
      const painting = await afterVote(system, knobs);
      const { students, wall } = painting.room;
      const answer = reasonFrom(students[0].latest['prediction'].prediction.premise);
      expect(answer).not.toBeNull();
      expect(wall.question.text).toBe([...textsOn(wall).rule, textsOn(wall).question].join(' '));
      expect(wall.question.text).not.toContain('no marks');
      await playRound(painting, cutMs);
      expect(students.map(({ question }) => question.isRight)).toEqual(
        [0, 1, 2, 3].map((choice) => choice === answer),
      );
      expect(textsOn(wall).reason).toBe(wall.question.why);
    },
  );
});

test.each(sweepEvery(2, UNPREDICTABLE))(
  '%s %j says that its rule cannot predict the result, and marks nobody',
  async (system, knobs) => {
    const painting = await afterVote(system, knobs);
    const { students, wall } = painting.room;
    expect(reasonFrom(wall.latest['prediction'].prediction.premise)).toBeNull();
    expect(wall.question.text).toBe([...textsOn(wall).rule, textsOn(wall).question].join(' '));
    expect(textsOn(students[0]).rule.at(-1)).toContain('there are no marks');
    await playRound(painting, 20_000);
    expect(students.map(({ question }) => [question.is, question.isRight])).toEqual(
      Array(4).fill(['graded', null]),
    );
    expect(textsOn(wall).reason).toBe(`${wall.question.why} No answer is marked right or wrong.`);
  },
);

test.each(sweepEvery(5, ['etcd', 'mongodb', 'dynamo', 'cassandra', 'couchdb'], 1))(
  'the rule of %s also holds with 30 nodes',
  async (system) => {
    const painting = await afterVote(system, {}, 30);
    const { wall } = painting.room;
    await playRound(painting, 20_000);
    expect(wall.question.right.indexOf(1)).toBe(reasonFrom(wall.latest['prediction'].prediction.premise));
  },
);

test.each(
  sweepCases(
    [...PREDICTABLE, ...UNPREDICTABLE],
    ([system], index) => ['riak', 'etcd'].includes(system) || index % 4 === 0,
  ),
)(
  '%s %j claims to prevent double promises only if simultaneous strokes cannot cause one',
  async (system, knobs) => {
    const painting = await afterVote(system, knobs);
    const { room, simulation } = painting;
    await painting.move('clear');
    const { picture, budget } = painting.round;
    for (let cell = 0; cell < budget; cell++)
      await room.settle(
        Promise.all(room.students.map((student) => student.send('paint', { picture: picture.number, cell }))),
      );
    await room.pass(15_000);
    expect(painting.strokes).toHaveLength(4 * budget);
    const twice = promisedTwice(strokesIn(simulation.world.operations, picture)).size;
    if (system === 'riak') expect(twice).toBeGreaterThan(0);
    if (system === 'etcd' || system === 'cassandra')
      expect(preventsDoublePromise(simulation.plan)).toBe(true);
    expect(preventsDoublePromise(simulation.plan) && twice > 0).toBe(false);
  },
);

test('a question that release 0.5.0 stored keeps its text and is still graded', async () => {
  const painting = await PaintingClass.open('last-write-wins', 4);
  const { room } = painting;
  await painting.move('remove-bots');
  const choices = ['Taken', 'Waits', 'Vanishes', 'Two versions'].map((text) => ({ text }));
  await room.cue({
    kind: 'ask',
    question: { text: 'The old rule. What happens?', choices, topic: { kind: 'canvas', picture: 1 } },
  });
  await painting.vote();
  expect(textsOn(room.wall)).toMatchObject({ rule: [], question: 'The old rule. What happens?' });
  await playRound(painting, 2000);
  expect(room.students[ONE_LOSES].question.isRight).toBe(true);
});

describe('the reason', () => {
  test.each([
    [
      'etcd',
      'A had only 5 of the 12 nodes, which is not a majority. So 5 of its strokes waited or were not served.',
    ],
    [
      'mongodb',
      'A had only 3 of the 7 voting nodes, which is not a majority. So 5 of its strokes waited or were not served.',
    ],
    [
      'last-write-wins',
      '5 cells were promised twice, because neither node had seen the other’s stroke. The later stroke won.',
    ],
    [
      'vector-clock',
      '5 cells were promised twice, because neither node had seen the other’s stroke. So neither could replace the other.',
    ],
  ])('on %s is secret until the reveal, and outlasts a restart', async (system, reason) => {
    const painting = await afterVote(system);
    const { room } = painting;
    const [student] = room.students;
    await painting.command(CUT);
    await room.pass(25_000);
    await painting.paintOnBothSides(1, 2, 3, 4, 5);
    await room.pass(3000);
    await painting.heal();
    expect(student.latest['prediction'].prediction.reason).toBeNull();
    await painting.move('reveal');
    await room.restart('kill');
    expect(textsOn(room.reload(student)).reason).toBe(reason);
    expect(predictionTexts(room.pastQuestions(student)[0])).toEqual(textsOn(student));
  });

  test('does not blame a group when a single node was cut off', async () => {
    const painting = await afterVote('etcd');
    await painting.command({ kind: 'isolate', node: 'n1' });
    await painting.room.pass(5000);
    await painting.paintOnBothSides(1);
    await painting.room.pass(12_000);
    await painting.healAndReveal();
    expect(painting.room.wall.question.why).toBe(
      '1 stroke waited or was not served, because the nodes that must agree did not answer in time.',
    );
  });

  test('does not blame the minority alone when crashes stopped both sides', async () => {
    const painting = await afterVote('etcd');
    await painting.command(CUT);
    await painting.command({ kind: 'crash', node: 'n12', disk: 'kept' });
    await painting.room.pass(5000);
    await painting.paintOnBothSides(1, 2);
    await painting.room.pass(12_000);
    await painting.healAndReveal();
    expect(painting.room.wall.question.why).toMatch(
      /^4 strokes waited or were not served, because the nodes/,
    );
  });

  test.each([
    ['A', 'B', null, 'the rule was not tested'],
    ['B', 'A', true, 'The later stroke won'],
  ])('fits what happened when %s could not hear %s', async (hearsNothing, speaker, isRight, text) => {
    const painting = await afterVote('last-write-wins');
    // A paints first, so only a B that cannot hear A promises the cell again.
    await painting.command({ ...CUT, from: { group: speaker }, to: { group: hearsNothing }, oneWay: true });
    await painting.paintOnBothSides(1, 2);
    await painting.healAndReveal();
    const { question } = painting.room.students[ONE_LOSES];
    expect([question.isRight, question.why]).toEqual([isRight, expect.stringContaining(text)]);
  });

  test('does not say that the later stroke won if a fast clock let the earlier one win', async () => {
    const painting = await afterVote('last-write-wins');
    await painting.command({ kind: 'skew', node: 'n1', offset: 60_000 });
    await playRound(painting, 2000);
    expect(painting.room.wall.question.why).toContain('Only one of the two survived');
  });
});

test('students on a second system are not marked by the first one’s rule', async () => {
  const room = await VirtualClass.open({ form: { system: 'etcd', workload: 'canvas', nodes: 8 } }, 8);
  const forms = ['etcd', 'last-write-wins'].map((system) => ({
    system,
    workload: 'canvas',
    nodes: 4,
    seed: 1,
  }));
  await room.cue({ kind: 'act', forms, overflow: 'share' });
  await room.pass(6000);
  await room.cue({
    kind: 'canvas',
    move: 'predict',
    picture: room.wall.latest['canvas'].canvas.picture.number,
  });
  for (const student of room.students) await room.vote(student, WAITS);
  const { picture } = room.wall.latest['canvas'].canvas;
  const everywhere = (command) =>
    Promise.all(room.classroom.act.clusters.map((cluster) => cluster.submit(command, newRef(), false)));
  await room.settle(everywhere(CUT));
  await room.pass(6000);
  for (const student of room.students)
    await room.settle(student.send('paint', { picture: picture.number, cell: 3 }));
  await room.pass(3000);
  await room.settle(everywhere(HEAL));
  await room.pass(15_000);
  expect(await room.cue({ kind: 'canvas', move: 'reveal', picture: picture.number })).toEqual({ ok: true });
  expect([1, 2].map((cluster) => room.at('n1', cluster).question.isRight)).toEqual([true, null]);
  expect(room.at('n1', 2).question.why).toContain('follows another rule');
});
