import { expect, test } from 'vitest';
import { rehearse } from '#shared/teaching/rehearsal/rehearsal.ts';
import { check } from '../lessons/support.ts';
import { STAGED } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

const TERM = { name: 'Stale read', definition: 'A read that misses a confirmed write.' };
const [result, compare] = [STAGED.slides.length - 2, STAGED.slides.at(-1)];
const stale = STAGED.choices[1];

const IN_BEATS = {
  ...STAGED,
  runs: { ...STAGED.runs, four: { nodes: 4, groups: { A: ['n1'], B: ['n2', 'n3', 'n4'] } } },
  slides: [
    ...STAGED.slides.slice(0, result),
    { kind: 'result', votesOnly: true },
    { kind: 'recap', id: 'again', from: 3000, until: 4000, when: stale },
    { kind: 'term', id: 'term' },
    { kind: 'recap', id: 'single', run: 'single' },
    { ...compare, tableOnly: true },
  ],
  apply: {
    expected: 0,
    about: { run: 'four', at: 3000 },
    recap: { id: 'cache', run: 'four', from: 3000, until: 4000, when: stale },
  },
  summary: { until: 4000 },
  words: {
    ...STAGED.words,
    term: TERM,
    slides: {
      ...STAGED.words.slides,
      question: { given: 'Each node answers alone.' },
      again: { caption: 'n1 answers alone.', outcome: 'It returns red.' },
      term: { caption: 'Green never reached n1.' },
      single: { caption: 'With one copy.' },
      apply: { cards: { n1: { button: 'Ask the cache' } } },
      cache: { caption: 'The cache answers.', outcome: 'It is stale.' },
      summary: { takeaway: 'A copy can be out of date.' },
    },
  },
};

const { recap: answer, ...closing } = IN_BEATS.apply;
const { again: _again, ...slideWords } = IN_BEATS.words.slides;
const ON_PICTURES = {
  ...IN_BEATS,
  slides: [
    ...STAGED.slides.slice(0, result),
    { kind: 'result', picture: { from: 3000, until: 4000 } },
    { kind: 'term', id: 'term', picture: { run: 'four' } },
    ...IN_BEATS.slides.slice(-2),
  ],
  apply: { ...closing, answer },
  words: { ...IN_BEATS.words, slides: slideWords },
};

const nodesIn = (scene) => scene.groups.flatMap(({ nodes }) => nodes);

async function next(room: VirtualClass) {
  await room.press('next');
  await room.pass(300);
  return room.wall.slide.content;
}

test('a lesson without the new fields keeps its slides', () => {
  expect(
    check(STAGED)
      .plan.slides.map(({ spec }) => spec.kind)
      .join(' '),
  ).toBe('lobby scene question scene scene scene result compare apply apply-result summary');
});

test('the result comes in beats: graded at the votes, with the term held back until its slide', async () => {
  const room = await VirtualClass.open(IN_BEATS, 2);
  const [student] = room.students;
  await room.playTo('predict');
  expect(room.wall.slide.content.given).toBe('Each node answers alone.');
  await room.vote(student, 1);
  await room.playTo('result');
  expect(room.wall.slide.content).toMatchObject({ beat: 'votes', votes: [{ right: 1 }], term: null });
  expect(student.activity.result).toMatchObject({ isRight: true, term: null });

  const recap = await next(room);
  expect(recap).toMatchObject({ kind: 'scene', outcome: 'It returns red.', isPlaying: false });
  expect(nodesIn(recap.scene).flatMap(({ requests }) => requests.map(({ isRead }) => isRead))).toEqual([
    true,
    true,
  ]);
  expect(room.teacher.notes.next).toMatchObject({ to: 'result', beat: 'term' });

  await room.restart('kill');
  expect(await next(room)).toMatchObject({
    beat: 'term',
    term: TERM,
    explanation: 'Green never reached n1.',
  });
  expect(room.wall.slide.section).toBe('result');
  expect(student.activity).toMatchObject({ result: { term: TERM }, score: { right: 1, of: 1 } });

  expect(await next(room)).toMatchObject({ kind: 'scene', run: 'single' });
  expect(room.wall.slide.section).toBe('fix');
  expect(await next(room)).toMatchObject({ runs: [{ scene: null }, { scene: null }], term: null });
});

test('the closing question, its answer and the summary have pictures', async () => {
  const room = await VirtualClass.open(IN_BEATS, 1);
  await room.playTo('apply');
  const nodes = nodesIn(room.wall.slide.content.scene);
  expect(nodes).toHaveLength(4);
  expect(nodes[0].requests).toMatchObject([{ label: 'Ask the cache', fate: 'planned' }]);
  await room.vote(room.students[0], 0);
  expect(await next(room)).toMatchObject({ beat: 'votes', headline: 'Stale too', votes: [{ right: 1 }] });
  const answer = await next(room);
  expect(answer).toMatchObject({ outcome: 'It is stale.', run: null });
  expect(nodesIn(answer.scene)[0].requests).toMatchObject([{ label: 'Ask the cache', fate: 'ok' }]);
  const summary = await next(room);
  expect(summary.takeaway).toBe('A copy can be out of date.');
  expect(nodesIn(summary.scene)).toHaveLength(3);
});

test('a result sends its reason, and the summary repeats its picture unless the lesson chooses one', async () => {
  const reason = 'Green never crossed the partition.';
  const slides = { ...ON_PICTURES.words.slides, result: { reason }, summary: {} };
  const lesson = { ...ON_PICTURES, summary: undefined, words: { ...ON_PICTURES.words, slides } };
  const room = await VirtualClass.open(lesson, 1);
  await room.playTo('result');
  const { content } = room.wall.slide;
  expect(content).toMatchObject({ reason, explanation: STAGED.words.explains });
  await room.playTo('summary');
  expect(room.wall.slide.content).toMatchObject({ takeaway: null, scene: content.scene });

  const { stills } = check({ ...lesson, summary: { run: 'four' } }).rehearsal;
  expect(nodesIn(stills.at(-1).scenes.get('four'))).toHaveLength(4);
});

test('votes and term stand on their pictures, and phones wait for the closing run', async () => {
  const room = await VirtualClass.open(ON_PICTURES, 1);
  const [student] = room.students;
  await room.playTo('predict');
  await room.vote(student, 1);
  await room.playTo('result');
  const { content } = room.wall.slide;
  expect(content).toMatchObject({
    beat: 'votes',
    picture: { caption: null },
    votes: [{ right: 1 }],
    term: null,
  });
  expect(nodesIn(content.scene).flatMap(({ requests }) => requests)).toMatchObject([
    { isRead: true },
    { isRead: true },
  ]);
  const term = await next(room);
  expect(term).toMatchObject({ beat: 'term', term: TERM, picture: { run: 'four' } });
  expect(nodesIn(term.scene)).toHaveLength(4);

  await room.playTo('apply');
  await room.vote(student, 0);
  await room.restart('kill');
  expect(await next(room)).toMatchObject({
    picture: { caption: 'The cache answers.', outcome: 'It is stale.' },
    votes: [{ right: 1 }],
  });
  expect(student.activity).toMatchObject({ task: 'wait', result: null });
  expect(await next(room)).toMatchObject({ kind: 'summary' });
  expect(student.activity).toMatchObject({
    result: { headline: 'Stale too', isRight: true },
    score: { right: 2, of: 2 },
  });
});

test.each<[string, (lesson) => unknown]>([
  ['slides[5].picture.until: must be at most 6000', (l) => (l.slides[5].picture.until = 7000)],
  ['slides[6].picture.run: there is no run other', (l) => (l.slides[6].picture.run = 'other')],
  ['apply.answer.when: is not true', (l) => (l.apply.answer.when = STAGED.choices[0])],
  ['apply.recap: leave it out', (l) => (l.apply.recap = l.apply.answer)],
])('a result’s picture is refused with "%s"', (message, spoil) => {
  const lesson = JSON.parse(JSON.stringify(ON_PICTURES));
  spoil(lesson);
  expect(() => check(lesson)).toThrow(message);
});

test('a summary that replays a scene marks the same changes as the scene', () => {
  const { plan } = check({ ...IN_BEATS, summary: { from: 1500, until: 3000 } });
  const { stills } = rehearse(plan);
  const holdingsAt = (index: number) =>
    nodesIn(stills.at(index).scenes.get('main')).map(({ holdings }) => holdings);
  const scene = holdingsAt(plan.slides.findIndex(({ spec }) => spec.id === 'cut'));
  expect(scene.flat().map(({ was }) => was)).toEqual([null, 'red', 'red']);
  expect(holdingsAt(-1)).toEqual(scene);
});

test.each(['next', 'play-again'])('steps through the motion reach the wall, until %s', async (move) => {
  const room = await VirtualClass.open(IN_BEATS, 1);
  await room.playTo('predict');
  await room.press('back');
  const before = room.wall.slide;
  for (const step of ['step-forward', 'step-forward', 'step-back']) await room.press(step);
  expect(room.wall.slide).toEqual({ ...before, motionStep: 1 });
  await room.press(move);
  expect(room.wall.slide.index).toBe(before.index + Number(move === 'next'));
  expect(room.wall.slide).not.toHaveProperty('motionStep');
});

test('playing a slide again reaches the wall, and changes nothing else', async () => {
  const room = await VirtualClass.open(IN_BEATS, 1);
  await room.playTo('predict');
  await room.press('back');
  const [before, commands] = [room.wall.slide, room.commands()];
  await room.press('play-again');
  expect(room.wall.slide).toEqual({ ...before, repeats: before.repeats + 1 });
  expect(room.commands()).toEqual(commands);
});

test.each<[string, (lesson) => unknown]>([
  ['slides[6].run: there is no run other', (l) => (l.slides[6].run = 'other')],
  ['slides[6].until: must be at most 6000', (l) => (l.slides[6].until = 7000)],
  ['slides[6].from: must be at most 4000', (l) => (l.slides[6].from = 5000)],
  ['slides[6].when: is not true', (l) => (l.slides[6].when = STAGED.choices[0])],
  ['slides[1].until: must be at most 1500', (l) => l.slides.splice(1, 0, ...l.slides.splice(6, 1))],
  ['slides[0]: must come after the result', (l) => l.slides.unshift(...l.slides.splice(7, 1))],
  ['words.term: is missing', (l) => delete l.words.term],
  ['apply.about.at: must be at most 6000', (l) => (l.apply.about.at = 7000)],
  ['apply.about: is missing', (l) => (l.apply = { expected: 0, preview: [3000] })],
  ['apply.recap.when: is not true', (l) => (l.apply.recap.when = STAGED.choices[0])],
  ['words.slides.cache.caption: is missing', (l) => delete l.words.slides.cache],
  ['slides[6].id: again is taken', (l) => (l.apply.recap.id = 'again')],
])('a file is refused with "%s"', (message, spoil) => {
  const lesson = JSON.parse(JSON.stringify(IN_BEATS));
  spoil(lesson);
  expect(() => check(lesson)).toThrow(message);
});
