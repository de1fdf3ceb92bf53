import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { parseWholeNumber } from '#client/src/text/typed-number.ts';
import { openPhone } from './phone-support.ts';
import { freePlay, ownStoryOf, serveStory, storyOf } from './story-fixture.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  // The next test's phone would send a vote that is still waiting, as a reloaded page does.
  sessionStorage.clear();
});

const tap = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const chosen = () => screen.queryByRole('button', { pressed: true })?.textContent.trim() ?? null;
const text = () => document.body.textContent;

describe('a vote', () => {
  test('never jumps back, in whatever order replies and views arrive', async () => {
    const phone = await openPhone();
    await phone.question({});
    await tap('1 Red');
    await tap('2 Blue');
    await phone.question({ mine: 0 });
    await phone.sent('answer')[0].answer({ ok: true });
    expect(chosen()).toBe('2 Blue');
    await phone.sent('answer')[1].answer({ ok: true });
    await phone.question({ mine: 0 });
    expect(chosen()).toBe('2 Blue');
    await phone.question({ mine: 1 });
    expect(chosen()).toBe('2 Blue');
    expect(text()).toContain('Your answer is in.');
  });

  test('tapped offline is sent once the server says that its round is still open', async () => {
    const phone = await openPhone();
    await phone.question({});
    phone.disconnect();
    await tap('2 Blue');
    expect(text()).toContain('will be sent when you reconnect');
    phone.reconnect();
    expect(phone.sent('answer')).toEqual([]);
    await phone.question({});
    expect(phone.sent('answer').map(({ payload }) => payload)).toEqual([{ question: 1, choice: 1 }]);
    expect(chosen()).toBe('2 Blue');
  });

  test.each([
    ['voting has closed', { is: 'closed' }],
    ['the second round has begun', { vote: 2 }],
    ['another question is open', { number: 2 }],
    ['the question is gone', null],
  ] as const)('tapped offline is reported as not sent if %s', async (_, next) => {
    const phone = await openPhone();
    await phone.question({});
    phone.disconnect();
    await tap('2 Blue');
    phone.reconnect();
    await phone.question(next);
    expect(phone.sent('answer')).toEqual([]);
    expect(chosen()).toBeNull();
    expect(screen.getByRole('alert').textContent).toMatch(/^Your answer was not sent/);
    await tap('Dismiss');
    expect(screen.queryByRole('alert')).toBeNull();
  });

  test.each([
    [{ is: 'closed', mine: 1 }, undefined],
    [{ is: 'closed' }, expect.stringContaining('was not sent')],
    [null, expect.stringContaining('may not have been counted')],
  ] as const)('whose reply was lost is reported as the next view has it: %j', async (next, notice) => {
    const phone = await openPhone();
    await phone.question({});
    await tap('2 Blue');
    phone.disconnect();
    await phone.sent('answer')[0].answer({ ok: false, code: 'no-answer' });
    phone.reconnect();
    await phone.question(next);
    expect(screen.queryByRole('alert')?.textContent).toEqual(notice);
  });

  test('that hits the rate limit is sent again', async () => {
    const phone = await openPhone();
    vi.useFakeTimers();
    await phone.question({});
    await tap('1 Red');
    await phone.sent('answer')[0].answer({ ok: false, code: 'too-fast' });
    await vi.advanceTimersByTimeAsync(1000);
    expect(phone.sent('answer')).toHaveLength(2);
    expect(chosen()).toBe('1 Red');
  });
});

test('choices stay visible while neighbours talk, and in the second vote', async () => {
  const phone = await openPhone();
  await phone.activity({ task: 'vote' });
  await phone.question({ is: 'closed', mine: 0 });
  expect(screen.getByRole<HTMLButtonElement>('button', { name: '2 Blue' }).disabled).toBe(true);
  expect(chosen()).toBe('1 Red');
  await phone.question({ vote: 2 });
  expect(text()).toContain('Talk to your neighbours');
  await tap('2 Blue');
  expect(phone.sent('answer')).toHaveLength(1);
});

test('a question and its choices take the direction of their own text', async () => {
  const phone = await openPhone();
  await phone.question({ text: 'האם n1 יכול לכתוב?', choices: ['כן, רק n1 כותב.', 'לא!'] });
  for (const words of [/^האם/, /^כן/]) expect(screen.getByText(words).getAttribute('dir')).toBe('rtl');
});

describe('a number', () => {
  const span = { min: 0, max: 20, unit: 'writes', found: null };
  const asked = { kind: 'number', choices: ['0–9', '10–20'], span } as const;
  const field = () => screen.getByLabelText<HTMLInputElement>('A whole number from 0 to 20, in writes');
  async function enter(value: string) {
    await fireEvent.input(field(), { target: { value } });
    await fireEvent.submit(screen.getByRole('button', { name: 'Answer' }));
  }

  test.each([
    '5',
    ' 5 ',
    '05',
    '5,0',
    '5.0',
    '5.',
    '５',
    '５．０',
    '٥',
    '۵',
    '٥٫٠',
    '५',
    '๕',
    '𝟝',
    '\u200f5',
  ])('%j is 5', (typed) => expect(parseWholeNumber(typed)).toBe(5));
  test.each([
    ['5 Seconds', 'seconds'],
    ['5%', '%'],
    ['5秒', '秒'],
  ])('%j is 5 if the unit is %j', (typed, unit) => expect(parseWholeNumber(typed, unit)).toBe(5));
  test.each(['30 mil', '3万', '2 Mio', '5 min'])('%j is refused if the unit is seconds', (typed) =>
    expect(parseWholeNumber(typed, 'seconds')).toBeNull(),
  );
  test.each(['1 000', '1\u202f000', '1,000', '1.000', '1’000', '١٬٠٠٠', '1,000.00'])('%j is 1000', (typed) =>
    expect(parseWholeNumber(typed)).toBe(1000),
  );
  test.each(['', '4,5', '1.50', '0.500', '-1', 'ten', '1e3', '5 or 6', '1 2', '5²', '½', '5k', '2 million'])(
    '%j is refused',
    (typed) => expect(parseWholeNumber(typed)).toBeNull(),
  );

  test('is checked, sent and graded, and does not stay in the field of the next question', async () => {
    const phone = await openPhone();
    await phone.question(asked);
    await enter('4,5');
    expect(screen.getByRole('alert').textContent).toBe('Enter a whole number, in digits.');
    await enter('21');
    expect(screen.getByRole('alert').textContent).toBe('Enter a number from 0 to 20.');
    await enter('٧');
    expect(phone.sent('answer').map(({ payload }) => payload)).toEqual([{ question: 1, choice: 7 }]);
    await phone.question({ ...asked, number: 2 });
    expect(field().value).toBe('');

    const by = { node: 'n2', request: { kind: 'read', key: 'colour' }, got: 'red', class: 'ok', error: null };
    const graded = { is: 'graded', span: { ...span, found: 6 }, right: [1, 0], isRight: true, by } as const;
    await phone.question({ ...asked, ...graded, number: 2, mine: 7, why: 'Each node is alone.' });
    expect(text()).toMatch(
      /You called it\..*6 writes.*7 writes.*n2: read colour.*red.*Each node is alone\./s,
    );
  });
});

test('a goal in free play stands above the request form until it is reached', async () => {
  const phone = await openPhone();
  const goal = { kind: 'goal', text: 'Read red.', choices: [], is: 'closed' } as const;
  await phone.question(goal);
  expect(screen.getByRole('heading', { name: 'Read red.' })).toBeDefined();
  expect(screen.getByRole('button', { name: 'Write red' })).toBeDefined();
  await phone.question({ ...goal, is: 'graded', right: [1] });
  expect(text()).toContain('Goal reached!');
  expect(text()).not.toContain('No vote since you joined');
});

test('predictions can be seen in mid-lesson, and loaded again after a failure', async () => {
  const past = { act: 1, lesson: null, kind: 'choice', choices: ['Red', 'Blue'], unit: '', gradable: true };
  const rest = { found: null, by: null, why: null, votes: null };
  const questions = [
    { ...past, ...rest, number: 1, text: 'First?', right: [0, 1], mine: [0, 1], isRight: true },
    { ...past, ...rest, number: 2, text: 'Second?', right: [], mine: [0], isRight: null },
  ];
  const story = { ...storyOf([freePlay(1)]), isOver: false };
  serveStory(() => story, ownStoryOf(questions)).mockRejectedValueOnce(new TypeError('offline'));
  const phone = await openPhone();
  await phone.activity({ score: { right: 1, of: 1 } });
  await tap('Predictions: 1/1');
  await fireEvent.click(await screen.findByRole('button', { name: 'Try again' }));
  await screen.findByText(/Your answers: 1 of 1 right/);
  expect(text()).toMatch(/Right.*First\?.*Red → Blue.*Answer: Blue.*Second\?.*Red.*No result yet/s);
});
