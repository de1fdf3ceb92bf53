import { expect, onTestFinished, test } from 'vitest';
import { startServer } from '#scripts/support/storyboard/server.ts';
import { SimulatedClass } from '#scripts/support/storyboard/simulated-class.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { temporaryFolder } from '../support/app.ts';
import { connectInstructor, connectScreen, newRef } from '../support/browser-line.ts';

const ID = '01-who-may-write';
const { expected = 0, apply } = LESSONS.find(({ id }) => id === ID) ?? {};
const wrong = (right: number) => (right === 0 ? 1 : 0);

test('the ending counts a lesson once, and has names only while the teacher shows the podium', async () => {
  const server = await startServer(await temporaryFolder());
  const { clock, origin } = server;
  const simulated = await SimulatedClass.open(server, ID);
  onTestFinished(async () => {
    simulated.disconnect();
    await server.stop();
  });
  const { code, secret } = simulated.room;
  const goTo = async (kind: string) => {
    do {
      await clock.pass(500);
      await clock.until('the slide', () => simulated.view.notes.next.does === 'slide');
      await simulated.move('next');
    } while (simulated.view.slide.content.kind !== kind);
  };
  const fetchEnding = async () => (await fetch(`${origin}/api/classrooms/${code}/ending`)).json();

  // The teacher tries the lesson before the students arrive.
  await goTo('question');
  expect(await fetchEnding()).toEqual({ lessons: [], podium: null });
  await goTo('result');
  await simulated.move('restart');
  await simulated.admit(4);
  await goTo('question');
  await simulated.vote((student) => (student < 1 ? expected : wrong(expected)));
  await simulated.move('vote-again');
  await simulated.vote((student) => (student < 3 ? expected : wrong(expected)));
  await goTo('question');
  await simulated.vote((student) => (student < 1 ? (apply?.expected ?? 0) : wrong(apply?.expected ?? 0)));
  await goTo('summary');

  const teacher = await clock.during('the console', connectInstructor(origin, code, secret));
  const wall = await clock.during('the wall', connectScreen(origin, code));
  await simulated.end();
  const { title, question, headline, term, slides } = english[ID] ?? {};
  const prediction = [
    { right: 1, voters: 4 },
    { right: 3, voters: 4 },
  ];
  const takeaway = slides?.['summary']?.takeaway;
  const lessons = [
    {
      title,
      question,
      answer: headline,
      takeaway,
      term: term?.name,
      prediction,
      apply: { right: 1, voters: 4 },
    },
  ];
  expect(await wall.next('ending')).toEqual({ lessons, podium: null });

  const cue = (shown: boolean) => ({ ref: newRef(), cue: { kind: 'podium', shown } }) as const;
  expect(await wall.request('cue', cue(true))).toMatchObject({ ok: false });
  expect(await teacher.request('cue', cue(true))).toEqual({ ok: true });
  const { podium } = await wall.next('ending', (ending) => ending.podium !== null);
  expect(podium?.map(({ right, names }) => [right, names.length])).toEqual([
    [2, 1],
    [1, 2],
  ]);
  expect(podium?.[0]?.names[0]).toMatch(/^Student \d$/);
  expect(await fetchEnding()).toEqual({ lessons, podium: null });
  const hidden = new Promise((resolve) => wall.socket.once('ending', resolve));
  await teacher.request('cue', cue(false));
  expect(await hidden).toEqual({ lessons, podium: null });
});
