import { fireEvent, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, expect, test } from 'vitest';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { drawCase, keyOf } from '#shared/practice/cases.ts';
import type { SkillId } from '#shared/practice/skill-ids.ts';
import { openPhone, QUESTION } from './phone-support.ts';

afterEach(() => sessionStorage.clear());

const text = () => document.body.textContent;
const WRONG_AT_LAST = { is: 'graded', vote: 2, mine: 1, isRight: false, right: [1, 0] } as const;

async function openCase(skill: SkillId) {
  await MODES.load('case');
  const phone = await openPhone();
  const practiceCase = drawCase(skill, 1, 7);
  const open = { number: 1, vote: 1, is: 'open', mine: null, answered: null, key: null, tallies: null };
  async function show(changes: object) {
    phone.connection.say('case', { case: { ...open, practiceCase, ...changes } });
    await tick();
  }
  await show({});
  await screen.findByText('Practice in class');
  const tap = (place: number) => fireEvent.click(document.querySelectorAll('main input')[place]);
  return { show, tap, key: keyOf(practiceCase), sent: () => phone.sent('answer-case') };
}

test('a case with one answer counts each tap, and has no Send', async () => {
  const { tap, sent } = await openCase('quorum-size');
  expect(screen.queryByRole('button', { name: 'Send' })).toBeNull();
  await tap(0);
  await tap(1);
  const answers = sent().map(({ payload }) => payload.answer);
  expect(answers).toEqual([[expect.anything()], [expect.anything()]]);
  expect(answers[1]).not.toEqual(answers[0]);
});

test('a case with a set of answers waits for Send, and then says which answer counted', async () => {
  const { tap, sent, show, key } = await openCase('who-can-write');
  await tap(0);
  expect(sent()).toEqual([]);
  await fireEvent.click(screen.getByRole('button', { name: 'Send' }));
  expect(sent()).toHaveLength(1);
  await show({ vote: 2, pointFor: 'first' });
  expect(text()).toContain('Your first answer counts for your mark.');
  await show({ vote: 2, pointFor: 'first', is: 'graded', key, mine: key, mark: 'wrong' });
  expect(text()).toContain('Your first answer counts, and it was wrong.');
});

test.each([
  [{ vote: 2, pointFor: 'last' }, 'Your last answer counts for your mark.'],
  [{ vote: 2, pointFor: 'any' }, 'Any answer earns the point.'],
  [{ ...WRONG_AT_LAST, pointFor: 'first', mark: 'right' }, 'Your first answer counts, and it was right.'],
  [{ ...WRONG_AT_LAST, pointFor: 'last', mark: 'wrong' }, 'Your last answer counts, and it was wrong.'],
  [{ ...WRONG_AT_LAST, pointFor: 'any', mark: 'wrong' }, 'You get the point for answering.'],
  [{ ...WRONG_AT_LAST, pointFor: 'first', mark: 'other-device' }, 'you gave on your other phone counts.'],
  [{ ...WRONG_AT_LAST, isKeyCorrected: true }, 'Your teacher has changed the right answer.'],
] as const)('a question says which answer counts: %j', async (question, note) => {
  const phone = await openPhone();
  await phone.question(question);
  expect(text()).toContain(note);
});

test('a lesson’s result says that the first answer counted', async () => {
  const phone = await openPhone();
  const result = { question: QUESTION.text, headline: 'Red', mine: 'Blue', isRight: false };
  await phone.activity({
    task: 'result',
    result: { ...result, explanation: '', term: null, changed: false },
  });
  await phone.question({ ...WRONG_AT_LAST, pointFor: 'first', mark: 'right' });
  expect(text()).toMatch(/Not this time\..*Your first answer counts, and it was right\./s);
});
