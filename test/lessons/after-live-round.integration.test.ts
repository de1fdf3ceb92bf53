import { expect, test } from 'vitest';
import { ownAnswerText } from '#client/src/text/questions.ts';
import { PhoneCheck } from '#scripts/support/storyboard/check-phones.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { UNITS } from '#shared/lessons/courses.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { encodeAnswer } from '#shared/teaching/exercises/answer.ts';
import { answerOf, IMPOSSIBLE } from '#shared/teaching/exercises/placement.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { startApp } from '../support/app.ts';
import { nodesIn } from '../support/scenes.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { Instructor, openRoom } from '../upgrade/client.ts';
import { BUILT_IN, check } from './support.ts';

const SHOP = '23-one-shop-two-stores';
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

async function openGoal(students: number) {
  const room = await VirtualClass.open(inClass('05-both-said-yes'), students);
  const phones = new PhoneCheck(planOf(inClass('05-both-said-yes')));
  room.onSlideEnd = () => expect(phones.problems(room.wall.slide, room.phones)).toEqual([]);
  await room.playTo('predict');
  async function send(node: string, cluster: number, request: object) {
    const sent = room
      .at(node, cluster)
      .send('operate', { ref: newRef(), request: { key: 'colour', ...request } });
    expect(await room.settle(sent)).toMatchObject({ ok: true });
    await room.pass(3000);
  }
  return { room, send };
}

test('the wall follows students to their own stale read and explains it, also across restarts', async () => {
  const { room, send } = await openGoal(10);
  await room.restart('kill');
  const content = () => room.wall.slide.content;
  const held = () => nodesIn(content().scene).map(({ holdings }) => holdings[0].values[0].text);
  const goalAt = (cluster: number) => room.at('n1', cluster).activity.step.goal;
  await send('n1', 2, { kind: 'write', value: 'red' });
  expect([content().run, held()]).toEqual(['Cluster 2', ['red', 'red', 'grey', 'grey', 'grey']]);
  expect(goalAt(2).partners.map(({ node, group }) => `${node} ${group}`)).toContain('n4 Group B');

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
    picture: { run: 'One way, played by bots' },
  });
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
