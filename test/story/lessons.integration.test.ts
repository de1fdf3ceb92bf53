import { readdirSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { english } from '../../shared/lessons/english/index.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { clockSetTo } from '../support/set-date.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { fixturesOf, readJson } from '../upgrade/fixtures.ts';
import { ServedClass, textOf } from './served-class.ts';

const ID = '01-who-may-write';

test('a lesson’s chapter has the prediction, the scenes with their outcomes, the marks and the takeaway', async () => {
  const room = await VirtualClass.open(ID, 3);
  const [first, second] = room.students;
  await room.playTo('predict', 'question');
  await room.vote(first, 0);
  await room.vote(second, 1);
  await room.press('next');
  const early = await (await ServedClass.of(room)).read(first.token);
  expect(early.story.chapters).toMatchObject([{ learned: null, questions: [] }]);
  expect(JSON.stringify(early)).not.toContain(english[ID].headline);

  await room.playTo('summary');
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } }));
  await room.pass(2000);
  const { sections, own } = await (await ServedClass.of(room)).read(second.token);
  const [{ title, steps, questions }, ending] = sections;
  const result = steps.find(({ key }) => key === 'result');
  const { headline, term, question, slides } = english[ID];
  expect([title, steps[0].heading, result.heading]).toEqual([english[ID].title, question, headline]);
  expect(questions[0]).toMatchObject({
    mine: expect.arrayContaining([1]),
    isRight: room.pastQuestions(second)[0].isRight,
  });
  expect(questions[0].votes[0].counts.slice(0, 2)).toEqual([1, 1]);
  expect(textOf(steps[1])).toContain(`You played node ${own.parts[0].node}.`);
  const outcomes = steps.flatMap(({ figure }) => figure?.moment?.outcome ?? []);
  expect(outcomes.length).toBeGreaterThan(0);
  expect(textOf(result)).toContain(`${slides.summary.takeaway} ${term.name}: ${term.definition}`);
  expect(textOf(ending.steps[0])).toContain('cannot be both consistent and available');
});

const FIXTURES = ['0.2.0', '0.3.2', '0.4.0', '0.5.0'].flatMap((version) =>
  readdirSync(path.join(fixturesOf(version), 'folder')).map((name) => [version, name]),
);

test.each(FIXTURES)('a class that %s stored has a story: %s', async (version, name) => {
  const fixture = path.join(fixturesOf(version), 'folder', name);
  const saved = readJson(fixture, 'class.json');
  const folder = await temporaryFolder();
  await cp(path.join(fixture, 'data'), folder, { recursive: true });
  const { url } = await startApp({ folder, clock: clockSetTo(Date.parse(saved.id.slice(0, 10))) });
  const [{ token, name: student }] = saved.students;
  const { story, own, sections } = await new ServedClass(url, saved.id, saved.code).read(token);
  expect(own.name).toBe(student);
  expect(story.chapters.filter(({ state }) => state !== 'ready')).toEqual([]);
  const listed = sections.flatMap(({ questions }) => questions.map(({ number }) => number));
  expect(listed).toEqual(expect.arrayContaining(own.questions.map(({ number }) => number)));
  expect(sections.flatMap(({ steps }) => steps.map(textOf)).join()).not.toMatch(/undefined|NaN|pic\d/);
  if (name !== 'canvas-ended') return;
  expect(story.chapters.map(({ kind }) => kind)).toContain('comparison');
  expect(own.parts.flatMap(({ strokes = [] }) => strokes).length).toBeGreaterThan(0);
});
