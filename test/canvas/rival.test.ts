import { expect, test } from 'vitest';
import { guideStepOf } from '#client/src/pages/solo/live-class/boards/canvas/steps.ts';
import { assess } from '#shared/analysis/situation.ts';
import { stencilCells } from '#shared/boards/canvas/stencils.ts';
import { CUT } from '../support/guided-run.ts';
import { PaintingClass, viewOf } from './painting-class.ts';

async function aloneInPartition(system: string, ...moves: string[]): Promise<PaintingClass> {
  const painting = await PaintingClass.open(system, 1);
  for (const move of [...moves, 'predict']) await painting.move(move);
  await painting.command(CUT);
  return painting;
}

test.each([
  ['last-write-wins', 'lost'],
  ['vector-clock', 'conflicting'],
])(
  'on %s, a rival waits for a slow student and paints their cell, even outside its shape',
  async (system, fate) => {
    const painting = await aloneInPartition(system, 'add-rival');
    const [student] = painting.room.students;
    await painting.room.pass(25_000);
    expect(painting.strokes).toEqual([]);

    const { size } = painting.round.picture;
    const cell = stencilCells('house', size).find((one) => !stencilCells('heart', size).includes(one));
    expect(await painting.paint(student, cell)).toEqual({ ok: true });
    await painting.room.pass(9000);
    await painting.healAndReveal();
    await painting.room.pass(500);

    expect(viewOf(student).results).toMatchObject([{ cell, answer: 'yours', fate, rival: 'B' }]);
    expect(painting.strokes.length).toBeGreaterThan(25);
  },
);

test('the next round keeps the rival', async () => {
  const painting = await aloneInPartition('etcd', 'add-rival');
  expect(await painting.room.cue({ kind: 'ready-setup', setup: 'split-brain' })).toEqual({ ok: true });
  await painting.room.pass(500);
  expect(painting.round).toMatchObject({ phase: 'predict', hasRival: true });
});

test('without a rival, bots do not wait for ever', async () => {
  const painting = await aloneInPartition('last-write-wins');
  await painting.room.pass(5000);
  expect(painting.strokes.length).toBeGreaterThan(0);
});

test('the guide offers the heal only once the student has an answer, and repeats a round without harm', async () => {
  const painting = await PaintingClass.open('etcd', 1);
  const step = () => {
    const { round: canvas, simulation } = painting;
    return guideStepOf({
      canvas,
      simulation,
      situation: assess(simulation),
      node: 'n1',
      hasPredicted: false,
    });
  };
  for (const move of ['add-rival', 'predict']) await painting.move(move);
  expect(step()).toEqual({ prompt: 'predict', action: null });
  await painting.room.pass(5000);
  await painting.command(CUT);
  await painting.healAndReveal();
  expect(step()).toEqual({ prompt: 'harmless', action: { kind: 'predict' } });

  await painting.move('predict');
  await painting.command(CUT);
  await painting.room.pass(12_000);
  expect(step()).toEqual({ prompt: 'paint', action: null });
  await painting.paint(painting.room.students[0], 24);
  await painting.room.pass(1000);
  expect(step()).toEqual({ prompt: 'keepPainting', action: null });
  await painting.room.pass(7500);
  expect(step()).toEqual({ prompt: 'heal', action: { kind: 'heal' } });
  await painting.healAndReveal();
  expect(step()).toMatchObject({ prompt: 'turnedAway', action: { setup: { id: 'split-brain' } } });
});
