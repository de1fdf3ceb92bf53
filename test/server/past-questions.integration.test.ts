import { expect, test, vi } from 'vitest';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { openClass, startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 60_000 });

const cue = (kind: string, more: object = {}) => ({ ref: newRef(), cue: { kind, ...more } }) as never;
const write = (value: string | number) =>
  ({ ref: newRef(), request: { kind: 'write', key: 'colour', value } }) as const;

async function ask(url: string, code: string, proof?: string, query = '') {
  const headers = proof === undefined ? {} : { Authorization: `Bearer ${proof}` };
  const response = await fetch(`${url}/api/classrooms/${code}/questions${query}`, { headers });
  const { questions = [] } = (await response.json()) as { questions?: PastQuestion[] };
  return { status: response.status, questions };
}

test('after class students are told their own answers, the instructor both votes, and others what came true', async () => {
  const folder = await temporaryFolder();
  const { url, stop } = await startApp({ folder });
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const ana = await join(url, room.code, 'Ana');
  const ben = await join(url, room.code, '=Ben');
  const ok = { ops: { kind: 'write' }, are: { class: 'ok' } };
  const question = {
    text: 'What becomes of a write?',
    choices: [
      { text: 'It is refused', when: { not: ok } },
      { text: 'It succeeds', when: ok },
    ],
    explains: 'Each node accepts it by itself.',
    expected: 1,
  };
  await teacher.request('cue', cue('ask', { question }));
  await ana.line.request('answer', { question: 1, choice: 0 });
  await ben.line.request('answer', { question: 1, choice: 0 });
  expect((await ask(url, room.code, ana.token)).questions).toEqual([]);
  await teacher.request('cue', cue('close'));
  expect((await ask(url, room.code)).questions).toEqual([]);
  await teacher.request('cue', cue('again'));
  await ana.line.request('answer', { question: 1, choice: 1 });
  await teacher.request('cue', cue('close'));
  await ana.line.request('operate', write('red'));
  await teacher.timePasses(300);
  await teacher.request('cue', cue('grade'));
  await teacher.request('cue', cue('dismiss'));
  await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
  await stop();

  const again = await startApp({ folder });
  const told = {
    right: [0, 1],
    by: { node: ana.node, request: write('red').request, got: null, class: 'ok', error: null },
    why: 'Each node accepts it by itself.',
  };
  const { questions: own } = await ask(again.url, room.code, ana.token);
  expect(own).toMatchObject([{ ...told, mine: [0, 1], isRight: true, votes: null }]);
  expect((await ask(again.url, room.code, ben.token)).questions).toMatchObject([
    { ...told, mine: [0, 0], isRight: false, votes: null },
  ]);
  const { questions: others } = await ask(again.url, room.code);
  expect(others).toMatchObject([{ ...told, mine: null, isRight: null, votes: null }]);
  const votes = [
    { counts: [2, 0], right: 0, graded: 2, names: null },
    { counts: [1, 1], right: 1, graded: 2, names: null },
  ];
  expect((await ask(again.url, room.code, room.secret)).questions).toMatchObject([{ ...told, votes }]);
  const named = await ask(again.url, room.code, room.secret, '?names');
  expect(named.questions[0]?.votes?.map(({ names }) => names)).toEqual([
    [['Ana', '=Ben'], []],
    [['=Ben'], ['Ana']],
  ]);
  expect((await ask(again.url, room.code, 'x'.repeat(30))).status).toBe(403);

  const gradebook = (proof: string) =>
    fetch(`${again.url}/api/classrooms/${room.code}/gradebook`, {
      headers: { Authorization: `Bearer ${proof}` },
    });
  expect((await gradebook(ana.token)).status).toBe(403);
  expect(await (await gradebook(room.secret)).json()).toEqual({
    counts: 'last',
    meetings: [expect.any(Number)],
    questions: [
      {
        number: 1,
        lesson: null,
        part: 'polls',
        text: question.text,
        isCounted: true,
        vote: 'last',
        isForAnswering: true,
      },
    ],
    parts: [{ id: 'polls', kind: 'polls', times: [expect.any(Number)], meetings: [expect.any(Number)] }],
    students: [
      {
        name: 'Ana',
        marks: [{ first: false, final: true, hasPoint: true }],
        total: 1,
        attended: [true],
        tookPart: ['polls'],
      },
      {
        name: '=Ben',
        marks: [{ first: false, final: false, hasPoint: true }],
        total: 1,
        attended: [true],
        tookPart: ['polls'],
      },
    ],
  });
  expect((await ask(again.url, 'ZZZ999')).status).toBe(404);
});

test('a number is right within its range, and a goal is reached when the class has made it happen', async () => {
  const { url } = await startApp();
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const ana = await join(url, room.code, 'Ana');
  const ben = await join(url, room.code, 'Ben');
  const number = { min: 0, max: 20, within: 1, unit: 'writes', of: { ops: { kind: 'write', class: 'ok' } } };
  await teacher.request('cue', cue('ask', { question: { text: 'How many writes will succeed?', number } }));
  const { question: asked } = await ana.line.next('question', ({ question }) => question !== null);
  expect(asked).toMatchObject({ kind: 'number', span: { min: 0, max: 20, unit: 'writes', found: null } });
  expect(asked?.choices).toEqual(['0–3', '4–7', '8–11', '12–15', '16–19', '20']);
  expect(await ana.line.request('answer', { question: 1, choice: 21 })).toMatchObject({ code: 'refused' });
  await ana.line.request('answer', { question: 1, choice: 3 });
  await ben.line.request('answer', { question: 1, choice: 9 });
  await teacher.request('cue', cue('close'));
  for (const value of ['red', 'green']) await ana.line.request('operate', write(value));
  await teacher.timePasses(300);
  await teacher.request('cue', cue('grade'));
  const graded = await ana.line.next('question', (news) => news.question?.is === 'graded');
  expect(graded.question).toMatchObject({
    mine: 3,
    isRight: true,
    choices: ['1–3', '9'],
    right: [1, 0],
    span: { found: 2 },
  });
  const wrong = await ben.line.next('question', (news) => news.question?.is === 'graded');
  expect(wrong.question).toMatchObject({ mine: 9, isRight: false, counts: [[1, 1]] });

  const read = { ref: newRef(), request: { kind: 'read', key: 'colour' } } as const;
  expect((await ana.line.request('operate', read)).ok).toBe(true);
  await teacher.timePasses(300);
  // What has happened before is not what the class makes happen.
  const goal = { ops: { kind: 'read', got: 'green' } };
  await teacher.request('cue', cue('ask', { question: { text: 'Read green.', goal } }));
  const { question: wanted } = await ana.line.next('question', (news) => news.question?.number === 2);
  expect(wanted).toMatchObject({ kind: 'goal', is: 'closed', right: null, by: null });
  expect(await ana.line.request('answer', { question: 2, choice: 0 })).toMatchObject({ code: 'refused' });
  await new Promise((resolve) => setTimeout(resolve, 1500));
  expect(ana.line.all('question').at(-1)?.question?.is).toBe('closed');
  expect((await ana.line.request('operate', { ...read, ref: newRef() })).ok).toBe(true);
  const reached = await ben.line.next(
    'question',
    (news) => news.question?.is === 'graded' && news.question.number === 2,
  );
  expect(reached.question).toMatchObject({
    right: [1],
    by: { node: ana.node, request: read.request, got: 'green' },
  });
  expect((await ask(url, room.code, ben.token)).questions).toHaveLength(2);
});
