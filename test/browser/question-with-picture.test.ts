import { expect, test } from 'vitest';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { sweepCases } from '../support/sweep.ts';
import { SweptClass } from './swept-class.ts';

const stage = new SteppedStage();
const choices = (...texts: string[]) => texts.map((text) => ({ text }));
const SHORT = { text: 'How many groups can still write?', choices: choices('0', '1', '2') };
const NUMBER = { text: 'How many nodes have stored the write?', number: { min: 0, max: 100 } };
const LONG = {
  text: 'Look at the cells that both groups have painted since the network was cut, and think about what each node knew when it answered. Which of these statements describes what will happen to those cells once the network has been healed?',
  choices: choices(
    'Each cell keeps the stroke that was painted first, and the other painter is told',
    'Each cell keeps the stroke with the later timestamp, and nobody is told',
    'Both strokes are kept until somebody chooses',
    'The larger group keeps every cell',
    'Both strokes are thrown away',
  ),
};

/** Checks the wall during the vote and after it. `picture` selects what must stay in sight. */
async function askAbout(room: SweptClass, question: { text: string }, key: number, picture: string) {
  await room.teacher.cue({
    kind: 'ask',
    question: { ...question, keepsPicture: true },
    key,
    interrupts: true,
  });
  await room.vote();
  for (const wall of room.walls) await wall.locator(`[data-inset] ${picture}`).first().waitFor();
  await room.check('question', `${room.students.length} of ${room.students.length} answered`);
  await room.teacher.cue({ kind: 'reveal' });
  await room.check('answer', '✓');
  await room.wall.locator(`[data-inset] ${picture}`).first().waitFor();
  await room.teacher.cue({ kind: 'dismiss' });
  await room.wall.locator('[data-inset]').waitFor({ state: 'detached' });
}

test.each([5, ...sweepCases([120], () => false)])(
  'a question keeps the canvas of %i students',
  async (size) => {
    const [setup, steps] = ['split-brain', ['split-brain', 'compare']] as const;
    const room = await SweptClass.open(stage, 'asked canvas', setupForm(setupOf(setup), 0), size);
    await room.teacher.cue({ kind: 'ready-setup', setup, steps });
    await room.pass(4000);
    await room.check('warm-up', 'Painting together');
    await room.moveCanvas('predict');
    await room.teacher.command(CUT);
    await room.paint();
    await room.check('cut', 'promised to two people');
    await askAbout(room, LONG, 1, ':is(svg, canvas)');
    await room.teacher.command(HEAL);
    await room.pass(11_000);
    await room.moveCanvas('reveal');
    await askAbout(room, SHORT, 2, ':is(svg, canvas)');
    await room.moveCanvas('compare');
    await stage.clock.until('the comparison', () => room.canvas.comparison !== null);
    await room.check('comparison', 'The system of this round');
  },
);

test('a question keeps a lesson’s picture, without the lesson’s own choices', async () => {
  const opened = await stage.open({ lesson: '01-who-may-write' });
  const teacher = await teach(stage, opened);
  const wall = await opened.wall();
  const phone = await opened.student('Ana');
  await teacher.nextUntil(() => teacher.view().slide.content.kind === 'question');
  await wall.getByText('Nothing: not served').waitFor();
  await teacher.cue({ kind: 'ask', question: { ...NUMBER, keepsPicture: true }, key: 2, interrupts: true });
  await wall.locator('[data-inset]').getByText('n5').first().waitFor();
  await expect.poll(() => wall.getByText('Nothing: not served').count()).toBe(0);
  await phone.getByRole('textbox').fill('2');
  await stage.clock.request(() => phone.getByRole('button', { name: 'Answer', exact: true }).click());
  await teacher.cue({ kind: 'reveal' });
  for (const page of [wall, phone]) await page.getByText('The answer is 2').waitFor();
  await wall.locator('li.right').getByText('2', { exact: true }).waitFor();
  await teacher.cue({ kind: 'dismiss' });
  await wall.getByText('Nothing: not served').waitFor();
});

test('a question keeps the cluster of free play', async () => {
  const room = await SweptClass.open(stage, 'asked free-play', { system: 'etcd', nodes: 5 }, 5);
  await room.pass(5000);
  await room.teacher.command(CUT);
  await room.everybody(({ line }) =>
    line.request('operate', { ref: newRef(), request: { kind: 'write', key: 'colour', value: 'red' } }),
  );
  await room.pass(11_000);
  await askAbout(room, SHORT, 1, 'svg');
});
