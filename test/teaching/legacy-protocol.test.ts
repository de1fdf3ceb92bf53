import { expect, test } from 'vitest';
import { EXAMPLE, write } from './example.ts';
import { VirtualClass, type Screen } from './virtual-class.ts';

test('each old event arrives just before the one that has replaced it', async () => {
  const room = await VirtualClass.open(EXAMPLE, 1);
  const eventsOnReload = (screen: Screen) => Object.keys(room.reload(screen).latest);
  expect(eventsOnReload(room.students[0])).toEqual(['part', 'question', 'card', 'activity', 'class']);
  expect(eventsOnReload(room.teacher)).toEqual([
    'address-change',
    'language',
    'classroom',
    'question',
    'lesson-languages',
    'lesson',
    'slide',
  ]);
  expect(eventsOnReload(room.wall)).toEqual(['language', 'classroom', 'question', 'slide']);
});

test('a console that follows slides is not sent the `lesson` event', async () => {
  const room = await VirtualClass.open(EXAMPLE, 1);
  room.teacher.usesLegacyLessons = false;
  room.reload(room.teacher);
  await room.playTo('predict');
  expect(Object.keys(room.teacher.latest)).toEqual([
    'address-change',
    'language',
    'classroom',
    'question',
    'lesson-languages',
    'slide',
    'unmarked',
  ]);
});

test('a `point` cue skips the pending cards while a point is playing, and does not move on', async () => {
  const room = await VirtualClass.open(EXAMPLE, 1);
  const [student] = room.students;
  const lesson = () => room.teacher.latest['lesson'].lesson;
  student.obeys = false;
  await room.cue({ kind: 'point', point: 0 });
  await room.until(() => lesson().waitsFor.length > 0);
  expect(lesson()).toMatchObject({ point: 0, done: 0, waitsFor: [{ node: 'n2', request: write('red') }] });
  expect(student.latest['card']).toEqual({ request: write('red') });

  await room.cue({ kind: 'point', point: 1 });
  await room.until(() => lesson().done === null, 5000);
  expect(lesson()).toMatchObject({ point: 0, waitsFor: [] });
  expect(student.latest['card']).toEqual({ request: null });
});

test('a `point` cue is refused if there is no such point, or no lesson', async () => {
  const room = await VirtualClass.open(EXAMPLE, 1);
  expect(await room.cue({ kind: 'point', point: 5 })).toMatchObject({
    message: 'point: the lesson has no point 5',
  });
  await room.press('free-play');
  expect(await room.cue({ kind: 'point', point: 0 })).toMatchObject({ message: 'no lesson is in progress' });
  expect(room.teacher.latest['lesson']).toEqual({ lesson: null });
});
