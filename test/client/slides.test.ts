import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import type { QuestionView } from '#client/src/text/questions.ts';
import SlideView from '#client/src/features/slides/SlideView.svelte';
import type { SlideContent } from '#shared/teaching/slide.ts';
import {
  compareContent,
  JOIN,
  pollOf,
  questionOf,
  resultContent,
  runOf,
  sceneContent,
  slideOf,
  TERM,
} from './slide-support.ts';

afterEach(cleanup);

const textOf = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();
const items = () => screen.queryAllByRole('listitem').map(textOf);
const headline = () => textOf(screen.getByRole('heading', { level: 2 }));

function show(content: SlideContent, poll: QuestionView | null = null): string {
  cleanup();
  return textOf(
    render(SlideView, { ...JOIN, slide: slideOf(content, { hasPoll: poll !== null }), poll }).container,
  );
}

test('every slide has a QR code, and tells latecomers how to join', () => {
  expect(show({ kind: 'lobby', students: 12, scene: null })).toContain('12 students have joined');
  expect(screen.getByRole('img').getAttribute('aria-label')).toContain(JOIN.joinUrl);
  for (const content of [sceneContent(), resultContent(), compareContent([], [])]) {
    expect(show(content)).toContain('192.168.178.23:3000 K7M-2QD');
    expect(screen.getByRole('img', { name: /^QR code/ }).getAttribute('aria-label')).toContain(JOIN.joinUrl);
  }
});

test('a scene says who is being waited for, and then its outcome', () => {
  const waiting = (...cards: [string, string][]) =>
    show(sceneContent({ waiting: cards.map(([who, button]) => ({ who, button, clusters: 1 })) }));
  expect(waiting(['n1', 'Read'], ['n2', 'Read'])).toContain('waiting for n1 and n2 to tap “Read”');
  expect(waiting(['n1', 'Read'], ['n2', 'Write'])).not.toContain('to tap');
  expect(waiting(['n1', 'a'], ['n2', 'a'], ['n3', 'a'], ['n4', 'a'])).toContain('waiting for 4 nodes');
  const over = show(
    sceneContent({ outcome: 'Blue is lost.', run: 'Last write wins', disturbance: 'replaced' }),
  );
  expect(over).toMatch(/Last write wins.*Blue is lost\..*without the extra requests/);
  expect(over).not.toContain('waiting');
});

test('other clusters are compared only once all have finished', () => {
  const tally = { shown: 1, clusters: 6, finished: 4, same: 4 };
  expect(show(sceneContent({ tally }))).toContain('4 of 6 clusters finished');
  expect(show(sceneContent({ tally: { ...tally, finished: 6, same: 5 } }))).toContain(
    'This is cluster 1. 1 other ended differently.',
  );
  expect(show(sceneContent({ tally: { ...tally, finished: 6, same: 6 } }))).not.toMatch(/cluster 1|of 6/i);
});

test.each([
  [{ round: 1, isOpen: true }, 'Vote on your phone.'],
  [{ round: 2, isOpen: true }, 'Discuss, then vote again.'],
  [{ round: 2, isOpen: true, pointFor: 'first' }, 'Discuss, then vote again. Your first vote counts.'],
  [{ round: 2, isOpen: false }, 'Voting is closed.'],
] as const)('choices are numbered and stay visible: %o', (state, instruction) => {
  const question = questionOf({ choices: ['Red', 'Blue'], ...state });
  expect(show({ kind: 'question', question, given: null, scene: null, goal: null })).toContain(
    '24 of 30 answered',
  );
  expect(items()).toEqual(['1 Red', '2 Blue']);
  expect(textOf(screen.getByRole('status'))).toBe(instruction);
});

test('a number question hides the ranges in which answers are counted', () => {
  const range = { min: 0, max: 20, unit: 'writes' };
  const question = questionOf({ kind: 'number', choices: ['0–9', '10–20'], range });
  expect(show({ kind: 'question', question, given: null, scene: null, goal: null })).toContain(
    'from 0 to 20 (writes)',
  );
  expect(items()).toEqual([]);
});

test('a result has the answer as its headline, evidence with its run, both votes and the term', () => {
  const text = show(resultContent());
  expect(headline()).toBe('Only the majority can write.');
  expect(items().slice(0, 3)).toEqual([
    'etcd',
    'n1: Write blue → unanswered request timed out',
    'n4: Read → returned green',
  ]);
  expect(items().filter((item) => item.includes('Right answer'))).toEqual([
    '✓ Right answer: Only green, in the larger group Votes: 12 → 22',
  ]);
  expect(text).toContain('12 of 30 right at first, 22 of 30 after discussion');
  expect(text).toContain(`${TERM.name} ${TERM.definition}`);
  expect(text).not.toContain('Extra requests');
  expect(show(resultContent({ changed: 2 }))).toContain('changed the outcome in 2 of 6 clusters');
});

test('a pictured result says why under its headline, and has its term between the picture and the votes', () => {
  const picture = { run: null, caption: null, outcome: null };
  const pictured = { beat: 'votes', picture, explanation: 'B has three nodes.' } as const;
  const text = show(resultContent({ ...pictured, reason: 'A is too small.' }));
  expect(text).toMatch(
    new RegExp(`majority can write\\. A is too small\\..*${TERM.definition}.*Right answer`),
  );
  expect(text).not.toContain(pictured.explanation);
  expect(show(resultContent(pictured))).toContain(`majority can write. ${pictured.explanation}`);
});

test('after a missed goal, the headline says what would have worked', () => {
  const picture = { run: null, caption: null, outcome: null };
  const goal = { text: 'Get a stale read.', reached: 0, clusters: 3 };
  const text = show(resultContent({ beat: 'votes', picture, goal, solution: 'Read on the other side.' }));
  expect(headline()).toBe('This would have worked: Read on the other side.');
  expect(text).toContain('Not reached in any of the 3 clusters');
});

test('each beat of a result shows only its own part', () => {
  const votes = show(resultContent({ beat: 'votes' }));
  expect(votes).toMatch(/Only the majority can write\..*Which write succeeds\?.*12 → 22/);
  expect(votes).not.toMatch(/Write blue|Quorum The majority/);
  const term = show(resultContent({ beat: 'term', explanation: 'Only one side has three.' }));
  expect(headline()).toBe(TERM.name);
  expect(term).toContain(`${TERM.definition} Why Only one side has three.`);
  expect(items()).toEqual([]);
});

test('the deciding fact stays under the question, and a takeaway replaces the summary’s explanation', () => {
  const given = 'The timeout is 5 s.';
  expect(show({ kind: 'question', question: questionOf(), given, scene: null, goal: null })).toContain(given);
  const point = { headline: 'So.', explanation: 'Because.', takeaway: 'Count first.', term: TERM };
  const summary = show({ kind: 'summary', ...point, scene: null, prediction: [], apply: [] });
  expect(headline()).toBe('Count first.');
  expect(summary).not.toContain('Because.');
});

test('evidence names the wait of a slow request', () => {
  const slow = {
    run: null,
    who: 'n3',
    action: 'Pay',
    outcome: 'ok',
    outcomeKind: 'ok',
    got: null,
    error: null,
    waited: 38_200,
  };
  show(resultContent({ evidence: [slow] }));
  expect(items()[0]).toBe('n3: Pay → succeeded after 38 s');
});

test('a summary leaves out a vote in which nobody took part', () => {
  const prediction = [
    { counts: [], right: 3, voters: 5 },
    { counts: [], right: 0, voters: 0 },
  ];
  const apply = [{ counts: [], right: 4, voters: 5 }];
  const text = show({
    kind: 'summary',
    takeaway: null,
    scene: null,
    headline: 'So.',
    explanation: 'Because.',
    term: null,
    prediction,
    apply,
  });
  expect(text).toMatch(/Answered right 3 of 5\s?Right on a new case 4 of 5$/);
});

test('in a long comparison, runs with the same results share a row', () => {
  const rows = () =>
    screen.getAllByRole('rowheader').map((row) => within(row).getAllByRole('listitem').map(textOf));
  const runs = [...'abcdefg'].map((name, i) => runOf(name, [i === 6 ? null : i % 2 === 0]));
  show(compareContent(runs, ['The write']));
  expect(rows()).toEqual([['a', 'c', 'e'], ['b', 'd', 'f'], ['g']]);
  expect(screen.getAllByRole('cell').map(textOf)).toEqual(['Kept', 'Lost', 'Not tested']);
  show(compareContent(runs.slice(0, 4), ['The write']));
  expect(rows()).toHaveLength(4);
});

test('a comparison without checks counts how requests ended', () => {
  show(compareContent([runOf('a', [])], []));
  expect(screen.getAllByRole('columnheader').map(textOf)).toEqual([
    'Run',
    'Succeeded',
    'Refused',
    'Unanswered',
  ]);
  expect(screen.getAllByRole('cell').map(textOf)).toEqual(['4 requests', '1 request', '0 requests']);
});

test('a graded poll shows its explanation, which says if the past was graded', () => {
  const why = 'Graded on what happened before the question was asked.';
  expect(show(sceneContent(), pollOf({ is: 'graded', counts: [[2, 1]], right: [1, 0], why }))).toContain(why);
});

test('a teacher’s poll covers the slide, in the direction of its own text', () => {
  const poll = pollOf({ text: 'האם n1 יכול לכתוב?', choices: ['כן', 'לא!'] });
  expect(show(sceneContent(), poll)).not.toContain('A partition');
  for (const text of [poll.text, ...poll.choices])
    expect(screen.getByText(text).getAttribute('dir')).toBe('rtl');
  show(sceneContent(), { ...poll, is: 'revealed', counts: [[2, 1]] });
  expect(items()).toEqual(['1 כן Votes: 2', '2 לא! Votes: 1']);
});

test.each<[Partial<QuestionView>, string]>([
  [{ right: [0, 3] }, 'No'],
  [{ right: [1, 2] }, 'The outcome differed between clusters.'],
  [{ right: [0, 0] }, 'The run did not decide this question.'],
  [{ kind: 'number', right: [1, 0], span: { min: 0, max: 9, unit: 's', found: 4 } }, 'The result was 4 s'],
  [{ kind: 'goal', choices: [], right: [1] }, 'Goal reached!'],
])('a graded poll has what came true as its headline: %o', (changes, expected) => {
  show(sceneContent(), pollOf({ is: 'graded', counts: [[2, 1]], ...changes }));
  expect(headline()).toBe(expected);
});
