import { expect, onTestFinished, test, vi } from 'vitest';
import { Snapshot } from '#server/classrooms/views/snapshot.ts';
import { StoreError } from '#server/stores/store.ts';
import { sweepEvery } from '../support/sweep.ts';
import { newRef, VirtualClass, type Screen } from './virtual-class.ts';

vi.setConfig({ testTimeout: 60_000 });

const LESSON = '01-who-may-write';

/** Counts the views of one kind that are built from now on. */
function countViews(kind: 'studentView' | 'wallView') {
  const spy = vi.spyOn(Snapshot.prototype, kind);
  onTestFinished(() => spy.mockRestore());
  return spy.mock.calls;
}

/** The events that a screen gets while `work` runs. */
async function eventsDuring(screen: Screen, work: () => Promise<unknown>): Promise<Record<string, number>> {
  const before = { ...screen.counts };
  await work();
  const added = Object.entries(screen.counts).map(([event, count]) => [event, count - (before[event] ?? 0)]);
  return Object.fromEntries(added.filter(([, count]) => count !== 0));
}

test('while nothing changes, no phone’s view is built, and the wall’s once a second', async () => {
  const room = await VirtualClass.open(LESSON, 10);
  await room.playTo('predict', 'question');
  await room.pass(3000);
  const [phones, walls] = [countViews('studentView'), countViews('wallView')];
  expect(await eventsDuring(room.wall, () => room.pass(10_000))).toEqual({});
  expect(phones.length).toBe(0);
  expect(walls.length).toBe(10);
});

test('Next builds and sends each phone’s view once, before the acknowledgement', async () => {
  const room = await VirtualClass.open(LESSON, 10);
  await room.until(() => room.teacher.slide.content.scene !== null);
  const before = room.students.map(({ counts }) => counts['activity']);
  const views = countViews('studentView');
  const cue = { kind: 'slide', move: 'next', act: 1, from: 0 };
  await room.teacher.send('cue', { ref: newRef(), cue });
  expect(room.students.map(({ counts }, i) => counts['activity'] - before[i])).toEqual(Array(10).fill(1));
  expect(views.length).toBe(10);
});

test('students with the same node and answers share one view, which is encoded once', async () => {
  const room = await VirtualClass.open(LESSON, 20);
  await room.playTo('predict', 'question');
  await room.vote(room.students[0], 1);
  await room.playTo('result');
  const sends = room.students.map((student) => vi.spyOn(student.connection, 'send'));
  await room.press('next');
  const payloads = sends.map(({ mock }) => mock.calls.find(([event]) => event === 'activity')[1]);
  // One for each of the five nodes, and one for the student who has voted.
  expect(new Set(payloads).size).toBe(6);
  expect(payloads.every(Object.isFrozen)).toBe(true);
});

test('a vote is one event for the voter, one update for the wall, and nothing for other phones', async () => {
  const room = await VirtualClass.open(LESSON, 10);
  await room.playTo('predict', 'question');
  await room.pass(3000);
  const [voter, other] = room.students;
  const voted = room.vote(voter, 1).then(() => room.pass(300));
  const events = await Promise.all(
    [voter, other, room.wall].map((screen) => eventsDuring(screen, () => voted)),
  );
  expect(events).toEqual([{ question: 1 }, {}, { question: 1, slide: 1 }]);
});

test.each([LESSON, '31-box-office'])(
  'in %s no change goes unpublished: a reload shows nothing new',
  async (lesson) => {
    const room = await VirtualClass.open(lesson, 7);
    for (let slide = 0; slide < 6; slide++) {
      await room.until(() => room.teacher.notes.next.does === 'slide');
      // Debriefs arrive some time after their slide.
      await room.until(() => room.wall.slide.content.report !== null);
      await room.pass(500);
      for (const phone of room.students) {
        const shown = { ...phone.latest };
        expect(room.reload(phone).latest).toEqual(shown);
      }
      await room.press('next');
    }
  },
);

test('a debrief that is ready only long after its slide still reaches the phones', async () => {
  const room = await VirtualClass.open('31-box-office', 5);
  const [phone] = room.students;
  const reading = vi.spyOn(room.medium.recordings, 'has').mockImplementation(() => {
    throw new StoreError('unreadable', 'the disk fails');
  });
  while (room.wall.slide.content.kind !== 'debrief') {
    await room.until(() => room.teacher.notes.next.does === 'slide');
    await room.press('next');
  }
  await room.pass(5000);
  expect(phone.latest['moves'].rounds).toHaveLength(0);
  reading.mockRestore();
  await room.pass(3000);
  expect(phone.latest['moves'].rounds).toHaveLength(1);
});

test('a change to the class reaches phones that did not cause it', async () => {
  const room = await VirtualClass.open(LESSON, 5);
  await room.pass(3000);
  await room.join();
  await room.pass(500);
  expect(room.students[0].latest['part']).toMatchObject({ clusters: 2 });
});

test.each(sweepEvery(2, [1000, 2000]))(
  'a phone in a class of %i gets one frame a second, and its own request’s outcome at once',
  async (students) => {
    const room = await VirtualClass.open({ form: { system: 'etcd', nodes: 3, seed: 1 } }, 2);
    const [phone] = room.students;
    const framesIn = async (ms: number) => (await eventsDuring(phone, () => room.pass(ms)))['frame'];
    await room.pass(3000);
    expect(await framesIn(2000)).toBe(20);
    vi.spyOn(room.classroom.stored.roster, 'size', 'get').mockReturnValue(students);
    expect(await framesIn(2000)).toBe(2);
    for (const value of ['red', 'green', 'blue']) {
      await phone.send('operate', { ref: newRef(), request: { kind: 'write', key: 'colour', value } });
      expect(await framesIn(100)).toBeGreaterThan(0);
    }
    expect(await framesIn(2000)).toBeLessThanOrEqual(2);
  },
);
