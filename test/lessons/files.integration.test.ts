import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RUN_ANOMALY_KINDS } from '#shared/analysis/judge.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { EXAMPLE, STAGED } from '../teaching/example.ts';
import { check, releasedLesson } from './support.ts';

const folder = new URL('files/', import.meta.url);
const read = (name: string) => JSON.parse(readFileSync(new URL(name, folder), 'utf8'));

const REFUSED = {
  'big-many-runs.json': 'lesson.runs.r0.load: 60007 operations are more than the limit of 5000',
  'big-run-of-1000-nodes.json': 'lesson.runs.r0.nodes: 1000 nodes are more than the limit of 60',
  'big-run-of-a-day.json': 'lesson.runs.r0.nodes: 100 nodes are more than the limit of 60',
  'fact-capital-letter.json': 'lesson.choices[1].ops.phase: must be before or during or after, not "During"',
  'key-misspelt.json': 'lesson.choices[1].ops.key: there is no key "color", only colour',
  'mishap-misspelt.json': 'lesson.choices[0].mishap: there is no mishap "stale-read", only stale read, lost',
  'number-without-of.json': 'lesson.number.of: is missing',
  'run-impossible-step.json': 'lesson.runs.other.steps[0].node: n1 is up already',
  'run-unknown-system.json': 'lesson.runs.other.system: there is no system etdc; choose from etcd',
  'share-in-per-cent.json': 'lesson.choices[0].min: a share is from 0 to 1, not 90',
  'two-choices-true.json': 'lesson.choices: 0 and 1 both come true',
};

test.each(readdirSync(folder))('%s', (name) => {
  if (name in REFUSED) expect(() => check(read(name))).toThrow(REFUSED[name]);
  else expect(check(read(name)).rehearsal.answer).toBe(1);
});

const { choices, expected: _, ...bare } = EXAMPLE;
const words = { ...EXAMPLE.words, choices: [] };
const ofNumber = {
  ...bare,
  words,
  expected: 2,
  number: { min: 0, max: 60, within: 1, of: { divergence: true } },
};
const ofGoal = { ...bare, words, goal: { mishap: 'stale read' } };
const withRight = (fact) => ({ ...EXAMPLE, choices: [choices[0], fact, choices[2]] });
const withSlides = (...slides) => ({ ...STAGED, slides });
const [red, question, cut, reads, heal, result, compare] = STAGED.slides;

test('a lesson can ask for a number or set a goal', () => {
  expect(check(ofNumber).rehearsal.answer).toBeGreaterThanOrEqual(2);
  expect(check(ofGoal).rehearsal.answer).toBe(0);
});

test('a misspelt name in a wrong choice does no harm, and such a file still opens', () => {
  expect(
    check({ ...EXAMPLE, choices: [{ mishap: 'stale' }, choices[1], { ops: { key: 'color' } }] }).rehearsal
      .answer,
  ).toBe(1);
});

test('a file without slides gets a caption for each step', () => {
  expect(check(EXAMPLE).plan.slides.flatMap(({ words: { caption } }) => caption ?? [])).toEqual([
    'n2 sends a request: Write red.',
    'A network partition separates group A from group B.',
    'n2 sends a request: Write green.',
    'n1 sends a request: Read colour. n3 sends a request: Read colour.',
    'The links work again.',
  ]);
});

test.each([
  [null, 'lesson: must be an object'],
  [{ ...bare, expected: 0, words }, 'lesson.choices: there must be either choices, a number or a goal'],
  [{ ...ofGoal, choices }, 'lesson.choices: there must be either choices, a number or a goal'],
  [{ ...EXAMPLE, words }, 'lesson.words.choices: there must be one for each of the choices'],
  [{ ...EXAMPLE, expected: 3 }, 'lesson.expected: must be the index of a choice, counting from 0'],
  [{ ...EXAMPLE, expected: 0 }, 'lesson.expected: is 0, but choice 1 comes true'],
  [{ ...ofGoal, expected: 0 }, 'lesson.expected: must be given, but not for a goal'],
  [{ ...ofGoal, goal: { mishap: 'stale' } }, 'lesson.goal.mishap: there is no mishap "stale"'],
  [{ ...ofNumber, number: { min: 9, max: 3 } }, 'lesson.number.max: must be larger than min'],
  [
    { ...ofNumber, number: { min: 0, max: 3, of: { tok: {} } } },
    'lesson.number.of: must be an object with one of the fields ops, share',
  ],
  [{ ...ofNumber, number: { min: 0, max: 3, of: { held: 'colour' } } }, 'lesson.number.of: gives no number'],
  [withRight({ opps: {} }), 'lesson.choices[1]: must be an object with one of the fields'],
  [
    withRight({ ops: { at: 'a' } }),
    'lesson.choices[1].ops.at: there is no group or node with a request "a", only A, B',
  ],
  [
    withRight({ ops: { value: 'Red' } }),
    'lesson.choices[1].ops.value: there is no value "Red", only red, green',
  ],
  [
    withRight({ not: { ops: {}, run: 'other' } }),
    'lesson.choices[1].not.run: there is no run "other", only main',
  ],
  [withRight({ ops: { kind: ['read', 'Write'] } }), 'lesson.choices[1].ops.kind[1]: must be read or write'],
  [withRight({ ops: { class: 'fail' } }), 'lesson.choices: none of them comes true'],
  [
    { ...EXAMPLE, script: { ...EXAMPLE.script, until: 86_400_000 } },
    'lesson.script.until: 86400000 milliseconds are more than the limit',
  ],
  [
    { ...EXAMPLE, runs: Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`r${i}`, {}])) },
    'lesson.runs: 200 runs are more than the limit of 60',
  ],
  [
    withSlides(red, cut, reads, heal, result, compare),
    'lesson.slides: there must be one slide of kind question',
  ],
  [
    withSlides(red, question, reads, cut, heal, result, compare),
    'lesson.slides[3].until: must be after 4000 and at most 6000',
  ],
  [withSlides(red, question, cut, reads, heal, result), 'lesson.words.slides.fix: there is no such slide'],
  [
    withSlides(red, question, cut, { ...reads, when: undefined }, heal, result, compare),
    'lesson.slides[3].when: is missing',
  ],
  [
    withSlides(red, question, cut, { ...reads, when: choices[0] }, heal, result, compare),
    'lesson.slides[3].when: is not true',
  ],
  [
    withSlides(red, { ...question, about: { run: 'other', at: 0 } }, cut, reads, heal, result, compare),
    "lesson.slides[1].about.run: must be one of the lesson's `runs`, not other",
  ],
  [{ ...STAGED, apply: { expected: 2 } }, 'lesson.apply.expected: must be from 0 to 1'],
])('a mistake is refused with its place: $1', (file, message) => {
  expect(() => check(file)).toThrow(message);
});

test('keys that look alike are named as the cause, but only if the lesson fails', () => {
  const withKeys = (file, ...keys: string[]) => {
    const writes = keys.map((key) => ({ at: 0, do: 'write', node: 'n1', key, value: 1 }));
    return { ...file, script: { ...file.script, steps: [...writes, ...file.script.steps] } };
  };
  expect(() => check(withKeys(withRight({ ops: { class: 'fail' } }), 'caf\u00E9', 'cafe\u0301'))).toThrow(
    /^lesson\.script\.steps\[1\]\.key: .* differs in how its accents are encoded/,
  );
  expect(check(withKeys(EXAMPLE, 'caf\u00E9', 'cafe\u0301')).rehearsal.answer).toBe(1);
});

test('a scene leaves out the requests that ended before its `from`', () => {
  const drawn = (from?: number) => {
    const slides = [red, question, cut, { ...reads, from }, heal, result, compare];
    const scene = check({ ...STAGED, slides }).rehearsal.stills[4].scenes.get('main');
    return scene?.groups.flatMap(({ nodes }) => nodes.flatMap(({ requests }) => requests));
  };
  expect(drawn()).not.toEqual([]);
  expect(drawn(reads.until)).toEqual([]);
});

test('simultaneous requests are drawn without an order', () => {
  const { plan, rehearsal } = check(releasedLesson('12-press-like-together'));
  const orders = [plan.questionSlide, plan.questionSlide + 1].map((slide) =>
    rehearsal.stills[slide].scenes
      .get('main')
      ?.groups.flatMap(({ nodes }) => nodes.flatMap(({ requests }) => requests.map(({ order }) => order))),
  );
  expect(orders).toEqual([Array(5).fill(null), Array(5).fill(null)]);
});

test('the manual lists every mishap and every limit', () => {
  const page = readFileSync(new URL('../../docs/reference/lesson-files.md', import.meta.url), 'utf8');
  const { bytes, untilMs, ...counts } = LESSON_LIMITS;
  const figures = [
    `${bytes / 1024} KiB`,
    `${untilMs / 60_000} minutes`,
    ...Object.values(counts).map((count) => count.toLocaleString('en')),
  ];
  expect([...RUN_ANOMALY_KINDS, ...figures].filter((text) => !page.includes(text))).toEqual([]);
});
