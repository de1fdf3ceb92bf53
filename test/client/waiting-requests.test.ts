import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import { SeatToken } from '#client/src/pages/student/state/token.ts';
import { FakeConnection } from './student-support.ts';

const CODE = 'K7M2QD';
let page: { student: StudentState; connection: FakeConnection } | null = null;

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  sessionStorage.clear();
  new SeatToken(CODE, '').value = 'a-token-of-twenty-letters';
});
afterEach(() => {
  page?.student.stop();
  page = null;
  vi.useRealTimers();
});

/** Loads the page, in place of the one that was open, and tells it where the class is. */
function load({ act = 1, vote = 1 } = {}) {
  page?.student.stop();
  const connection = new FakeConnection();
  page = { connection, student: new StudentState(CODE, new SeatToken(CODE, ''), () => connection) };
  connection.say('part', { act, cluster: 1, clusters: 1, sharing: 0 });
  const question = {
    number: 3,
    vote,
    text: '?',
    kind: 'choice',
    choices: ['a', 'b'],
    is: 'open',
    mine: null,
  };
  connection.say('question', { question });
  return page;
}

const sentBy = ({ connection }) => connection.asked.map(({ event, payload }) => [event, payload]);

function tapWhileOffline(): void {
  const { student, connection } = load();
  connection.become({ kind: 'lost', because: null });
  student.voting.answer(1);
  void student.painting.paint({ picture: 2, cell: 5 });
  expect(connection.asked).toEqual([]);
}

test('a vote and a stroke that wait for the connection are sent after a reload, until they are accepted', async () => {
  tapWhileOffline();
  const both = [
    ['paint', { picture: 2, cell: 5 }],
    ['answer', { question: 3, choice: 1 }],
  ];
  expect(sentBy(load())).toEqual(both);
  const { connection } = load();
  expect(sentBy({ connection })).toEqual(both);
  for (const request of connection.asked) await request.answer({ ok: true });
  await vi.advanceTimersByTimeAsync(0);
  expect(sentBy(load())).toEqual([]);
});

test('they do not land in a later vote or act', () => {
  tapWhileOffline();
  expect(sentBy(load({ act: 2, vote: 2 }))).toEqual([]);
  expect(sessionStorage.getItem('quorum-call:waiting')).toBe(null);
});

test('an earlier vote whose acknowledgement was lost does not undo a later one', async () => {
  const { student, connection } = load();
  student.voting.answer(0);
  student.voting.answer(1);
  await connection.asked[1].answer({ ok: true });
  await vi.advanceTimersByTimeAsync(0);
  expect(sentBy(load())).toEqual([]);
});

test('a student who has lost their seat leaves no request behind', () => {
  tapWhileOffline();
  page.student.forget();
  expect(sentBy(load())).toEqual([]);
});
