import { fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Marks from '#client/src/pages/class/marks/Marks.svelte';
import type { MarksTable } from '#shared/wire/marks.ts';
import { columnOf, rowOf, tableOf } from '../support/marks-table.ts';

const choicesWith = (key: number | null, right = [key]) =>
  ['Both', 'Three', 'Two'].map((text, vote) => ({
    text,
    votes: [vote],
    first: 1,
    last: 1,
    isKey: vote === key,
    isRight: right.includes(vote),
  }));
const KEYED = columnOf(1, { choices: choicesWith(2), hasSecondVote: true });
const LEFT_EARLY = columnOf(2, {
  isCounted: false,
  exclusion: 'not-shown',
  needsKey: true,
  choices: choicesWith(null),
});
const ROWS = [rowOf('Student 10', '-o'), rowOf('Student 9', '+.'), rowOf('Zoë', '..', { attendance: '0' })];
const TABLE = tableOf(ROWS, { columns: [KEYED, LEFT_EARLY] });

type Reply = MarksTable | Response | Promise<MarksTable>;

/** Shows the page. Each correction gets the next of `replies`, or else the first table. Returns the corrections. */
async function open(table: MarksTable, replies: Reply[] = [], details?: object): Promise<object[]> {
  const patches: object[] = [];
  vi.stubGlobal('fetch', async (path: string, { method, body }: RequestInit) => {
    if (path.includes('person=')) return Response.json(details);
    if (method !== 'PATCH') return Response.json(table);
    patches.push(JSON.parse(body as string));
    const reply = await (replies.shift() ?? table);
    return reply instanceof Response ? reply : Response.json(reply);
  });
  render(Marks, { room: { code: 'K7M2QX', secret: 'secret' } });
  await screen.findByRole('region', { name: 'Marks' });
  return patches;
}

const textOf = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();
const bodyRows = () => [...document.querySelectorAll('[role=region] tbody tr')];
const box = (name: string) => screen.getByLabelText<HTMLInputElement>(name);

async function press(name: string | RegExp): Promise<HTMLElement> {
  const button = await screen.findByRole('button', { name });
  button.focus();
  await fireEvent.click(button);
  return button;
}

afterEach(() => vi.unstubAllGlobals());

test('each row has the server’s total, attendance and every answer in words, sorted as people count', async () => {
  await open(TABLE);
  expect(bodyRows().map((row) => [...row.children].map(textOf).join('|'))).toEqual([
    'Student 9|1|yes|right|no answer|',
    'Student 10|0|yes|wrong|answered|',
    'Zoë|0|no|||',
  ]);
  screen.getByRole('columnheader', { name: 'Total of 1' });
  screen.getByRole('button', { name: 'Question 2 What about 2? does not count' });
});

test('a large class shows 100 rows, and the search finds the others without their accents', async () => {
  const rows = Array.from({ length: 120 }, (_, i) => rowOf(`Student ${i + 1}`, '+'));
  await open(tableOf([...rows, rowOf('Zoë', '-', { studentId: 'z17' })]));
  expect(bodyRows()).toHaveLength(100);
  await fireEvent.click(screen.getByText('Show more'));
  expect(bodyRows()).toHaveLength(121);
  await waitFor(() => expect(textOf(document.activeElement)).toBe('Student 101'));
  for (const value of ['zoe', 'Z17']) {
    await fireEvent.input(box('Find a student'), { target: { value } });
    expect(bodyRows().map((row) => textOf(row.children[0]))).toEqual(['Zoë']);
  }
});

test('the wrong answer can be unticked before the right one is ticked, and Undo takes the change back', async () => {
  const corrected = { ...KEYED, choices: choicesWith(2, [1]), correction: { right: [1] } };
  const reply = tableOf(ROWS, { columns: [{ ...corrected, keyChange: { gained: 7, lost: 1 } }] });
  const patches = await open(TABLE, [reply]);
  await press(/^Question 1/);
  await fireEvent.click(box('Two'));
  expect(textOf(screen.getByRole('alert'))).toContain('Tick at least one right answer');
  await fireEvent.click(box('Three'));
  await screen.findByText(/It was “Two”\.\s*7 students gained a point, and 1 lost one\./);
  await press('Undo');
  await waitFor(() => expect([box('Three').checked, box('Two').checked]).toEqual([false, true]));
  expect(patches).toEqual([{ questions: { 1: { right: [1] } } }, { questions: { 1: { right: null } } }]);
});

test('quick ticks on a slow connection are all sent, in their order', async () => {
  let reply: (table: MarksTable) => void;
  const patches = await open(TABLE, [new Promise((resolve) => (reply = resolve))]);
  await press(/^Question 1/);
  for (const choice of ['Three', 'Two', 'Both']) await fireEvent.click(box(choice));
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Download (CSV)' }).disabled).toBe(true);
  expect(patches).toHaveLength(1);
  reply(TABLE);
  await waitFor(() =>
    expect(patches).toEqual([[1, 2], [1], [0, 1]].map((right) => ({ questions: { 1: { right } } }))),
  );
});

test.each([
  ['Count this question', true],
  ['Three', false],
  ['First answer', false],
  ['Any answer', false],
])('a refused change of “%s” says why, and the control shows what is stored', async (label, isChecked) => {
  const error = { code: 'vote-open', message: 'Close the vote first.' };
  await open(TABLE, [Response.json({ error }, { status: 409 })]);
  await press(/^Question 1/);
  await fireEvent.click(box(label));
  expect(textOf(await screen.findByRole('alert'))).toBe('Couldn’t save this change. Close the vote first.');
  await waitFor(() => expect(box(label).checked).toBe(isChecked));
});

test('the notice opens a question that was left early, which needs a key before it can count', async () => {
  const ticked = { ...LEFT_EARLY, choices: choicesWith(null, [0]), correction: { right: [0] } };
  const patches = await open(TABLE, [tableOf(ROWS, { columns: [KEYED, ticked] })]);
  screen.getByText(/Question 2 does not count yet, because its answer was never shown\./);
  const opener = await press('Open question 2');
  expect(textOf(document.activeElement)).toBe('Question 2');
  expect(box('Count this question').disabled).toBe(true);
  await fireEvent.click(box('Both'));
  await screen.findByText('This right answer was added after the vote.');
  await fireEvent.click(box('Count this question'));
  await waitFor(() => expect(patches.at(-1)).toEqual({ questions: { 2: { isCounted: true } } }));

  await fireEvent.keyDown(screen.getByRole('dialog'), { key: 'Escape' });
  expect([screen.queryByRole('dialog'), document.activeElement]).toEqual([null, opener]);
});

test('a question whose vote is open cannot be corrected', async () => {
  await open(tableOf(ROWS, { columns: [{ ...KEYED, isCounted: false, exclusion: 'open' }] }));
  await press(/^Question 1/);
  screen.getByText(/^The vote is still open/);
  const controls = [...screen.getByRole('dialog').querySelectorAll('input')];
  expect(controls.map(({ disabled }) => disabled)).toEqual([true, true, true, true]);
});

test('a Check row says what the later device did, shows both votes, and is confirmed or separated', async () => {
  const row = rowOf('Ada', '-.', { person: 'p1', records: ['p1', 'p2'], checks: ['name', 'answer'] });
  const records = [
    { person: 'p1', name: 'Ada', joinedAs: 'p1', seesRow: true, checks: [], lowers: [] },
    {
      person: 'p2',
      name: 'Eve',
      studentId: '7',
      joinedAs: 'p1',
      seesRow: false,
      checks: row.checks,
      lowers: [1],
    },
  ];
  const answers = [
    { number: 1, cell: '-', first: 'Two', last: 'Both', right: ['Two'] },
    { number: 2, cell: '.', first: null, last: null, right: [] },
  ];
  const patches = await open({ ...TABLE, rows: [row] }, [], { row, records, answers, given: [] });
  screen.getByRole('rowheader', { name: 'Ada Check' });
  await press('Open Ada');
  const panel = screen.getByRole('dialog', { name: 'Ada' });
  expect((await within(panel).findAllByRole('listitem')).map(textOf)).toEqual([
    '1 What about 1? First: Two Last: Both Right answer: Two An answer from another device lowers this mark. The last answer counts. wrong Give the point',
    '2 What about 2? No answer. It does not count.',
  ]);
  expect(textOf(panel)).toContain(
    'Joined on another device as Eve (7). That device has another name. An answer from that device lowers the mark for question 1.',
  );
  await press('Confirm: same student');
  await press('Separate');
  await waitFor(() => expect(patches).toEqual([{ rows: { p2: 'p1' } }, { rows: { p2: 'p2' } }]));
});

test('waiting devices are named, and are confirmed and unconfirmed with one press each', async () => {
  const waiting = [
    rowOf('Ada', '+.', { waiting: { p3: 'p1' } }),
    rowOf('Ben', '-.', { waiting: { p4: 'p2' } }),
  ];
  const patches = await open({ ...TABLE, rows: waiting }, [TABLE]);
  screen.getByRole('rowheader', { name: 'Ada New device' });
  await press('Confirm all');
  await screen.findByText('You confirmed 2 devices.');
  await press('Undo');
  await waitFor(() =>
    expect(patches).toEqual([{ rows: { p3: 'p1', p4: 'p2' } }, { rows: { p3: null, p4: null } }]),
  );
});

test('a number’s key is typed, and one that cannot be read or reached is not sent', async () => {
  const span = { min: 0, max: 5000, unit: 'ms', keys: [15], within: 10 };
  const patches = await open(tableOf(ROWS, { columns: [columnOf(1, { span })] }));
  await press(/^Question 1/);
  async function save(key: string): Promise<void> {
    await fireEvent.input(box('Right answer'), { target: { value: key } });
    await fireEvent.submit(box('Right answer').form);
  }
  await save('2 Mio');
  expect(textOf(screen.getByRole('alert'))).toMatch(/^Enter a number from 0/);
  await save('6000');
  expect(textOf(screen.getByRole('alert'))).toMatch(/^No whole number from 0 to 5000 would be right/);
  await save('1,500 ms');
  await waitFor(() => expect(patches).toEqual([{ questions: { 1: { right: [1500], within: 10 } } }]));
});

test.each([
  [true, ['Ada', 'Ben No student ID']],
  [false, ['Ada', 'Ben']],
])('a row says that it has no ID only if the class asks for IDs: %s', async (asksStudentIds, names) => {
  vi.stubGlobal('fetch', async () =>
    Response.json(tableOf([rowOf('Ada', '+', { studentId: 'a1' }), rowOf('Ben', '-')])),
  );
  render(Marks, { room: { code: 'K7M2QX', secret: 'secret' }, asksStudentIds });
  expect((await screen.findAllByRole('rowheader')).map(textOf)).toEqual(names);
});
