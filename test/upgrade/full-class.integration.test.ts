import { describe, expect, onTestFinished, test } from 'vitest';
import { startApp } from '../support/app.ts';
import { get, Instructor, openRoom, Student } from './client.ts';

/* Programs that join by name, without their token, while the earlier student is offline and has an open vote. */

const POLL = { text: 'Will it work?', choices: [{ text: 'Yes' }, { text: 'No' }] };
const FULL = 'all nodes are taken';

/** Ana and Ben have joined a class that refuses more students than `nodes`. Ana has voted, and the server has restarted. */
async function withAnaOffline(nodes: number, name = 'Ana') {
  const first = await startApp();
  const room = await openRoom(first.url, { system: 'single-copy', nodes, overflow: 'refuse' });
  const ana = await new Student(first.url, room.code).join(name);
  const { token } = await new Student(first.url, room.code).join('Ben');
  await new Instructor(first.url, room).cue({ kind: 'ask', question: POLL });
  await ana.vote(0);
  await first.stop();

  const { url } = await startApp({ folder: first.folder });
  const instructor = new Instructor(url, room);
  onTestFinished(() => instructor.close());
  function connect(own: string | null = null): Student {
    const student = new Student(url, room.code, own);
    onTestFinished(() => student.close());
    return student;
  }
  await connect(token).waitFor('seat');
  const expectTally = (counts: number[]) =>
    expect.poll(() => instructor.latest['question']?.question.counts).toEqual([counts]);
  const rows = async () =>
    (await (await get(`${url}/api/classrooms/${room.code}/gradebook`, room.secret)).json()).students;
  return { ana, instructor, connect, expectTally, rows };
}

describe('a program for 0.8.0', () => {
  test.each([
    ['Ana', 'Ana'],
    ['Ana', 'ana'],
    ['Ana 2', 'Ana'],
  ])('gets the seat of %s in a full class by joining as %s, and votes once', async (name, again) => {
    const { ana, connect, expectTally } = await withAnaOffline(2, name);
    const returned = await connect().join(again);
    expect([returned.node, returned.latest['seat'].class.name]).toEqual([ana.node, again]);
    await returned.vote(1);
    await expectTally([0, 1]);
  });

  test('leaves one row in the gradebook', async () => {
    const { connect, rows } = await withAnaOffline(2);
    await connect().join('Ana');
    expect((await rows()).map(({ name }) => name).sort()).toEqual(['Ana', 'Ben']);
  });

  test('does not lock out the earlier token, if that was another student', async () => {
    const { ana, connect, expectTally } = await withAnaOffline(2);
    await (await connect().join('Ana')).vote(1);
    expect((await connect(ana.token).waitFor('question')).question.mine).toBe(0);
    await expectTally([1, 1]);
  });
});

describe('a program for 0.9.0', () => {
  test('is a namesake where there is room, so that no vote is lost', async () => {
    const { connect, expectTally } = await withAnaOffline(3);
    const namesake = await connect().join('Ana');
    expect(namesake.latest['seat'].class.name).toBe('Ana 2');
    await namesake.vote(1);
    await expectTally([1, 1]);
  });

  test('takes no seat in a full class as a stranger, a declared namesake or a connected student', async () => {
    const { connect, expectTally } = await withAnaOffline(2);
    await expect(connect().join('Cy')).rejects.toThrow(FULL);
    await expect(connect().join('Ben')).rejects.toThrow(FULL);
    await expect(connect().join('Ana', { returning: false })).rejects.toThrow(FULL);
    await expect(connect().join('Ana', { returning: 'ask' })).rejects.toThrow(
      'an offline student has this name',
    );
    await expectTally([1, 0]);
  });
});

test('a locked class refuses a join by name, as in both releases', async () => {
  const { instructor, connect, expectTally } = await withAnaOffline(2);
  await instructor.commandAll({ kind: 'lock', locked: true });
  await expect(connect().join('Ana')).rejects.toThrow('the classroom is locked');
  await expectTally([1, 0]);
});
