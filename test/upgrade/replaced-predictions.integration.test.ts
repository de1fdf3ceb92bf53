import { randomUUID } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import { startApp } from '../support/app.ts';
import { CUT, get, Instructor, openRoom, post, Student, type Room } from './client.ts';
import { fastClock } from './fast-clock.ts';

/* After a live round, release 0.8.0 asks for a prediction in two lessons where 0.9.0 sets a goal. */

const QUORUMS = '34-quorums-by-hand';
const MERGING = '35-merging-by-hand';
const RIGHT = { [QUORUMS]: 2, [MERGING]: 1 };
const WRONG = 0;

function connect(url: string, room: Room, tokens: (string | null)[]) {
  const instructor = new Instructor(url, room);
  const students = tokens.map((token) => new Student(url, room.code, token));
  onTestFinished(() => [instructor, ...students].forEach((client) => client.close()));
  const read = async (route: string, bearer = room.secret) =>
    (await get(`${url}/api/classrooms/${room.code}/${route}`, bearer)).json();
  /** Each student's marks for the lesson's prediction or goal. */
  async function marksFor(number: number) {
    const { questions, students: rows } = await read('gradebook');
    const column = questions.findIndex((question) => question.number === number);
    expect(questions.filter((question) => question.number >= number)).toHaveLength(1);
    return rows.map(({ marks }) => marks[column]);
  }
  const listed = async (number: number, bearer?: string) =>
    (await read('questions', bearer)).questions.find((question) => question.number === number);
  return { instructor, students, marksFor, listed };
}

/** Ana, Ben and Cy at the lesson's prediction or goal. */
async function openQuestion(lesson: string) {
  const clock = fastClock();
  const server = await startApp({ clock });
  const room = await openRoom(server.url, { system: 'etcd', nodes: 3 });
  const clients = connect(server.url, room, [null, null, null]);
  const { instructor, students } = clients;
  for (const [i, name] of ['Ana', 'Ben', 'Cy'].entries()) await students[i].join(name);
  const body = { lesson, afterLiveRound: true, ref: randomUUID() };
  await post(`${server.url}/api/classrooms/${room.code}/lesson`, body, room.secret);
  do await instructor.nextSlide();
  while (instructor.latest['slide'].slide.section !== 'predict');
  const { number } = instructor.latest['question'].question;
  for (const student of students)
    await student.waitFor('question', ({ question }) => question?.number === number);

  async function restart() {
    await server.stop();
    const { url } = await startApp({ clock, folder: server.folder });
    return connect(
      url,
      room,
      students.map(({ token }) => token),
    );
  }
  return { ...clients, number, restart };
}

const gradedView = async (student: Student) =>
  (await student.waitFor('question', ({ question }) => question?.is === 'graded')).question;

describe('a program for 0.8.0', () => {
  test.each([QUORUMS, MERGING])('answers the prediction of %s, and is graded after a restart', async (id) => {
    const { number, restart, ...before } = await openQuestion(id);
    expect(before.students[0].latest['question'].question.choices).toHaveLength(4);
    await before.students[0].vote(RIGHT[id]);

    const { instructor, students, marksFor, listed } = await restart();
    const [ana, ben, cy] = students;
    expect((await ana.waitFor('question')).question).toMatchObject({
      is: 'open',
      mine: RIGHT[id],
      right: null,
    });
    await expect(ben.vote(4)).rejects.toThrow('there is no such choice');
    await ben.vote(WRONG);
    await instructor.waitFor('question', ({ question }) => question.answered?.count === 2);

    await instructor.advanceTo('result');
    const counts = [0, 1, 2, 3].map((choice) => Number(choice === WRONG || choice === RIGHT[id]));
    expect(await gradedView(ana)).toMatchObject({ kind: 'choice', isRight: true, counts: [counts] });
    expect(await gradedView(ben)).toMatchObject({ mine: WRONG, isRight: false });
    await ana.waitFor('activity', ({ activity }) => activity.result?.isRight === true);
    await expect(cy.send('answer', { question: number, choice: RIGHT[id] })).rejects.toThrow(
      'vote is closed',
    );
    expect(await marksFor(number)).toEqual([
      { first: true, final: true },
      { first: false, final: false },
      { first: null, final: false },
    ]);
    expect(await listed(number, ana.token)).toMatchObject({ mine: [RIGHT[id]], isRight: true });
    expect(await listed(number)).toMatchObject({ kind: 'choice', votes: [{ counts, right: 1, graded: 2 }] });
  });

  test('takes a second vote, which a fault closes', async () => {
    const { instructor, students, number, marksFor } = await openQuestion(QUORUMS);
    const [ana, ben] = students;
    await ana.vote(WRONG);
    await instructor.cue({ kind: 'close' });
    await expect(ben.send('answer', { question: number, choice: WRONG })).rejects.toThrow('vote is closed');
    const { slide, notes } = instructor.latest['slide'];
    await instructor.cue({ kind: 'slide', move: 'vote-again', act: notes.act, from: slide.index });
    await ana.waitFor('question', ({ question }) => question.vote === 2);
    await ana.vote(RIGHT[QUORUMS]);
    await instructor.commandAll(CUT);
    await ben.waitFor('question', ({ question }) => question.is === 'closed' && question.vote === 2);
    await instructor.advanceTo('result');
    expect((await marksFor(number))[0]).toEqual({ first: false, final: true });
  });
});

describe('a program for 0.9.0', () => {
  test('reaches the goal, which is the only mark of those who have also answered', async () => {
    const { instructor, students, number, marksFor, listed } = await openQuestion(QUORUMS);
    const [ana, ben, cy] = students;
    expect(instructor.latest['question'].question).toMatchObject({
      kind: 'goal',
      is: 'closed',
      answered: null,
    });
    await cy.waitFor('activity', ({ activity }) => activity.task === 'goal');
    await ana.vote(RIGHT[QUORUMS]);
    await ben.vote(WRONG);
    await instructor.waitFor('slide', ({ notes }) => notes.next.does === 'slide');
    await cy.operate({ kind: 'write', key: 'colour', value: 'gold' });
    await cy.operate({ kind: 'read', key: 'colour' });
    for (const student of students)
      expect(await gradedView(student)).toMatchObject({ kind: 'goal', choices: [], mine: null, right: [1] });

    await instructor.advanceTo('result');
    expect(await marksFor(number)).toEqual(Array(3).fill({ first: null, final: true }));
    expect(await listed(number)).toMatchObject({ kind: 'goal', right: [1] });
  });

  test('is refused a vote on a goal that never was a prediction', async () => {
    const { students, number } = await openQuestion('05-both-said-yes');
    expect(students[0].latest['question'].question).toMatchObject({
      kind: 'goal',
      is: 'closed',
      choices: [],
    });
    await expect(students[0].send('answer', { question: number, choice: 0 })).rejects.toThrow(
      'vote is closed',
    );
  });
});
