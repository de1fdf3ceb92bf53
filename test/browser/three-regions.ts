import { expect } from 'vitest';
import { cutsOf, isolationOf } from '#shared/boards/canvas/regions/plans.ts';
import { expectNow } from '../support/browser-now.ts';
import type { LiveClass } from './live-class.ts';
import type { Checkpoint } from './three-rounds.ts';

const SETTLE_MS = 5500;
/** Longer than a stroke waits for etcd's answer. */
const TIMEOUT_MS = 8000;

/** Leads a class from its lobby through the three tasks, by the large button. The phone's student is n1, in A. */
export async function playThreeRegions(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, stage } = live;
  await live.press('Start painting');
  await stage.clock.pass(3000);
  await live.press('Start task 1');
  await live.heading(wall, 'Stop one region with a single cut.');
  const [first, second] = cutsOf(isolationOf(leadingRegion(live)));
  await plan(
    live,
    [second, first],
    [[first], [second], [first], ['AB', 'AC', 'BC'].filter((link) => link !== first && link !== second)],
  );
  await reached('planning 1');
  await playAndReveal(live, reached, 1, [first]);
  await live.heading(wall, 'It must be one of the leader’s links.');
  await live.heading(phone, 'Your plan works.');
  await reached('plans 1');

  await live.press('Start task 2');
  await live.heading(phone, 'Stop all painting with the fewest cuts.');
  const isolation = cutsOf(isolationOf(leadingRegion(live)));
  await plan(live, isolation, [isolation, ['AB', 'AC', 'BC'], isolation, ['AB'], []]);
  await reached('planning 2');
  await playAndReveal(live, reached, 2, isolation);
  await live.heading(wall, 'Cutting off the leader only replaces it.');
  await live.heading(phone, 'Your plan misses the goal.');
  await reached('plans 2');

  await live.press('Start task 3');
  await live.heading(phone, 'Get two leaders, and keep both.');
  await plan(live, ['AB', 'AC'], [['AB', 'AC'], ['AB'], ['AB', 'AC'], ['AC', 'BC']]);
  await live.heading(wall, 'Get two leaders, and keep both.');
  await reached('planning 3');
  await playAndReveal(live, reached, 3, ['AB', 'AC']);
  await reached('plans 3');
  await live.press('Compare both systems');
  for (const page of [wall, phone]) await live.shows(page, 'That is what a majority is for');
  await reached('comparison');
  await live.press('Cut freely');
  await live.shows(live.console, 'Tap any link on the map.');
  await reached('free');
}

function leadingRegion(live: LiveClass): string {
  return 'ABC'[live.round.regions.leaders.findIndex(({ length }) => length > 0)];
}

/** The phone taps these links in turn, and the other students take turns with theirs. */
async function plan(
  live: LiveClass,
  taps: readonly string[],
  others: readonly (readonly string[])[],
): Promise<void> {
  const { phone, stage, students } = live;
  // The links' buttons are in this order.
  for (const link of taps)
    await live.tap(phone.locator('[data-small-map] button').nth(['AB', 'AC', 'BC'].indexOf(link)));
  await live.shows(phone, 'Your plan is in');
  const picture = live.round.picture.number;
  const replies = await stage.clock.together(() =>
    Promise.all(
      students.map(({ line }, i) => line.request('plan', { picture, cuts: others[i % others.length] })),
    ),
  );
  expect(replies).toEqual(students.map(() => ({ ok: true })));
  await live.shows(live.console, `${students.length + 1} students have a plan.`);
}

async function playAndReveal(
  live: LiveClass,
  reached: Checkpoint,
  task: number,
  cuts: readonly string[],
): Promise<void> {
  const { phone, wall, stage } = live;
  await stage.clock.request(() => live.console.keyboard.press('PageDown'));
  await live.heading(wall, 'Links are cut. Watch the nodes.');
  await expect
    .poll(() =>
      wall
        .locator('[data-link][data-state=cut]')
        .evaluateAll((links) => links.map((link) => link.getAttribute('data-link').replace(' ', ''))),
    )
    .toEqual(cuts);
  await reached(`settling ${task}`);
  await stage.clock.pass(SETTLE_MS);
  await live.shows(phone, 'Paint the house');
  for (let stroke = 0; stroke < live.round.budget; stroke++)
    await live.tap(live.button(phone, 'Pick for me'));
  await live.othersPaint([]);
  await stage.clock.pass(TIMEOUT_MS);
  if (task === 3) {
    await live.heading(wall, 'Two leaders: n1');
    await phone.locator('[data-crown]').waitFor();
  }
  await reached(`partition ${task}`);
  await live.heal();
  await live.press('Reveal');
  await live.heading(phone, 'Your teacher cut');
  // A green or red verdict on the student's strokes would seem to judge their plan.
  await expectNow(phone.locator('h2.ok, h2.fail').count()).toBe(0);
  await live.heading(wall, 'During the cut');
  if (task === 3) await live.shows(phone, 'Your node was the leader, but it was deposed.');
  await reached(`reveal ${task}`);
  await live.press('Check the plans');
  await wall.locator('[data-plans]').getByText(live.text('Works')).first().waitFor();
}
