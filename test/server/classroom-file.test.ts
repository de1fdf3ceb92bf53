import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { readFixture } from '../support/fixture-files.ts';
import { EXAMPLE } from '../teaching/example.ts';
import { Medium, openMemoryStore } from '../teaching/memory-store.ts';

const ID = 'a-class';
const QUESTION = { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] };
const QUESTION_PLAN = {
  ...builtInPlan('class-1'),
  items: [{ id: 'q', kind: 'question', question: QUESTION }],
};
const AFTER_QUESTION = { teachingPlan: QUESTION_PLAN, records: [{ id: 'q', state: 'done' }], onWall: {} };

async function openClass(students: number) {
  const medium = new Medium();
  const store = openMemoryStore(medium);
  const [rewrites, appends] = [vi.spyOn(store, 'writeSide'), vi.spyOn(store, 'appendSide')];
  const { stored } = StoredClassroom.create(store, ID, 'K7M2QX');
  const seated = await Promise.all(
    Array.from({ length: students }, (_, i) =>
      stored.roster.sit({ cluster: ID, node: `n${i}` }, { name: `Student ${i}` }, `join-${i}`),
    ),
  );
  const ask = () => {
    const ref = `question-${stored.questions.current.asked.length}`;
    return stored.questions.apply({ kind: 'ask', question: QUESTION, ref, role: null, askedAt: {} });
  };
  const vote = (person: string, answer = 1) =>
    stored.questions.vote(stored.questions.current.shown, { person, answer });
  const written = () =>
    [...rewrites.mock.calls, ...appends.mock.calls].reduce((sum, [, text]) => sum + text.length, 0);
  const people = seated.map(({ person }) => person);
  return { medium, store, stored, seated, people, ask, vote, written, appends };
}

const votesIn = async (store) => (await StoredClassroom.load(store, ID)).questions.shown.asked.votes;

test('the bytes written per vote do not grow with the history of the class', async () => {
  const bytesPerVote = async (earlierQuestions: number) => {
    const { people, ask, vote, written } = await openClass(100);
    for (let i = 0; i < earlierQuestions; i++) {
      await ask();
      await Promise.all(people.map((person) => vote(person)));
    }
    await ask();
    const before = written();
    // One at a time, so that no votes share a write, and enough of them to include the rewrites.
    for (let i = 0; i < 2000; i++) await vote(people[i % 100], Math.floor(i / 100) % 2);
    return (written() - before) / 2000;
  };
  const [fresh, old] = [await bytesPerVote(0), await bytesPerVote(90)];
  expect(fresh).toBeLessThan(500);
  expect(old).toBeLessThan(500);
});

test('the file stays bounded however often students change their vote', async () => {
  const { medium, store, ask, vote } = await openClass(1);
  await ask();
  for (let i = 0; i < 1000; i++) await vote('p1', i % 2);
  expect(medium.sides.get(ID).length).toBeLessThan(70_000);
  expect(await votesIn(store)).toEqual([{ p1: 1 }]);
});

test('a line that a crash cut short is ignored, and nothing is appended to it', async () => {
  const { medium, store, ask, vote } = await openClass(3);
  await ask();
  await vote('p1');
  const acknowledged = medium.sides.get(ID);
  await vote('p2');
  const whole = medium.sides.get(ID);
  for (let end = acknowledged.length; end < whole.length; end++) {
    medium.sides.set(ID, whole.slice(0, end));
    expect(await votesIn(store)).toEqual([{ p1: 1 }]);
  }
  const restarted = await StoredClassroom.load(store, ID);
  await restarted.questions.vote(0, { person: 'p3', answer: 0 });
  expect(await votesIn(store)).toEqual([{ p1: 1, p3: 0 }]);
});

test('a damaged line before the last makes the file damaged, instead of losing votes silently', async () => {
  const { medium, store, ask, vote } = await openClass(2);
  await ask();
  await vote('p1');
  await vote('p2');
  const lines = medium.sides.get(ID).split('\n');
  medium.sides.set(ID, lines.with(-2, lines.at(-2).slice(1)).join('\n'));
  expect(await StoredClassroom.load(store, ID)).toBeNull();
});

test('a file that an editor has indented, or saved with CRLF, opens', async () => {
  const { medium, store, stored, ask, vote } = await openClass(2);
  await ask();
  await vote('p1');
  medium.sides.set(ID, `${medium.sides.get(ID)}\n`.replaceAll('\n', '\r\n'));
  expect(await votesIn(store)).toEqual([{ p1: 1 }]);
  await stored.save();
  medium.sides.set(ID, JSON.stringify(JSON.parse(medium.sides.get(ID)), null, 2));
  expect(await votesIn(store)).toEqual([{ p1: 1 }]);
});

test('the whole file is written if the store no longer has what was last written', async () => {
  const { medium, store, ask, vote, appends } = await openClass(2);
  await ask();
  await vote('p1');
  medium.sides.delete(ID);
  appends.mockResolvedValueOnce(false);
  await vote('p2');
  expect(await votesIn(store)).toEqual([{ p1: 1, p2: 1 }]);
});

test('a name is erased from the file when its student leaves or is renamed', async () => {
  const { medium, stored } = await openClass(3);
  await stored.roster.remove('p3');
  expect(medium.sides.get(ID)).not.toContain('Student 2');
  await stored.roster.rename('p2', 'Ana');
  expect(medium.sides.get(ID)).not.toContain('Student 1');
});

test('votes and joins that share a failed write leave no trace, and an invalid vote among them is refused', async () => {
  const { medium, store, stored, ask, vote } = await openClass(4);
  await ask();
  await vote('p1');
  medium.isFull = true;
  const sit = (node: string) => stored.roster.sit({ cluster: ID, node }, { name: node }, node);
  await Promise.allSettled([vote('p2'), vote('p3'), vote('p4'), sit('x'), sit('y')]);
  expect([stored.questions.shown.asked.votes, stored.roster.size]).toEqual([[{ p1: 1 }], 4]);
  medium.isFull = false;
  const answers = await Promise.all([vote('p1', 0), vote('p2'), vote('p3', 7), vote('p4')]);
  expect(answers.map(({ ok }) => ok)).toEqual([true, true, false, true]);
  expect(await votesIn(store)).toEqual([{ p1: 0, p2: 1, p4: 1 }]);
});

test('votes that share a write keep their order relative to other events', async () => {
  const { store, stored, ask, vote } = await openClass(4);
  await ask();
  const apply = (kind: string) => stored.questions.apply({ kind, index: 0 });
  const replies = await Promise.all([
    vote('p1'),
    vote('p2', 0),
    vote('p2', 1),
    apply('close'),
    vote('p3'),
    apply('again'),
    vote('p4'),
    stored.questions.vote(1, { person: 'p1', answer: 0 }),
  ]);
  expect(replies.map(({ ok }) => ok)).toEqual([true, true, true, true, false, true, true, false]);
  expect(await votesIn(store)).toEqual([{ p1: 1, p2: 1 }, { p4: 1 }]);
});

test('a vote that finds the write queue full is not stored', async () => {
  const { store, ask, vote } = await openClass(2);
  await ask();
  // One vote is being written, and 4,000 wait.
  const accepted = Promise.all(Array.from({ length: 4001 }, () => vote('p1')));
  await expect(vote('p2')).rejects.toThrow('too many pending writes');
  await accepted;
  expect(await votesIn(store)).toEqual([{ p1: 1 }]);
});

test('what a join looks up takes no search of 1,000 students', async () => {
  const {
    stored: { roster },
  } = await openClass(1000);
  const { token } = await roster.sit({ cluster: ID, node: 'last' }, { name: 'Ana', studentId: '7' }, 'ana');
  const scans = (['keys', 'values', 'entries', 'forEach', Symbol.iterator] as const).map((method) =>
    vi.spyOn(Map.prototype, method),
  );
  const found = [
    roster.lookalikesOf({ name: 'Student 500' }),
    roster.lookalikesOf({ name: 'Anna', studentId: '007' }),
    roster.findJoin('join-9'),
    roster.findJoin('unknown'),
    roster.find(token),
  ];
  const scanned = scans.flatMap(({ mock }) => mock.contexts).filter(({ size }) => size >= 1000);
  vi.restoreAllMocks();
  expect(found).toMatchObject([[{ person: 'p501' }], [{ person: 'p1001' }], 'p10', null, 'p1001']);
  expect(scanned.length).toBe(0);
});

test('a student is found after many others have joined and left', async () => {
  const {
    stored: { roster },
    seated,
  } = await openClass(1);
  const visit = async (i: number) =>
    roster.remove((await roster.sit({ cluster: ID, node: 'n1' }, { name: 'Visitor' }, `visit-${i}`)).person);
  for (let i = 0; i < 1100; i++) await visit(i);
  expect([roster.find(seated[0].token), roster.lookalikesOf({ name: 'Visitor' })]).toEqual(['p1', []]);
});

test('a change that could not be read back is refused, and the class goes on', async () => {
  const { store, stored, ask, vote } = await openClass(2);
  await ask();
  const unreadable = [
    () => stored.history.changeCurrent(() => ({ sittings: [{ at: -1, people: [] }] })),
    () => stored.history.conclude(1, [{ cluster: ID }]),
    () => stored.roster.markSeen(['p2'], Infinity),
    () => stored.details.set({ keepDays: 0.5 }),
  ];
  for (const change of unreadable) await expect(change()).rejects.toThrow('could not be read back');
  await vote('p1');
  expect(await votesIn(store)).toEqual([{ p1: 1 }]);
});

test('a plan that starts a question’s item asks nothing, and is read back', async () => {
  const { store, stored, ask } = await openClass(1);
  const reread = async () => (await StoredClassroom.load(store, ID)).plan.current;
  await stored.plan.set(QUESTION_PLAN, true, 'q');
  expect(await reread()).toEqual(AFTER_QUESTION);
  await ask();
  await stored.plan.set(QUESTION_PLAN, true, 'q');
  expect(await reread()).toEqual(AFTER_QUESTION);
});

test('a class that release 2.0.0 stored with the question index -1 opens with its marks', async () => {
  const text = String(
    readFixture(
      path.join(
        import.meta.dirname,
        '../fixtures/releases/2.0.0/backup/data/2027-01-08-gbkndxfk.people.json',
      ),
    ),
  );
  const plan = { teachingPlan: QUESTION_PLAN, started: ['q'] };
  const damage = { is: 'members', set: { plan: { ...plan, asked: { item: 'q', index: -1 } } } };
  const load = (file: string) => {
    const medium = new Medium();
    medium.sides.set(ID, file);
    return StoredClassroom.load(openMemoryStore(medium), ID);
  };
  const [sound, damaged] = [await load(text), await load(`${text}${JSON.stringify(damage)}\n`)];
  expect(sound.questions.current.asked.length * sound.headcount).toBeGreaterThan(0);
  expect(damaged.questions.current).toEqual(sound.questions.current);
  expect(damaged.roster.withFormer).toEqual(sound.roster.withFormer);
  expect(damaged.plan.current).toEqual(AFTER_QUESTION);
  await damaged.save();
});

test('a class of release 3.0.0 gets a later version at its first change, which that release reports as newer', async () => {
  const fixture = '../fixtures/releases/3.0.0/folder/mid-slides/data/2027-01-09-h3uh58yg.people.json';
  const released = String(readFixture(path.join(import.meta.dirname, fixture)));
  const versionIn = (text: string) => JSON.parse(text.split('\n')[0]).version;
  const medium = new Medium();
  medium.sides.set(ID, released);
  const store = openMemoryStore(medium);
  const stored = await StoredClassroom.load(store, ID);
  expect(medium.sides.get(ID)).toBe(released);

  await stored.meetings.beginRecess();
  expect(versionIn(medium.sides.get(ID))).toBeGreaterThan(versionIn(released));
  const reloaded = await StoredClassroom.load(store, ID);
  expect(reloaded.meetings.isInRecess).toBe(true);
  expect(reloaded.sequence.entries.map(({ kind }) => kind)).toEqual(['question', 'pages']);
  expect(reloaded.questions.current).toEqual(stored.questions.current);
  expect(reloaded.plan.current).toEqual(stored.plan.current);
});

test('the number of an erased student is not issued again after a restart', async () => {
  const { store, stored } = await openClass(3);
  await stored.roster.remove('p3', { keepsMarks: false });
  const { roster } = await StoredClassroom.load(store, ID);
  const { person } = await roster.sit({ cluster: ID, node: 'n9' }, { name: 'Newcomer' }, 'newcomer');
  expect(await roster.remove('p3', { keepsMarks: false })).toBe(false);
  expect(roster.all).toEqual(['p1', 'p2', person]);
});

test('a lesson that is given again is stored and loaded once, and an edited one is kept beside it', async () => {
  const { medium, store, stored } = await openClass(0);
  const edited = { ...EXAMPLE, words: { ...EXAMPLE.words, hint: 'An edited hint.' } };
  const given = [EXAMPLE, EXAMPLE, edited, EXAMPLE, EXAMPLE];
  for (const [i, lesson] of given.entries()) {
    const act = { clusters: [`${ID}-${i + 2}-1`], overflow: 'refuse', ref: null };
    await stored.history.start(act, new Map(), structuredClone(lesson));
    await stored.lesson.change(i + 2, ({ position, questions }) => ({
      position: { ...position, reached: 1 },
      questions,
    }));
  }
  expect(medium.sides.get(ID).split(JSON.stringify(EXAMPLE.words.interview)).length - 1).toBe(2);
  for (const { history } of [stored, await StoredClassroom.load(store, ID)]) {
    const lessons = given.map((_, i) => history.positionOf(i + 2).lesson);
    expect(lessons).toMatchObject(given);
    expect(new Set(lessons).size).toBe(2);
  }
});
