import { expect, test } from 'vitest';
import { readingTimesOf } from '#client/src/features/slow-motion/reading-time.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { HEAL, request } from '../support/guided-run.ts';

const stage = new SteppedStage();

test('the wall shows siblings whole in each of three groups', async () => {
  const groups = { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5', 'n6'] };
  const opened = await stage.open({ system: 'vector-clock', workload: 'key-value', nodes: 6, groups });
  const teacher = await teach(stage, opened);
  const wall = await opened.wall();
  for (const node of ['n1', 'n3']) await teacher.command({ kind: 'isolate', node });
  for (const [node, value] of Object.entries({ n5: 'green', n1: 'purple', n3: 'orange' }))
    await teacher.command(request(node, 'write', 'colour', value));
  await teacher.command(HEAL);
  await stage.clock.pass(20_000);
  const { act, round } = teacher.line.all('round').at(-1);
  await teacher.cue({ kind: 'round', act, round: round.number, move: 'reveal' });
  await teacher.cue({ kind: 'slow-motion', request: 'n3-1' });
  const { steps } = teacher.line.all('slow-motion').at(-1).slowMotion.shown.journey;
  await teacher.cue({ kind: 'slow-motion-step', step: steps.length - 1 });
  await wall.getByRole('heading', { name: 'kept side by side' }).waitFor();

  const values = wall.locator('[data-copies] bdi');
  await expect.poll(() => values.count()).toBe(9);
  const clipped = await values.evaluateAll((all) =>
    all
      .filter((value) => {
        const [own, card] = [value, value.closest('[data-copies]')].map((one) => one.getBoundingClientRect());
        const isOutside =
          own.left < card.left || own.right > card.right || own.top < card.top || own.bottom > card.bottom;
        return isOutside || value.scrollWidth > value.clientWidth;
      })
      .map(({ textContent }) => textContent),
  );
  expect(clipped).toEqual([]);
});

test('a console gives each step of a slow motion the time to read it', async () => {
  const opened = await stage.open({ system: 'vector-clock', workload: 'key-value', nodes: 4 });
  const teacher = await teach(stage, opened);
  await teacher.command({ kind: 'isolate', node: 'n1' });
  for (const [node, value] of Object.entries({ n1: 'purple', n3: 'orange' }))
    await teacher.command(request(node, 'write', 'colour', value));
  await teacher.command(HEAL);
  await stage.clock.pass(10_000);
  const { act, round } = teacher.line.all('round').at(-1);
  await teacher.cue({ kind: 'round', act, round: round.number, move: 'reveal' });
  await teacher.cue({ kind: 'slow-motion', request: 'n1-1' });
  const shown = () => teacher.line.all('slow-motion').at(-1).slowMotion.shown;
  expect(shown()).not.toHaveProperty('stepMs');

  await opened.console();
  await expect.poll(() => shown().stepMs).toEqual(readingTimesOf(shown().journey));
});
