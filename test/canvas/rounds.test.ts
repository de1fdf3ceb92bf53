import { describe, expect, test } from 'vitest';
import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
import { panelsOf } from '#shared/boards/canvas/panels.ts';
import { roundCutOf } from '#shared/boards/canvas/round-record.ts';
import { stencilCells, stencilOf } from '#shared/boards/canvas/stencils.ts';
import { strokesIn } from '#shared/boards/canvas/strokes.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { newRef } from '../teaching/virtual-class.ts';
import { PaintingClass, refusal, viewOf } from './painting-class.ts';

const fatesOf = (student) => viewOf(student).results.map(({ fate }) => fate);

describe('a stroke', () => {
  test('is refused outside the round, the grid and the budget', async () => {
    const painting = await PaintingClass.open('last-write-wins', 2);
    const [student] = painting.room.students;
    expect(await painting.paint(student, 0)).toEqual(refusal('Painting is closed'));
    expect(painting.round.phase).toBe('lobby');
    await painting.move('clear');
    const { picture, budget } = viewOf(student);
    expect(await painting.paint(student, 0, 0)).toEqual(refusal('Painting is closed'));
    expect(await painting.paint(student, picture.size ** 2)).toEqual(refusal('outside the picture'));
    const burst = await Promise.all([0, 0, 1, 2, 3, 4, 5].map((cell) => painting.paint(student, cell)));
    expect(burst.filter(({ ok }) => ok)).toHaveLength(budget + 1);
    expect(burst.at(-1)).toEqual(refusal('used all your strokes'));
    const request = { kind: 'write', key: painting.strokes[0].key, value: 'mine' };
    expect(await student.send('operate', { ref: newRef(), request })).toEqual(refusal('by painting'));
    expect(painting.strokes).toHaveLength(budget);
  });

  test('has to wait for a new cluster to elect its first leader', async () => {
    const painting = await PaintingClass.open('etcd', 1, 3);
    const { room } = painting;
    await room.cue({
      kind: 'act',
      forms: [{ system: 'etcd', workload: 'canvas', seed: 1 }],
      overflow: 'share',
    });
    expect(await painting.paint(room.students[0], 3)).toMatchObject({ code: 'too-fast' });
    await room.pass(3000);
    expect(await painting.paint(room.students[0], 3)).toEqual({ ok: true });
  });

  test('is not spent at a crashed node', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    await painting.command({ kind: 'crash', node: 'n1', disk: 'kept' });
    expect(await painting.paint(painting.room.at('n1'), 3)).toEqual(refusal('node is down'));
    expect(painting.strokes).toEqual([]);
  });

  test('outlasts restarts with its budget and its result, and its retry is acknowledged after the round', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    const cells = Array.from({ length: painting.round.budget }, (_, i) => i + 1);
    const [a, b] = await painting.paintOnBothSides(...cells);
    await painting.room.restart('kill');
    expect(await painting.paint(a, 0)).toEqual(refusal('used all your strokes'));
    await painting.heal();
    expect(await painting.paint(a, 5)).toEqual({ ok: true });
    expect(await painting.paint(painting.on('A')[1], 9)).toEqual(refusal('Painting is closed'));
    expect([viewOf(a).results, a.latest['fates'], a.question.is]).toEqual([null, undefined, 'closed']);
    await painting.move('reveal');
    await painting.room.restart('kill');
    expect(fatesOf(painting.room.reload(a))).toEqual(cells.map(() => 'lost'));
    expect(viewOf(b).results[0]).toMatchObject({ fate: 'kept', rival: 'A' });
    expect(painting.strokes).toHaveLength(2 * cells.length);
  });
});

describe('the teacher', () => {
  test('cannot skip ahead, and gets one picture and one question from a double click', async () => {
    const painting = await PaintingClass.open('etcd', 4, 5);
    expect(await painting.tryMove('reveal')).toEqual(refusal('cut and heal'));
    expect(await painting.tryMove('compare')).toEqual(refusal('reveal the result first'));
    await Promise.all([painting.tryMove('predict', 0), painting.tryMove('predict', 0)]);
    expect([painting.round.picture.number, painting.room.wall.question.number]).toEqual([1, 1]);
    await painting.command(CUT);
    await painting.room.pass(20_000);
    await painting.paintOnBothSides(1);
    await painting.room.settle(painting.room.teacher.send('command', { ref: newRef(), command: HEAL }));
    expect(await painting.tryMove('reveal')).toEqual(refusal('catching up'));
  });

  test('can cut in the warm-up, three ways, and again after healing too soon', async () => {
    const painting = await PaintingClass.open('last-write-wins', 3, 3);
    await painting.move('clear');
    for (const command of [CUT, HEAL, CUT, { kind: 'isolate', node: 'n3' }]) await painting.command(command);
    expect(painting.round).toMatchObject({ phase: 'paint', picture: { number: 2 } });
    for (const student of painting.room.students) await painting.paint(student, 7);
    await painting.room.pass(300);
    const { panels } = panelsOf(painting.simulation, painting.round.picture, false);
    expect(panels.map(({ name, cells }) => [name, cells[7]])).toEqual([
      ['A', ['A p1']],
      ['B', ['B p2']],
    ]);
    expect(roundCutOf(painting.simulation).sides).toEqual(['A', 'n2', 'n3']);
    await painting.healAndReveal();
    expect(painting.headline.text).toBe('2 strokes were confirmed, then lost.');
  });

  test('can cut six ways, and the story names every side', async () => {
    const painting = await PaintingClass.open('last-write-wins', 6, 6);
    await painting.move('clear');
    for (const node of ['n1', 'n2', 'n3', 'n4', 'n5']) await painting.command({ kind: 'isolate', node });
    expect(roundCutOf(painting.simulation).sides).toHaveLength(6);
  });

  test('loses no mark by asking another question and moving on without the reveal', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    await painting.paintOnBothSides(1);
    await painting.room.cue({
      kind: 'ask',
      question: { text: 'Ready?', choices: [{ text: 'Yes' }, { text: 'No' }] },
    });
    await painting.heal();
    await painting.room.cue({ kind: 'act', forms: [{ system: 'etcd', nodes: 5 }], overflow: 'share' });
    const [prediction] = painting.room.classroom.stored.questions.current.asked;
    expect(Object.values(prediction.grades)).toMatchObject([{ right: 2 }]);
  });

  test('has bots that wait for a slow student', async () => {
    const painting = await PaintingClass.open('last-write-wins', 1);
    await painting.command(CUT);
    await painting.room.pass(8000);
    expect(painting.strokes).toHaveLength(11);
    for (const cell of [0, 6]) await painting.paint(painting.room.students[0], cell);
    await painting.room.pass(4000);
    expect(painting.strokes).toHaveLength(24);
  });

  test('sees a whole round alone, with bots that finish both shapes and paint nothing else', async () => {
    const painting = await PaintingClass.open('last-write-wins', 0);
    await painting.command(CUT);
    await painting.room.pass(12_000);
    const { picture } = painting.round;
    const strokes = strokesIn(painting.simulation.world.operations, picture);
    for (const group of ['A', 'B'])
      expect(new Set(strokes.flatMap((stroke) => (stroke.group === group ? stroke.cell : [])))).toEqual(
        new Set(stencilCells(stencilOf(group), picture.size)),
      );
    expect(painting.headline.term).toBe('Split brain');
  });
});

test('the ending blames the partition only for what its control does not have', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  await Promise.all(painting.on('B').map((student) => student.send('paint', { picture: 1, cell: 4 })));
  await painting.room.pass(300);
  expect(painting.headline.term).toBe('Partition');
  await painting.healAndReveal();
  const { runs } = await painting.compare();
  expect(runs.map(({ control }) => control.promisedTwice)).toEqual([0, 1, 1]);
  expect(runs.map(sacrificeOf)).toEqual([null, null, null]);
  await painting.room.restart('kill');
  await painting.command({ kind: 'end' });
  expect(painting.room.wall.latest['ending'].comparison.runs).toEqual(runs);
});
