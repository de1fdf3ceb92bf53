import { expect, test } from 'vitest';
import { PaintingClass, viewOf } from '../painting-class.ts';
import { boardOf, choose, mergeOf, mergeRequests, ownersOf, pairOf, rivalsAt } from './merging-class.ts';

/* The cue `merge` without `pairsOnly`, as programs of 0.5.0 and 0.6.0 send it. */

const CELLS = [10, 11, 12];
const cueMerge = ({ room }: PaintingClass) => room.cue({ kind: 'canvas', move: 'merge', picture: 1 });
const send = (student, cell: number, keep: string) => student.send('merge-cell', { picture: 1, cell, keep });

async function mergeAllCells() {
  const painting = await PaintingClass.inPartition('vector-clock');
  const [a, b] = await painting.paintOnBothSides(...CELLS);
  await painting.healAndReveal();
  expect(await cueMerge(painting)).toEqual({ ok: true });
  const [bystander] = painting.room.students.filter((one) => one !== a && one !== b);
  return { painting, room: painting.room, a, b, bystander };
}

/** These students answer each task until no cell is left. Returns the tasks, and how long that took. */
async function answerTasks(painting: PaintingClass, students, versionOf: (student) => number) {
  const tasks = [];
  let ms = 0;
  for (; boardOf(painting).cellsLeft > 0 && ms < 60_000; ms += 500) {
    for (const student of students) {
      const { merge } = viewOf(student);
      if (merge === null) continue;
      tasks.push(merge);
      void send(student, merge.cell, merge.versions[versionOf(student)]);
    }
    await painting.room.pass(500);
  }
  return { tasks, ms };
}

test.each([
  ['everybody', 9000],
  ['one painter', 24_000],
  ['a student who painted nothing', 24_000],
])('if %s answers, every cell is merged within %i ms, and none by the rule', async (who, limitMs) => {
  const { painting, room, a, b, bystander } = await mergeAllCells();
  const students = who === 'everybody' ? room.students : [who === 'one painter' ? a : bystander];
  expect((await answerTasks(painting, students, () => 1)).ms).toBeLessThanOrEqual(limitMs);
  await room.pass(2000);
  expect(CELLS.map((cell) => ownersOf(painting, cell))).toEqual(CELLS.map(() => [[b.person]]));
  expect(room.students.map((one) => viewOf(one).merge)).toEqual([null, null, null, null]);
  expect([mergeRequests(painting).length, mergeOf(a).cost]).toEqual([3, { kept: 0, lost: 0, open: 0 }]);
  expect(room.errors).toEqual([]);
});

test('students who always disagree still finish, because one of them settles a repeated conflict', async () => {
  const { painting, room } = await mergeAllCells();
  const { tasks } = await answerTasks(painting, room.students, (one) =>
    Number(painting.on('B').includes(one)),
  );
  await room.pass(2000);
  await answerTasks(painting, room.students, () => 0);
  expect([boardOf(painting).cellsLeft, tasks.some(({ isRepeat }) => isRepeat)]).toEqual([0, true]);
});

test('anybody may merge an open cell at once, but not a merged one or one that a pair is deciding', async () => {
  const { painting, room, a, b, bystander } = await mergeAllCells();
  const [ofA, ofB] = viewOf(a).merge.versions;
  await room.settle(choose(a, a));
  expect(await room.settle(send(bystander, 10, ofB))).toMatchObject({ reason: 'cell-decided' });
  expect(await room.settle(send(bystander, 11, 'C p9'))).toMatchObject({ reason: 'unknown-version' });
  expect(await room.settle(send(bystander, 11, ofB))).toEqual({ ok: true });
  expect(await room.settle(send(a, 11, ofA))).toMatchObject({ reason: 'cell-decided' });
  await painting.move('auto-merge');
  await room.pass(3000);
  expect(CELLS.map((cell) => ownersOf(painting, cell))).toEqual([a, b, a].map(({ person }) => [[person]]));
});

test('rivals who answer in time decide together, and the vote ends the handing out', async () => {
  const { painting, room, a, b } = await mergeAllCells();
  const tasks = () => room.students.flatMap((one) => viewOf(one).merge ?? []);
  await room.settle(choose(a, a));
  await room.pass(9000);
  await room.settle(choose(b, b));
  await room.pass(4000);
  expect([pairOf(a).stage, tasks()]).toEqual(['conflict', []]);
  await room.pass(3000);
  expect(tasks()).not.toEqual([]);
  await painting.move('vote-rule');
  expect(tasks()).toEqual([]);
});

test('a restart keeps the kind of merge, whatever a later cue asks for', async () => {
  const all = await mergeAllCells();
  await all.room.restart('kill');
  await all.painting.move('merge');
  await answerTasks(all.painting, all.room.students, () => 0);
  expect(boardOf(all.painting).cellsLeft).toBe(0);

  const pairs = await rivalsAt(CELLS);
  await pairs.room.restart('kill');
  await cueMerge(pairs.painting);
  await answerTasks(pairs.painting, pairs.room.students, () => 0);
  expect(boardOf(pairs.painting).cellsLeft).toBe(2);
});
