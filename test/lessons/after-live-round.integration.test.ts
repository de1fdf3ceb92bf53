import { expect, test } from 'vitest';
import { ownAnswerText } from '#client/src/text/questions.ts';
import { nodeMinutes, PhoneCheck } from '#scripts/support/storyboard/check-phones.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { LIVE_ROUNDS, REGIONS_ROUND, UNITS } from '#shared/lessons/courses.ts';
import { wordsAfterLiveRound } from '#shared/lessons/english/after-live-round.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { encodeAnswer } from '#shared/teaching/exercises/answer.ts';
import { answerOf, IMPOSSIBLE } from '#shared/teaching/exercises/placement.ts';
import { goalButtonsOf } from '#shared/teaching/planning/goal-buttons.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { startApp } from '../support/app.ts';
import { nodesIn } from '../support/scenes.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { Instructor, openRoom } from '../upgrade/client.ts';
import { BUILT_IN, check } from './support.ts';

const SHOP = '23-one-shop-two-stores';
const QUORUMS = '34-quorums-by-hand';
const MERGING = '35-merging-by-hand';
const fileOf = (id: string) => BUILT_IN.find((lesson) => lesson.id === id);
const inClass = (id: string) => afterLiveRound(parseLesson(fileOf(id)));

test.each(UNITS.core)('%s keeps its title, takes no longer and comes out as its texts claim', (id) => {
  const { lesson, rehearsal } = check(inClass(id));
  expect(rehearsal.answer).not.toBeNull();
  expect(lesson.words.title).toBe(fileOf(id).words.title);
  expect(lesson.minutes).toBeLessThanOrEqual(fileOf(id).minutes);
});

test('only a request that asks for it starts the shop at its second half', async () => {
  const { url } = await startApp();
  const room = await openRoom(url, { system: 'etcd', nodes: 3 });
  const instructor = new Instructor(url, room);
  const slidesOf = async (body: object, act: number) => {
    const { status } = await fetch(`${url}/api/classrooms/${room.code}/lesson`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${room.secret}` },
      body: JSON.stringify({ ...body, ref: newRef() }),
    });
    expect(status).toBe(201);
    return (await instructor.waitFor('slide', ({ notes }) => notes?.act === act)).slide.count;
  };
  expect(await slidesOf({ lesson: SHOP, afterLiveRound: true }, 2)).toBe(13);
  expect(await slidesOf({ lesson: SHOP }, 3)).toBe(31);
  // A teacher's own copy has the same ID, but may have other slides.
  expect(await slidesOf({ lesson: fileOf(SHOP), afterLiveRound: true }, 4)).toBe(31);
  instructor.close();
});

test('students play 92 of the course’s 148 minutes: the live rounds, and the slides in which their nodes run', () => {
  const parts = [
    ...LIVE_ROUNDS.map(({ minutes }) => ({ all: minutes, running: minutes })),
    ...UNITS.core.filter((id) => id !== REGIONS_ROUND.replaces).map((id) => nodeMinutes(planOf(inClass(id)))),
  ];
  const total = (field: 'all' | 'running') => parts.reduce((sum, part) => sum + part[field], 0);
  expect([total('running'), total('all')]).toEqual([92, 148]);
});

test.each([QUORUMS, MERGING])('%s has a goal in class where the full lesson keeps its prediction', (id) => {
  const [full, given] = [planOf(parseLesson(fileOf(id))), planOf(inClass(id))];
  expect([full.questionSlide, given.questionSlide]).toEqual([8, 8]);
  expect(given.slides).toHaveLength(full.slides.length);
  expect([full.lesson.goal, given.lesson.choices]).toEqual([undefined, undefined]);
});

test.each([
  [{ until: 3000 }, /slides\[7\]\.until.*must be after 3000 and at most 12000/],
  [{ until: 12001 }, /slides\[7\]\.until/],
  [{ standIns: { n3: { kind: 'read', key: 'cart' } } }, /standIns.*there is no node n3, only n1, n2/],
])('a goal with %j is refused', (change, error) => {
  const lesson = inClass(MERGING);
  const slides = lesson.slides.map((spec) => (spec.kind === 'question' ? { ...spec, ...change } : spec));
  expect(() => check({ ...lesson, slides })).toThrow(error);
});

async function openGoal(students: number, id = '05-both-said-yes') {
  const room = await VirtualClass.open(inClass(id), students);
  const phones = new PhoneCheck(planOf(inClass(id)));
  room.onSlideEnd = () => expect(phones.problems(room.wall.slide, room.phones)).toEqual([]);
  await room.playTo('predict');
  async function send(node: string, cluster: number, request: object) {
    const sent = room
      .at(node, cluster)
      .send('operate', { ref: newRef(), request: { key: 'colour', ...request } });
    expect(await room.settle(sent)).toMatchObject({ ok: true });
    await room.pass(3000);
  }
  const apples = (node: string, cluster: number, kind: string, tag: number) =>
    send(node, cluster, { kind, key: 'cart', value: `apples #${tag}` });
  const goalAt = (cluster: number) => room.at('n1', cluster).activity.step.goal;
  return { room, send, apples, goalAt };
}

test('the wall follows students to their own stale read and explains it, also across restarts', async () => {
  const { room, send, goalAt } = await openGoal(10);
  await room.restart('kill');
  const content = () => room.wall.slide.content;
  const held = () => nodesIn(content().scene).map(({ holdings }) => holdings[0].values[0].text);
  await send('n1', 2, { kind: 'write', value: 'red' });
  expect([content().run, held()]).toEqual(['Cluster 2', ['red', 'red', 'grey', 'grey', 'grey']]);
  expect(goalAt(2).partners.map(({ node, group }) => `${node} ${group}`)).toContain('n4 Group B');
  expect(goalAt(2).partners.map(({ name }) => name)).toEqual(
    Array(4).fill(expect.stringMatching(/^Student/)),
  );
  expect(goalAt(2).buttons).toEqual({ kind: 'values', key: 'colour' });

  // The first cluster reads on the writer's own side.
  await send('n1', 1, { kind: 'write', value: 'green' });
  await send('n2', 1, { kind: 'read' });
  await send('n4', 2, { kind: 'read' });
  const headline = 'n1 wrote red. Then n4 read grey: a stale read.';
  expect([goalAt(1).reached, goalAt(2).reached]).toEqual([null, headline]);
  expect(content()).toMatchObject({ run: 'Cluster 2', goal: { reached: 1, clusters: 2 } });

  // The goal closes as the heal's slide begins, before the partition ends.
  await room.playTo('predict');
  await room.press('next');
  expect([content().goal, room.at('n1').activity.task]).toEqual([null, 'watch']);
  await send('n4', 1, { kind: 'read' });
  await room.playTo('run');
  expect(nodesIn(content().scene).flatMap(({ holdings }) => holdings[0].was ?? [])).toEqual([]);

  await room.playTo('result');
  await room.restart('kill');
  await room.until(() => room.at('n1').activity.step.figure !== null);
  expect(content()).toMatchObject({ headline, picture: { run: 'Cluster 2' }, goal: { reached: 1 } });
  const { bars, bands } = content().scene.timeline;
  expect(bars.map(({ lane, anomaly }) => [lane, anomaly !== null])).toEqual([
    ['n3', false],
    ['n1', false],
    ['n4', true],
  ]);
  expect(bands).toMatchObject([{ kind: 'partition', until: null }]);
  expect([1, 2].map((cluster) => room.at('n1', cluster).activity.result)).toMatchObject([
    { isRight: false, headline: 'The goal was not reached.' },
    { isRight: true, headline, explanation: expect.not.stringMatching(/blue|orange/i) },
  ]);
  await room.playTo('summary');
  expect(room.errors).toEqual([]);
});

test('a class without a stale read is shown one by bots, and told so', async () => {
  const { room } = await openGoal(2);
  await room.playTo('result');
  expect(room.wall.slide.content).toMatchObject({
    headline: 'The goal was not reached.',
    solution: wordsAfterLiveRound['05-both-said-yes'].solution,
    picture: { run: 'One way, played by bots' },
  });
});

test.each([undefined, 'Read on the other side.'])(
  'a missed goal offers the lesson’s solution (%s), and never its headline',
  async (solution) => {
    const lesson = inClass('05-both-said-yes');
    const words = { ...lesson.words, headline: 'A read was stale.', solution };
    const room = await VirtualClass.open(JSON.parse(JSON.stringify({ ...lesson, words })), 2);
    await room.playTo('result');
    expect(room.wall.slide.content.headline).toBe('The goal was not reached.');
    expect(room.wall.slide.content.solution).toBe(solution);
  },
);

test('a goal that names a value keeps the whole request form', () => {
  const lesson = { ...inClass('05-both-said-yes'), goal: { ops: { kind: 'read', got: 'orange' } } };
  expect(goalButtonsOf(planOf(parseLesson(lesson)))).toBeNull();
});

test('students get a write confirmed while a read fails, however often they read', async () => {
  const { room, send, goalAt } = await openGoal(10, QUORUMS);
  expect(room.teacher.notes).toMatchObject({ hasGoal: true, next: { goal: 'close-and-heal' } });
  // The write of orange was confirmed before the goal was set.
  await send('n5', 1, { kind: 'read' });
  await send('n2', 2, { kind: 'write', value: 'gold' });
  expect([goalAt(1).reached, goalAt(2).reached]).toEqual([null, null]);
  await room.restart('kill');
  const reads = ['n1', 'n2', 'n3', 'n4', 'n5'].map((node) =>
    room.at(node, 2).send('operate', { ref: newRef(), request: { kind: 'read', key: 'colour' } }),
  );
  await room.settle(Promise.all(reads));
  await room.until(() => goalAt(2).reached !== null);
  const headline = goalAt(2).reached;
  expect(headline).toMatch(/^n2’s write of gold was confirmed, but n\d’s read was not served\.$/);

  await room.playTo('result');
  expect(room.wall.slide.content).toMatchObject({ headline, goal: { reached: 1, clusters: 2 } });
  expect(room.wall.slide.content.scene.timeline.bars.map(({ mark }) => mark)).toEqual(['ok', 'fail']);
  expect([1, 2].map((cluster) => room.at('n1', cluster).activity.result.isRight)).toEqual([false, true]);
  const faults = room
    .commands()[1]
    .flatMap(({ command }) => (command.kind === 'operate' ? [] : command.kind));
  expect(faults).toEqual(['cut', 'heal']);
  await room.playTo('summary');
  expect(room.errors).toEqual([]);
});

test('an add survives only a later remove on the other side, and all carts agree after the heal', async () => {
  const { room, apples, goalAt } = await openGoal(8, MERGING);
  expect(goalAt(1).buttons).toEqual({ kind: 'tags', key: 'cart', item: 'apples' });
  await apples('n2', 1, 'add', 2);
  await apples('n1', 1, 'remove', 1);
  // The remove comes first.
  await apples('n1', 2, 'remove', 1);
  await apples('n2', 2, 'add', 2);
  // One node does both.
  await apples('n1', 3, 'add', 3);
  await apples('n1', 3, 'remove', 1);
  // The adds have been taken back.
  for (const tag of [2, 4, 6, 8]) for (const kind of ['add', 'remove']) await apples('n2', 4, kind, tag);
  await apples('n1', 4, 'remove', 1);
  const headline = 'n2’s apples #2 survived: n1’s later remove had not seen that tag.';
  expect([1, 2, 3, 4].map((cluster) => goalAt(cluster).reached)).toEqual([headline, null, null, null]);

  await room.playTo('result');
  expect(room.wall.slide.content).toMatchObject({ headline, goal: { reached: 1, clusters: 4 } });
  await room.pass(2000);
  const carts = room.classroom.act.clusters.map(({ sequencer: { simulation } }) =>
    ['n1', 'n2'].map((node) => (simulation.world.view(node).data.cart?.values ?? []).flat().join()),
  );
  expect(carts).toEqual(['apples #2', 'apples #2', 'apples #3', ''].map((cart) => [cart, cart]));
  await room.playTo('summary');
  expect(room.errors).toEqual([]);
});

test('a bot adds apples once for the student who has no partner, also across a restart', async () => {
  const { room, apples, goalAt } = await openGoal(3, MERGING);
  const added = () =>
    room.commands().map((entries) => entries.filter(({ ref }) => ref?.includes('stand-in')).length);
  await room.pass(2000);
  expect(added()).toEqual([0, 1]);
  expect(goalAt(2)).toMatchObject({ partners: [], hasStandIns: true, reached: null });
  await room.restart('stop');
  await apples('n1', 2, 'remove', 1);
  expect(added()[1]).toBe(1);
  expect(goalAt(2).reached).toContain('apples #2 survived');
  // The other side has not heard of the remove yet, so nothing has come back.
  const values = nodesIn(room.wall.slide.content.scene).flatMap(({ holdings }) => holdings[0].values);
  expect(values.flatMap(({ resurrected = [] }) => resurrected)).toEqual([]);
});

test('a review names a person as its author on every node', async () => {
  const room = await VirtualClass.open(inClass(SHOP));
  await room.playTo('apply', 'question');
  const senders = nodesIn(room.wall.slide.content.scene).map(({ holdings }) => holdings[0].values[0].senders);
  expect(senders).toEqual([['Ada'], ['Ada']]);
});

test('misplaced moments are named, and the class’s own history has no solution', async () => {
  const room = await VirtualClass.open(inClass('36-could-one-copy'), 2);
  const phones = new PhoneCheck(planOf(inClass('36-could-one-copy')));
  room.onSlideEnd = () => expect(phones.problems(room.wall.slide, room.phones)).toEqual([]);
  const [unmoved, sceptic] = room.students;
  for (const section of ['setup', 'run']) {
    await room.playTo(section, 'question');
    const { sizes, display } = unmoved.activity.exercise;
    const start = display.task.requests.map(({ from }) => from + 1);
    await room.vote(unmoved, encodeAnswer(answerOf(start), sizes));
    await room.vote(sceptic, IMPOSSIBLE);
  }
  await room.playTo('summary');
  const marksOf = (student) =>
    room
      .pastQuestions(student)
      .filter(({ mine }) => mine[0] !== null)
      .map((question) => [question.isRight, ownAnswerText(question, question.mine[0])]);
  expect(marksOf(unmoved)).toEqual([
    [false, 'Possible, but your moments do not explain Cleo’s read'],
    [false, 'Possible'],
  ]);
  expect(marksOf(sceptic)).toEqual([
    [false, 'Impossible'],
    [true, 'Impossible'],
  ]);
});
