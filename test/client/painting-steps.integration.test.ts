import { expect, test } from 'vitest';
import { systemOrigin } from '#client/src/features/boards/canvas/comparison/comparison-text.ts';
import { t as notes } from '#client/src/features/teaching-notes/canvas/messages.ts';
import { whereaboutsOf } from '#client/src/features/wall/round/whereabouts.ts';
import { canvasContextOf, canvasSequence } from '#client/src/pages/console/activities/canvas/sequence.ts';
import { lessonStep } from '#client/src/pages/console/activities/round/steps.ts';
import { roundRows } from '#client/src/pages/plan/round-rows.ts';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { findLiveRound } from '#shared/lessons/courses.ts';
import { InterruptedClass } from './interrupted-class.ts';

/** Presses the large button to the end of the steps, and returns what the screens said on the way. */
async function play(steps: string[]) {
  const [setup] = steps;
  const taught = await InterruptedClass.open({ ...setupForm(setupOf(setup), 0), setup, steps });
  const said = { wall: new Set(), console: new Set(), buttons: new Set(), strip: new Set() };
  for (await taught.waitForButton(); ; await taught.waitForButton()) {
    const { activity, wall, clusterConsole } = taught;
    said.wall.add(whereaboutsOf(wall.classroom, wall.live).where[0]);
    said.console.add(activity.title);
    for (const { label } of [activity.buttons.main, ...activity.buttons.moves]) said.buttons.add(label);
    if (JSON.stringify(taught.classroom.steps).includes('compare')) said.strip.add(activity.title);
    const isFinished = canvasSequence(canvasContextOf(clusterConsole)).name === 'finished';
    if (
      isFinished &&
      (taught.classroom.phase === 'compare' ||
        activity.buttons.main.label === lessonStep(clusterConsole).label)
    )
      return {
        taught,
        wall: [...said.wall],
        titles: [...said.console],
        buttons: [...said.buttons],
        compared: [...said.strip],
      };
    await taught.takeNextStep();
  }
}

test('round 2 alone has a warm-up and no number, and leads on without a comparison', async () => {
  const { wall, titles, buttons, compared } = await play(['split-brain']);
  expect([wall, titles, compared]).toEqual([['Painting together'], ['Split brain'], []]);
  expect(buttons).toContain('Next: predict');
  expect(buttons.join()).not.toMatch(/Compare|Vote:|Merging/);
});

test('rounds 1 and 3 are numbered 1 and 2', async () => {
  const { wall, titles, buttons } = await play(['quorum-loss', 'merge']);
  expect(wall).toEqual(['Round 1 of 2', 'Round 2 of 2']);
  expect(titles).toEqual(['Round 1: Losing the quorum', 'Round 2: Merging a conflict']);
  expect(buttons.join()).not.toMatch(/Compare|Split brain/);
});

test('a comparison after one round names no other, and its notes introduce the systems', async () => {
  const { taught, compared } = await play(['split-brain', 'compare']);
  expect(compared).toEqual(['Split brain']);
  expect(taught.activity.notes[0].text).toContain(notes('compare.systems'));
  const { paintingSteps } = taught.wall.classroom.canvas;
  expect(CANVAS_SETUPS.map((setup) => systemOrigin(setup, paintingSteps))).toEqual([
    'Another system',
    'The system of this round',
    'Another system',
  ]);
});

test.each([
  [['split-brain'], ['Split brain']],
  [['merge', 'compare'], ['Merging a conflict']],
  [
    ['split-brain', 'merge'],
    ['Round 1: Split brain', 'Round 2: Merging a conflict'],
  ],
])('the printed rows of %j have their titles, and explain the first cut', (steps, titles) => {
  const rows = roundRows(findLiveRound('live-class'), { steps });
  expect(rows.map(({ title }) => title).filter((title) => /quorum|brain|conflict/.test(title))).toEqual(
    titles,
  );
  expect(rows[2].text).toBe(notes('cut.say'));
});
