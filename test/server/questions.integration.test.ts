import { expect, test, vi } from 'vitest';
import { openClass, startApp, temporaryFolder, until } from '../support/app.ts';
import { connectInstructor, connectScreen, connectStudent, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 60_000 });

const during = { phase: 'during', kind: 'write' } as const;
const QUESTION = {
  text: 'The links between A and B are cut. Whose write succeeds?',
  choices: [
    { text: 'Everybody’s', when: { ops: during, are: { class: 'ok' } } },
    {
      text: 'Only that of the larger side',
      when: {
        all: [
          { ops: { ...during, at: 'A', class: 'ok' }, count: 0 },
          { ops: { ...during, at: 'B' }, are: { class: 'ok' } },
        ],
      },
    },
  ],
} as const;

const cue = (kind: string, more: object = {}) => ({ ref: newRef(), cue: { kind, ...more } }) as never;
const write = (value: string) =>
  ({ ref: newRef(), request: { kind: 'write', key: 'colour', value } }) as const;

test('a class predicts, cannot see what others chose, lives through the cut, and is told who was right', async () => {
  const folder = await temporaryFolder();
  const { url, stop } = await startApp({ folder });
  const room = await openClass(url, { nodes: 5 });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const wall = await connectScreen(url, room.code);
  const students = [await join(url, room.code, 'Ana'), await join(url, room.code, 'Ben')];
  const [ana, ben] = students.map(({ line }) => line) as [typeof wall, typeof wall];
  expect(await teacher.request('cue', cue('ask', { question: QUESTION }))).toEqual({ ok: true });
  const { question: asked } = await ana.next('question', ({ question }) => question !== null);
  expect(asked).toMatchObject({
    number: 1,
    vote: 1,
    is: 'open',
    mine: null,
    counts: null,
    answered: null,
    right: null,
  });

  expect(await ana.request('answer', { question: 1, choice: 0 })).toEqual({ ok: true });
  expect((await ana.next('question', ({ question }) => question?.mine === 0)).question?.counts).toBeNull();
  const heard = ana.all('question').length;
  expect(await ben.request('answer', { question: 1, choice: 1 })).toEqual({ ok: true });
  expect(await ben.request('answer', { question: 1, choice: 2 })).toMatchObject({ code: 'refused' });
  expect(await ben.request('answer', { question: 2, choice: 1 })).toMatchObject({ code: 'refused' });
  const { question: seen } = await wall.next('question', ({ question }) => question?.answered?.count === 2);
  expect(seen).toMatchObject({ counts: null, answered: { count: 2, of: 2 } });
  await teacher.next('question', ({ question }) => JSON.stringify(question?.counts) === '[[1,1]]');
  expect(ana.all('question')).toHaveLength(heard);

  await teacher.request('cue', cue('close'));
  await teacher.request('cue', cue('again'));
  await ana.next('question', ({ question }) => question?.vote === 2 && question.mine === 0);
  expect(await ana.request('answer', { question: 1, choice: 1 })).toEqual({ ok: true });
  const cut = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false } as const;
  await until('a leader', async () => (await ben.request('operate', write('red'))).ok);
  await teacher.request('everywhere', { ref: newRef(), command: cut });
  expect(await ben.request('answer', { question: 1, choice: 0 })).toMatchObject({ code: 'refused' });

  await teacher.request('everywhere', { ref: newRef(), command: { kind: 'pace', perMille: 10_000 } });
  expect(await teacher.request('cue', cue('grade'))).toEqual({ ok: true });
  const untried = await ana.next('question', ({ question }) => question?.is === 'graded');
  expect(untried.question).toMatchObject({
    right: [0, 0],
    by: null,
    // Ben has kept his answer.
    counts: [
      [1, 1],
      [0, 2],
    ],
  });

  // The leader may sit on either side, and the larger one has to find a new one.
  await teacher.timePasses(6000);
  for (const { line, node } of students) expect((await line.request('operate', write(node))).ok).toBe(true);
  await teacher.timePasses(15_000);
  await teacher.request('cue', cue('grade'));
  const { question: graded } = await ana.next(
    'question',
    ({ question }) => question?.by !== null && question?.is === 'graded',
  );
  expect(graded).toMatchObject({ right: [0, 1], mine: 1, by: { request: { kind: 'write' }, class: 'ok' } });
  expect(
    (await wall.next('question', ({ question }) => question?.right?.[1] === 1)).question?.mine,
  ).toBeNull();

  await stop();
  const again = await startApp({ folder });
  const back = await connectStudent(again.url, room.code, students[0]?.token);
  expect((await back.next('question')).question).toMatchObject({ is: 'graded', mine: 1, right: [0, 1] });
});

test('an opinion has no right answer, and a question that is put away is gone from the phones', async () => {
  const { url } = await startApp();
  const room = await openClass(url, { nodes: 2 });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const { line } = await join(url, room.code);
  const question = { text: 'Shall we go on?', choices: [{ text: 'Yes' }, { text: 'No' }] };
  await teacher.request('cue', cue('ask', { question }));
  expect((await line.next('question', ({ question }) => question !== null)).question?.gradable).toBe(false);
  expect(await teacher.request('cue', cue('grade'))).toMatchObject({ code: 'refused' });
  await teacher.request('cue', cue('dismiss'));
  await line.next('question', (news) => news.question === null);
  const wrong = { text: 'x', choices: [{ text: 'a', when: { opps: {} } }, { text: 'b' }] };
  expect(await teacher.request('cue', cue('ask', { question: wrong }))).toMatchObject({ code: 'malformed' });
});
