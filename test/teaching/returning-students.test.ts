import { describe, expect, test } from 'vitest';
import { endingView } from '#server/classrooms/views/ending-view.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { byFeature } from '#shared/boards/shop/design.ts';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { ShoppingClass, viewOf } from '../shop/shopping-class.ts';
import { CUT } from '../support/guided-run.ts';
import { POLL, STAGED } from './example.ts';
import { newRef, VirtualClass, Screen } from './virtual-class.ts';

const ASKED = 'an offline student has this name or ID';

const open = (nodes = 5) => VirtualClass.open({ form: { system: 'single-copy', nodes } });

function seated({ classroom: { stored } }: VirtualClass): string[] {
  return stored.roster.present.map((person) => `${person} ${stored.roster.nameOf(person)}`);
}

const tally = (room: VirtualClass): number[] => room.teacher.question.counts[0].slice(0, 2);
const rowsOf = (room: VirtualClass) => gradebookOf(room.classroom.stored).students.map(({ name }) => name);

describe('somebody who joins again', () => {
  test.each([
    ['the same name and ID', ['Ana', '7'], ['Ana', '007'], ['p2 Ana']],
    ['another ID', ['Ana', '7'], ['Ana', '8'], ['p1 Ana', 'p2 Ana 2']],
    ['the same placeholder', ['Ana', '-'], ['Ben', '-'], ['p1 Ana', 'p2 Ben']],
    ['the same offered name', ['Brave Otter'], ['Brave Otter'], ['p1 Brave Otter', 'p2 Brave Otter 2']],
  ])('with %s', async (_, [name, id], [nameAgain, idAgain], expected) => {
    const room = await open();
    (await room.join(name, id)).disconnect();
    await room.join(nameAgain, idAgain);
    expect(seated(room)).toEqual(expected);
  });

  test.each([
    ['the same name', ['Ana'], ['Ana']],
    ['another spelling', ['Ana'], ['ana']],
    ['a name without its number', ['Student 1'], ['Student']],
    ['an ID that they had not given', ['Ana'], ['Ana', '7']],
    ['the same ID', ['Ana', '7'], ['Brave Otter', '7']],
  ])('with %s is asked, and gets the seat only after a yes', async (_, [name, id], [nameAgain, idAgain]) => {
    const room = await open();
    (await room.join(name, id)).disconnect();
    await expect(room.join(nameAgain, idAgain)).rejects.toThrow(ASKED);
    expect(seated(room)).toEqual([`p1 ${name}`]);
    await room.join(nameAgain, idAgain, true);
    expect(seated(room)).toEqual([`p2 ${nameAgain}`]);
  });

  test('gets into a full class, but frees no seat of a locked one', async () => {
    const room = await open(2);
    const [ana, ben] = [await room.join('Ana'), await room.join('Ben')];
    for (const student of [ana, ben]) student.disconnect();
    await expect(room.join('Ana')).rejects.toThrow(ASKED);
    await expect(room.join('Ana', undefined, false)).rejects.toThrow('all nodes are taken');
    await room.join('Ana', undefined, true);
    await room.settle(
      room.teacher.send('command', { ref: newRef(), command: { kind: 'lock', locked: true } }),
    );
    await expect(room.join('Ben', undefined, true)).rejects.toThrow('locked');
    expect(seated(room)).toEqual(['p2 Ben', 'p3 Ana']);
  });

  test('takes no connected student’s seat, until that connection turns out to be dead', async () => {
    const room = await open();
    const phone = await room.join('Ana');
    await room.join('Ana', undefined, true);
    expect([seated(room), phone.connection.open]).toEqual([['p1 Ana', 'p2 Ana 2'], true]);
    await room.pass(30_000);
    phone.disconnect();
    await room.pass(300);
    expect(seated(room)).toEqual(['p2 Ana']);
  });

  test.each([
    ['the same ID and name', '7', undefined],
    ['a yes', undefined, true],
  ])('is replaced in turn if they go back to their first browser after %s', async (_, id, returning) => {
    const room = await open();
    const phone = await room.join('Ana', id);
    phone.disconnect();
    (await room.join('Ana', id, returning)).disconnect();
    await room.comeBack(phone);
    expect(seated(room)).toEqual(['p1 Ana']);
  });

  test.each([
    ['an answer', undefined, true],
    ['an ID', '7', undefined],
  ])('with %s keeps their vote in the tally until they vote again', async (_, id, returning) => {
    const room = await open();
    const phone = await room.join('Ana', id);
    await room.cue({ kind: 'ask', question: POLL });
    await room.vote(phone, 0);
    // The server has yet to notice that the phone is dead.
    const laptop = await room.join('Ana', id, returning);
    phone.disconnect();
    await room.pass(300);
    await room.restart('kill');
    await room.pass(300);
    expect([seated(room), tally(room), laptop.question.mine]).toEqual([['p2 Ana'], [1, 0], null]);
    await room.vote(laptop, 1);
    await room.cue({ kind: 'close' });
    expect(tally(room)).toEqual([0, 1]);
  });

  test('is one student on the podium, and sees none of the earlier answers', async () => {
    const room = await VirtualClass.open(STAGED);
    const phone = await room.join('Ana', '7');
    await room.playTo('predict');
    await room.vote(phone, 1);
    await room.playTo('apply', 'question');
    phone.disconnect();
    const laptop = await room.join('Ana', '7');
    await room.pass(300);
    await room.vote(laptop, 0);
    await room.playTo('summary');
    expect(endingView(room.classroom.stored, true).podium).toEqual([{ right: 2, names: ['Ana'] }]);
    expect(room.pastQuestions(laptop).map(({ mine }) => mine)).toEqual([[null], [0]]);
  });
});

describe('namesakes', () => {
  const askToJoin = (room: VirtualClass, name: string, studentId?: string) =>
    room.settle(
      new Screen('student').connect(room.classroom).send('join', { ref: newRef(), name, studentId }),
    );

  test('who join, vote and disconnect in turn each have a seat and a vote', async () => {
    const room = await open();
    await room.cue({ kind: 'ask', question: POLL });
    for (const choice of [0, 0, 1]) {
      const bot = await room.join('Bot', undefined, false);
      await room.vote(bot, choice);
      bot.disconnect();
    }
    await room.pass(300);
    expect(seated(room)).toEqual(['p1 Bot', 'p2 Bot 2', 'p3 Bot 3']);
    expect(tally(room)).toEqual([2, 1]);
  });

  test('keep their seats if the first falls asleep just after the second has joined', async () => {
    const room = await open();
    const [first] = [await room.join('Ana'), await room.join('Ana')];
    first.disconnect();
    await room.pass(300);
    expect(seated(room)).toEqual(['p1 Ana', 'p2 Ana 2']);
  });

  test.each([0, 24])('are two students once the earlier token connects, %i hours later', async (hours) => {
    const room = await open();
    const first = await room.join('Ana');
    first.disconnect();
    await room.settle(room.teacher.send('people', { kind: 'remove-offline' }));
    const second = await room.join('Anita');
    await room.settle(second.send('rename', { name: 'Ana' }));
    await room.later(hours);
    await room.comeBack(first);
    expect([seated(room).length, rowsOf(room).length]).toEqual([hours === 0 ? 2 : 1, 2]);
    await room.comeBack(second);
    expect(seated(room)).toEqual(['p1 Ana', 'p2 Ana 2']);
  });

  test('are asked which offline student they are, and nothing changes until they answer', async () => {
    const room = await open();
    const students = [await room.join('Ana'), await room.join('Ana'), await room.join('Ben', '7')];
    await room.join('Ana');
    for (const student of students) student.disconnect();
    expect(await askToJoin(room, 'ana')).toMatchObject({
      reason: 'namesake',
      values: { names: 'Ana\nAna 2' },
    });
    expect(await askToJoin(room, 'Cleo', '7')).toMatchObject({ values: { names: 'Cleo' } });
    expect(seated(room)).toEqual(['p1 Ana', 'p2 Ana 2', 'p3 Ben', 'p4 Ana 3']);
    expect(await askToJoin(room, 'Ben', '7')).toMatchObject({ ok: true, name: 'Ben' });
    await room.join('Ana 2', undefined, true);
    expect(seated(room)).toEqual(['p1 Ana', 'p4 Ana 3', 'p5 Ben', 'p6 Ana 2']);
  });

  test.each([undefined, '7'])(
    'who say no have a row of their own, also a week later, with the ID %s',
    async (id) => {
      const room = await open();
      await room.join('Ana', id);
      await room.later(7 * 24);
      await room.join('Ana', id, false);
      expect(rowsOf(room)).toEqual(['Ana', 'Ana 2']);
    },
  );
});

test('a namesake whose phone slept keeps her name, seat and vote, and a row of her own', async () => {
  const room = await open();
  const first = await room.join('Ana');
  await room.cue({ kind: 'ask', question: POLL });
  await room.vote(first, 0);
  first.disconnect();
  const second = await room.join('Ana', undefined, false);
  await room.vote(second, 1);
  await room.pass(300);
  expect(room.wall.question.answered).toEqual({ count: 2, of: 2 });
  await room.comeBack(first);
  expect(room.wall.question.answered).toEqual({ count: 2, of: 2 });
  await room.pass(61_000);
  first.disconnect();
  await room.pass(300);
  expect(seated(room)).toEqual(['p1 Ana', 'p2 Ana 2']);
  expect(rowsOf(room)).toEqual(['Ana', 'Ana 2']);
});

test('the teacher is told of a new address, and can free the seats of those who came back under other names', async () => {
  const room = await open();
  await room.join('Ana');
  const [from, to] = [room.origin, 'http://10.0.0.5:3000'];
  room.origin = to;
  await room.later(1);
  await room.join('Anita');
  await room.pass(300);
  expect(room.teacher.latest['address-change']).toEqual({ change: { from, to } });
  await room.cue({ kind: 'accept-address' });
  expect([room.teacher.latest['address-change'], seated(room)]).toEqual([{ change: null }, ['p2 Anita']]);
});

describe.each(['leaves', 'loses their phone'])('someone who %s and votes again counts once', (how) => {
  async function joinAgain(room: VirtualClass, student: Screen): Promise<Screen> {
    const name = room.classroom.stored.roster.nameOf(student.person);
    if (how === 'leaves') await room.settle(student.send('leave', { keepMarks: true }));
    student.disconnect();
    const again = await room.join(name, undefined, true);
    await room.pass(300);
    return again;
  }

  test('in the shop', async () => {
    const shop = await ShoppingClass.open(3, 5);
    const design = (student: Screen, choice: string) =>
      shop.send(student, { kind: 'design', design: byFeature(() => choice) });
    for (const [i, student] of shop.room.students.entries()) await design(student, i < 2 ? 'ap' : 'cp');
    await design(await joinAgain(shop.room, shop.room.students[2]), 'cp');
    await shop.move('warm-up');
    expect(shop.view).toMatchObject({ designs: 3, tally: { stock: { ap: 2, cp: 1, choice: 'ap' } } });
  });

  test('in the prediction about reads', async () => {
    const room = await VirtualClass.open({ form: { ...setupForm(READS_SETUP, 2), overflow: 'share' } }, 2);
    await room.cue({ kind: 'round', act: 1, round: 1, move: 'predict' });
    const request = { kind: 'predict', prediction: 'stale-error' };
    const predict = (student: Screen) =>
      room.settle(student.send('round-request', { act: 1, round: 1, request }));
    for (const student of room.students) await predict(student);
    await predict(await joinAgain(room, room.students[0]));
    await room.pass(300);
    expect(room.wall.latest['round'].round.content.voters).toBe(2);
    await room.settle(room.teacher.send('command', { ref: newRef(), command: CUT }));
    await room.pass(300);
    expect(room.wall.latest['round'].round).toMatchObject({ phase: 'paint', content: { voters: 2 } });
  });
});

test.each([
  ['a namesake', false, 3],
  ['a returning student', true, 2],
])('no design is lost to %s', async (_, returning, students) => {
  const shop = await ShoppingClass.open(2, 5);
  const { room } = shop;
  for (const student of room.students)
    await shop.send(student, { kind: 'design', design: byFeature(() => 'ap') });
  room.students[0].disconnect();
  await room.join('Student 1', undefined, returning);
  await shop.move('warm-up');
  expect([seated(room).length, shop.view.tally.stock.ap]).toEqual([students, 2]);
});

test('each choice of an unfinished design outlasts a restart and counts, and the class’s choices complete it', async () => {
  const shop = await ShoppingClass.open(2, 5);
  const [slow, quick] = shop.room.students;
  await shop.send(slow, { kind: 'draft', draft: { price: 'cp' } });
  await shop.send(slow, { kind: 'draft', draft: { stock: 'ap' } });
  await shop.send(quick, { kind: 'draft', draft: byFeature(() => 'ap') });
  await shop.room.restart('kill');
  expect(viewOf(shop.room.reload(slow))).toMatchObject({ design: null, draft: { price: 'cp', stock: 'ap' } });
  await shop.move('warm-up');
  expect(shop.view).toMatchObject({ designs: 1, tally: { stock: { ap: 2, cp: 0 }, card: { ap: 1, cp: 0 } } });
  expect(viewOf(slow).design).toEqual({ price: 'cp', review: 'ap', stock: 'ap', card: 'ap' });
});
