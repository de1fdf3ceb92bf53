import { expect, test } from 'vitest';
import { PhoneCheck } from '../../scripts/support/storyboard/check-phones.ts';
import { afterLiveRound } from '../../shared/lessons/after-live-round.ts';
import { UNITS } from '../../shared/lessons/courses.ts';
import { parseLesson } from '../../shared/teaching/checks/check-lesson.ts';
import { planOf } from '../../shared/teaching/planning/plan.ts';
import { startApp } from '../support/app.ts';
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

test('students get a stale read with requests of their own, also across a restart', async () => {
  const room = await VirtualClass.open(inClass('05-both-said-yes'), 10);
  const phones = new PhoneCheck(planOf(inClass('05-both-said-yes')));
  room.onSlideEnd = () => expect(phones.problems(room.wall.slide, room.phones)).toEqual([]);
  await room.playTo('predict');
  await room.restart('kill');
  const send = async (node: string, cluster: number, request: object) => {
    const sent = room
      .at(node, cluster)
      .send('operate', { ref: newRef(), request: { key: 'colour', ...request } });
    expect(await room.settle(sent)).toMatchObject({ ok: true });
    await room.pass(20_000);
  };
  // The second cluster reads on the writer's own side.
  for (const [cluster, reader] of [
    [1, 'n4'],
    [2, 'n2'],
  ] as const) {
    await send('n1', cluster, { kind: 'write', value: 'green' });
    await send(reader, cluster, { kind: 'read' });
  }
  await room.playTo('result');
  expect(room.wall.slide.content.goal).toMatchObject({ reached: 1, clusters: 2 });
  await room.playTo('summary');
  expect(room.errors).toEqual([]);
});
