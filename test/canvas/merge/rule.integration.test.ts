import { expect, test } from 'vitest';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { MERGE_RULES } from '#shared/boards/canvas/merge/model.ts';
import { CUT, HEAL } from '../../support/guided-run.ts';
import { groupOf, PaintingClass, viewOf } from '../painting-class.ts';
import { sweepCases } from '../../support/sweep.ts';
import {
  boardOf,
  choose,
  mergeOf,
  mergeRequests,
  ownersOf,
  pairOf,
  rivalsAt,
  startMerge,
} from './merging-class.ts';

const voteFor = (student, rule) =>
  student.send('answer', { question: viewOf(student).votes[0].number, choice: MERGE_RULES.indexOf(rule) });

test('the vote outlasts a cut and a restart, takes in a latecomer, and its rule works cell by cell', async () => {
  const { painting, room, a, b } = await rivalsAt([8, 9, 10]);
  await Promise.all([painting.move('vote-rule'), painting.move('vote-rule')]);
  await room.settle(
    Promise.all([voteFor(a, 'first-painter'), voteFor(b, 'first-painter'), voteFor(b, 'last-painter')]),
  );
  await painting.command(CUT);
  await painting.command(HEAL);
  await room.restart('kill');
  const latecomer = await room.join();
  await room.pass(300);
  expect(mergeOf(latecomer)).toMatchObject({ step: 'vote', pair: null, cost: { open: 0 } });
  expect(await room.settle(voteFor(latecomer, 'last-painter'))).toEqual({ ok: true });

  await painting.move('auto-merge');
  expect(painting.round.votes).toMatchObject([{ about: 'merge-rule', isOpen: false, counts: [1, 2, 0] }]);
  expect(await room.settle(voteFor(a, 'larger-side'))).toMatchObject({ ok: false, code: 'refused' });
  await room.until(() => boardOf(painting).cellsLeft === 2);
  await room.restart('kill');
  await room.until(() => boardOf(painting).cellsLeft === 0);
  await room.pass(1000);
  expect(mergeRequests(painting).map(({ value }) => value)).toEqual(Array(3).fill(`B ${b.person}`));
  expect(mergeOf(a)).toMatchObject({
    ruling: { rule: 'last-painter', basis: 'most-votes' },
    cost: { kept: 0, lost: 3 },
  });
  expect(boardOf(painting).costs).toEqual([
    { group: 'A', kept: 0, lost: 3, open: 0 },
    { group: 'B', kept: 3, lost: 0, open: 0 },
  ]);
  expect(room.classroom.stored.questions.current.asked.at(-1).grades).toEqual({});
});

test('a stored merge that handed out every cell finishes by the rule', async () => {
  const { painting, room, a, b } = await rivalsAt([8, 9, 10]);
  const { id } = room.classroom;
  const { sides } = room.medium;
  const current = JSON.parse(serializeClassroomFile(parseClassroomFile(sides.get(id), id)));
  const file = {
    ...current,
    version: 3,
    lessons: undefined,
    sequence: undefined,
    plan: undefined,
    highestPerson: undefined,
  };
  file.acts[0].cellMerge.handsOutAll = true;
  delete file.acts[0].cutTimes;
  sides.set(id, JSON.stringify(file));
  await room.restart('kill');
  await room.settle(Promise.all([choose(a, b), choose(b, b)]));
  await room.pass(20_000);
  expect(room.students.flatMap((student) => viewOf(student).merge ?? [])).toEqual([]);
  await painting.move('auto-merge');
  await room.pass(3000);
  expect([8, 9, 10].map((cell) => ownersOf(painting, cell))).toEqual(
    [b, a, a].map(({ person }) => [[person]]),
  );
  expect(sides.get(id)).not.toContain('handsOutAll');
});

test.each(sweepCases([4, 30, 120], (size) => size < 120))(
  '%i students merge in pairs, and the larger side takes the rest',
  async (size) => {
    const painting = await PaintingClass.open('vector-clock', size);
    const { room } = painting;
    await painting.command(CUT);
    await painting.tap(size === 4 ? 25_000 : 8000);
    await startMerge(painting);
    const disputed = boardOf(painting).cellsLeft;
    const paired = room.students.filter((student) => pairOf(student) !== null);
    const byValue = (value) => room.students.find(({ person }) => value.endsWith(` ${person}`));
    for (const student of paired) {
      const students = pairOf(student).rivals.flatMap(({ value }) => byValue(value) ?? []);
      expect(students).toContain(student);
      for (const rival of students) expect(pairOf(rival).cell).toBe(pairOf(student).cell);
    }
    // Nobody is left out whose rival is free too.
    const freeRivals = room.students
      .filter((student) => pairOf(student) === null)
      .flatMap((student) => viewOf(student).results.filter(({ fate }) => fate === 'conflicting'))
      .filter(({ versions }) => versions.every((value) => !paired.includes(byValue(value))));
    expect([paired.length > size / 4, freeRivals]).toEqual([true, []]);

    // Everybody taps twice in the same instant. In every other cell, each insists on their own version.
    const choices = paired.flatMap((student) => {
      const { cell, rivals } = pairOf(student);
      const keeper = cell % 2 === 0 ? student : rivals.map(({ value }) => byValue(value)).find(Boolean);
      return [choose(student, keeper), choose(student, keeper)];
    });
    expect((await room.settle(Promise.all(choices))).filter(({ ok }) => !ok)).toEqual([]);
    await room.restart('kill');
    await room.until(() => boardOf(painting).pairs.open === 0);
    await room.pass(600);
    for (const student of paired) {
      const { cell, rivals, stage } = pairOf(student);
      const chosen = [...new Set(rivals.map(({ choice }) => choice.split(' ')[1]))].sort();
      expect([stage, ownersOf(painting, cell)]).toEqual([
        chosen.length > 1 ? 'conflict' : 'settled',
        [chosen],
      ]);
    }

    const left = boardOf(painting).cellsLeft;
    expect(left).toBe(disputed - boardOf(painting).pairs.settled);
    await painting.move('vote-rule');
    const ruleOf = (student) => (groupOf(student) === 'B' || size === 4 ? 'larger-side' : 'first-painter');
    await room.settle(Promise.all(room.students.map((student) => voteFor(student, ruleOf(student)))));
    const before = mergeRequests(painting).length;
    const atStake = room.students.map((student) => mergeOf(student).cost.open);
    await painting.move('auto-merge');
    await room.until(() => boardOf(painting).cellsLeft === 0, 15_000);
    await room.pass(1000);
    const ruled = mergeRequests(painting).slice(before);
    const losses = (student) =>
      painting.strokes.filter(
        (stroke) =>
          stroke.class === 'ok' &&
          stroke.value.endsWith(` ${student.person}`) &&
          ruled.some(({ key, value }) => key === stroke.key && value !== stroke.value),
      ).length;
    expect(ruled).toHaveLength(left);
    expect(room.students.map((student) => mergeOf(student).cost)).toEqual(
      room.students.map((student, i) => ({
        kept: atStake[i] - losses(student),
        lost: losses(student),
        open: 0,
      })),
    );
    const [smaller, larger] = boardOf(painting).costs;
    expect([smaller.lost > larger.lost, smaller.kept + larger.kept]).toEqual([true, left]);
    expect(room.errors).toEqual([]);
  },
);
