import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import { UNITS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { unpackFixtures } from '../support/fixture-files.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { NOTED_LESSON } from '../support/noted-lesson.ts';
import { clockSetTo } from '../support/set-date.ts';
import { sweepEvery } from '../support/sweep.ts';
import { STAGED } from '../teaching/example.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';
import { fixturesOf, readJson, releasesSince } from '../upgrade/fixtures.ts';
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
  expect([title, steps.find(({ key }) => key === 'question').heading, result.heading]).toEqual([
    english[ID].title,
    question,
    headline,
  ]);
  expect(questions[0]).toMatchObject({
    mine: expect.arrayContaining([1]),
    isRight: room.pastQuestions(second)[0].isRight,
  });
  expect(questions[0].votes[0].counts.slice(0, 2)).toEqual([1, 1]);
  expect(textOf(steps.find(({ key }) => key === 'moment-1'))).toContain(
    `You played node ${own.parts[0].node}.`,
  );
  const outcomes = steps.flatMap(({ figure }) => figure?.moment?.outcome ?? []);
  expect(outcomes.length).toBeGreaterThan(0);
  expect(steps.at(-1).heading).toBe(slides.summary.takeaway);
  expect([result, steps.at(-1)].map(({ figure }) => figure?.kind)).toEqual(['moment', 'moment']);
  expect(textOf(steps.at(-1))).toContain(`${term.name}: ${term.definition}`);
  expect(sections[0].outcome.map(({ text }) => text)).toEqual([slides.summary.takeaway]);
  expect(textOf(ending.steps[0])).toContain('cannot be both consistent and available');
});

test('a lesson’s chapter has every run and premise that the wall has shown, in its order, also in a later act', async () => {
  const room = await VirtualClass.open('35-merging-by-hand', 3);
  const shown = new Map<number, string>();
  room.onSlideEnd = () => {
    const { index, content } = room.wall.slide;
    if (content.kind === 'scene') shown.set(index, content.caption);
    if (content.kind === 'question') shown.set(index, content.question.text);
  };
  const headings = async () => {
    const { sections } = await (await ServedClass.of(room)).read(room.students[2].token);
    const steps = sections[0].steps.filter(({ key }) => /^(slide|moment)-/.test(key));
    return steps.map(({ heading }) => heading);
  };
  await room.playTo('predict');
  // The open question is not in the story yet, and neither is anything after it.
  expect(await headings()).toEqual([...shown.values()].slice(0, -1));
  await room.playTo('summary');
  await room.give(ID);
  await room.restart('stop');
  expect(await headings()).toEqual([...shown.values()]);
});

test('each step of a lesson has its slide’s explanation, once the class has seen that slide', async () => {
  const room = await VirtualClass.open(NOTED_LESSON, 2);
  const explainedSlides = async () => {
    const { sections } = await (await ServedClass.of(room)).read(room.students[0].token);
    return sections[0].steps.flatMap(
      ({ explanation }) => explanation?.paragraphs[0].match(/of (.+)\./)[1] ?? [],
    );
  };
  await room.playTo('predict');
  expect(await explainedSlides()).toEqual(['setup']);
  await room.playTo('summary');
  expect(await explainedSlides()).toEqual(['setup', 'question', 'read', 'result', 'apply', 'summary']);
});

test.each([undefined, 'n1 is cut off.'])(
  '`stills` lists a result only with a caption (%s), and the story tells that result once',
  async (caption) => {
    const slides = { ...STAGED.words.slides, ...(caption && { result: { caption } }) };
    const room = await VirtualClass.open({ ...STAGED, words: { ...STAGED.words, slides } }, 1);
    await room.playTo('summary');
    const { sections } = await (await ServedClass.of(room)).read(room.students[0].token);
    const [{ chapter, steps }] = sections;
    const { stills, resultStill, summaryStill } = chapter;
    const listed = ({ slide }) => stills.filter((still) => still.slide === slide);
    expect(listed(resultStill)).toMatchObject(caption ? [{ caption, scene: expect.any(Object) }] : []);
    expect(listed(summaryStill)).toEqual([]);
    expect(summaryStill.scene).not.toBeNull();
    expect(steps.map(({ key }) => key)).not.toContain(`slide-${resultStill.slide}`);
  },
);

test('a result’s reason and explanation are only in `resultStill`', async () => {
  const result = {
    caption: 'The run has ended.',
    reason: 'n1 is cut off.',
    explanation: 'The cut dropped it.',
  };
  const slides = { ...STAGED.words.slides, result };
  const room = await VirtualClass.open({ ...STAGED, words: { ...STAGED.words, slides } }, 1);
  await room.playTo('summary');
  const { sections } = await (await ServedClass.of(room)).read(room.students[0].token);
  const { stills, resultStill } = sections[0].chapter;
  expect(resultStill).toMatchObject({
    caption: result.caption,
    reason: result.reason,
    explanation: { paragraphs: [result.explanation] },
  });
  const listed = stills.find(({ slide }) => slide === resultStill.slide);
  expect([listed.caption, listed.reason, listed.explanation]).toEqual([result.caption, undefined, undefined]);
  const { notes } = sections[0].steps.find(({ key }) => key === 'result');
  expect(notes.map(({ text }) => text)).toEqual([result.caption, result.reason]);
});

test('in free play, each student gets their own system and cluster, and the public story has one of each system', async () => {
  const form = (system: string) => ({ system, workload: 'key-value', nodes: 3, seed: 5 });
  const room = await VirtualClass.open({ form: { ...form('etcd'), overflow: 'share' } }, 12);
  const forms = [form('last-write-wins'), form('vector-clock')].flatMap((one) => [one, one]);
  expect(await room.cue({ kind: 'act', forms, overflow: 'share' })).toMatchObject({ ok: true });
  await room.pass(1000);
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: CUT }));
  const writers = [1, 2, 3, 4].map((cluster) => room.at('n1', cluster));
  for (const [i, writer] of writers.entries()) {
    const request = { kind: 'write', key: 'colour', value: `shade${i}` };
    expect(await room.settle(writer.send('operate', { ref: newRef(), request }))).toMatchObject({ ok: true });
  }
  await room.pass(3000);
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: HEAL }));
  await room.pass(5000);
  const recordings = room.classroom.act.clusters.map(({ id }) => id);
  const shadesIn = (value) => [...new Set(JSON.stringify(value).match(/shade\d/g))];

  for (const isOver of [false, true]) {
    if (isOver)
      await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } }));
    await room.pass(2000);
    const served = await ServedClass.of(room);
    expect(shadesIn(await served.story())).toEqual(isOver ? ['shade0', 'shade2'] : ['shade0']);
    for (const [i, { token }] of writers.entries()) {
      const { sections } = await served.read(token);
      const own = sections.filter((section) => section.own !== null);
      expect(own.map(({ chapter }) => chapter.recording)).toEqual([recordings[i]]);
      expect(own[0].title).toMatch(i < 2 ? /last.write/i : /vector/i);
      expect(shadesIn(own[0].chapter.moments)).toEqual([`shade${i}`]);
      expect(textOf(own[0].steps.at(-1))).toContain(`shade${i}`);
      expect(sections.flatMap(({ steps }) => steps.map(textOf)).join()).not.toContain('before you joined');
    }
  }
});

test('a lesson’s chapter comes from the student’s own cluster', async () => {
  const room = await VirtualClass.open(ID, 12);
  await room.playTo('summary');
  const [first, second] = room.classroom.act.clusters.map(({ id }) => id);
  const served = await ServedClass.of(room, (files) => files.delete(`${first}.jsonl`));
  const chapterOf = async (cluster: number) =>
    (await served.read(room.at('n1', cluster).token)).sections[0].chapter;
  expect(await chapterOf(1)).toMatchObject({ state: 'gone', moments: [] });
  const own = await chapterOf(2);
  expect(own).toMatchObject({ kind: 'lesson', state: 'ready', recording: second });
  expect(own.moments.length).toBeGreaterThan(0);
});

const FIXTURES = releasesSince('0.2.0').flatMap((version) =>
  readdirSync(path.join(fixturesOf(version), 'folder')).map((name) => [version, name]),
);

test.each(FIXTURES)('a class that %s stored has a story: %s', async (version, name) => {
  const fixture = path.join(fixturesOf(version), 'folder', name);
  const saved = readJson(fixture, 'class.json');
  const folder = await temporaryFolder();
  unpackFixtures(path.join(fixture, 'data'), folder);
  const { url } = await startApp({ folder, clock: clockSetTo(Date.parse(saved.id.slice(0, 10))) });
  const [{ token, name: student }] = saved.students;
  const { story, own, sections } = await new ServedClass(url, saved.id, saved.code).read(token);
  expect(own.name).toBe(student);
  expect(story.chapters.filter(isActChapter).filter(({ state }) => state !== 'ready')).toEqual([]);
  const listed = sections.flatMap(({ questions }) => questions.map(({ number }) => number));
  expect(listed).toEqual(expect.arrayContaining(own.questions.map(({ number }) => number)));
  expect(sections.flatMap(({ steps }) => steps.map(textOf)).join()).not.toMatch(/undefined|NaN|pic\d/);
  for (const { chapter, outcome } of sections.filter((section) => section.chapter?.learned))
    expect(outcome.at(-1).text).toContain(chapter.learned.takeaway ?? chapter.learned.question);
  if (name !== 'canvas-ended') return;
  expect(story.chapters.map(({ kind }) => kind)).toContain('comparison');
  expect(own.parts.flatMap(({ strokes = [] }) => strokes).length).toBeGreaterThan(0);
});

const LISTED = Object.values(UNITS).flat();

test.each([...new Set(['37-nobody-has-both', '12-press-like-together', ...sweepEvery(10, LISTED)])])(
  'the story of %s has every explanation that the class was given',
  async (id) => {
    const room = await VirtualClass.open(id, 2);
    const explained = new Set<string>();
    room.onSlideEnd = () => {
      const { section } = room.wall.slide;
      const [first] = room.teacher.notes.explanation?.paragraphs ?? [];
      if (first !== undefined && section !== 'lobby') explained.add(first);
    };
    await room.playTo('summary');
    const { sections } = await (await ServedClass.of(room)).read(room.students[0].token);
    const told = JSON.stringify(sections[0].steps);
    expect([...explained].filter((text) => !told.includes(JSON.stringify(text)))).toEqual([]);
  },
);
