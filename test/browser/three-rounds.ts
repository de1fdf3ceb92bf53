import { expect } from 'vitest';
import { positionOf } from '#shared/boards/canvas/picture.ts';
import { stencilCells } from '#shared/boards/canvas/stencils.ts';
import { askToEndClass } from '../support/dashboard.ts';
import type { LiveClass } from './live-class.ts';

/** Longer than a stroke waits for etcd's answer. */
const TIMEOUT_MS = 8000;

/** Called whenever the class has reached a screen that is worth checking. */
export type Checkpoint = (name: string) => Promise<void>;

/** Leads a class from its lobby to its end, as a new teacher would. The phone's student is in A, and paints first. */
export async function playThreeRounds(live: LiveClass, reached: Checkpoint): Promise<void> {
  await warmUp(live, reached);
  await loseTheQuorum(live, reached);
  await dropOut(live, reached);
  await splitBrain(live, reached);
  await merge(live, reached);
  await compare(live, reached);
}

async function warmUp(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall } = live;
  await live.pressInAllControls('People', 'Show names on the wall');
  await wall.getByText('Student 0').first().waitFor();
  await reached('lobby');
  await live.press('Start painting');
  await live.heading(wall, 'The first to paint a cell keeps it.');
  await live.tap(live.button(phone, 'Pick for me'));
  await phone.getByTestId('cell-label').getByText(live.text('Yours')).waitFor();
  await reached('warm-up');
  await live.pressInAllControls('People', 'Hide picture');
  await live.shows(phone, 'Your teacher has hidden the picture');
  await live.pressInAllControls('People', 'Clear picture');
  await wall
    .getByRole('img', { name: live.text('copy of the picture: 0 of') })
    .first()
    .waitFor();
}

/** The phone claims two cells that both stencils have, before anybody else paints. */
async function predictCutAndPaint(
  live: LiveClass,
  reached: Checkpoint,
  round: number,
  cut = () => live.press('Cut the network'),
): Promise<void> {
  const { phone, wall, students, stage } = live;
  await live.heading(wall, 'During the cut, both sides paint the same cell. What happens?');
  await live.tap(phone.getByText(live.text('Somebody waits or is not served')));
  await live.othersVote(1, 2, 3, 0);
  await live.shows(live.console, `${students.length + 1} of ${students.length + 1} answered`);
  await reached(`prediction ${round}`);
  await live.press('Show the votes');
  await live.heading(wall, 'This is how you voted.');
  await reached(`votes ${round}`);
  await cut();
  await live.shows(phone, 'Paint the house');
  // A leader in A steps down within 2 s, and its followers notice within 2 s more. An earlier stroke may take effect.
  await stage.clock.pass(4500);
  const { size } = live.round.picture;
  const heart = stencilCells('heart', size);
  const offered = await phone
    .getByRole('button', { name: live.text('free to paint') })
    .evaluateAll((cells) => cells.map((cell) => cell.getAttribute('aria-label').match(/\d+/g).join()));
  const contested = stencilCells('house', size)
    .map((cell) => ({ cell, ...positionOf(cell, size) }))
    .filter(({ cell, row, column }) => heart.includes(cell) && offered.includes(`${row + 1},${column + 1}`))
    .slice(0, 2);
  for (const { row, column } of contested)
    await stage.clock.request(() =>
      phone.getByRole('button', { name: live.text(`Row ${row + 1}, column ${column + 1}:`) }).dblclick(),
    );
  await live.othersPaint(contested.map(({ cell }) => cell));
}

async function loseTheQuorum(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall } = live;
  await live.press('Next: predict');
  await predictCutAndPaint(live, reached, 1);
  await live.heading(wall, 'B can paint. A cannot.');
  await reached('partition 1');
  await live.stage.clock.pass(TIMEOUT_MS);
  await live.heading(phone, 'Your node gets no quorum');
  await expect.poll(() => phone.locator('[data-mark=refused]').count()).toBe(2);
  await wall.locator('[data-totals=A] [data-total=waiting]').waitFor({ state: 'detached' });
  await live.heal();
  await live.press('Reveal');
  await live.heading(phone, 'Your 2 strokes were refused.');
  await live.shows(phone, 'You predicted it.');
  await live.shows(wall, 'predicted it.');
  await reached('reveal 1');
  await live.pressInAllControls('People', 'Clear picture', async () => {
    await live.heading(live.console, 'Clear the picture?');
    await reached('clear');
    await live.press('Keep the round');
  });
}

/** Switches off one node fewer than it takes, and then the phone's. */
async function dropOut(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, students, stage } = live;
  const question = 'What if nodes crash, and no link is cut?';
  await live.console.getByText(live.text(question)).click();
  await live.press(`Try it: ${question}`);
  // A what-if has a fresh cluster, which first elects its leader.
  await live.shows(wall, question);
  await stage.clock.pass(4000);
  await live.heading(wall, 'How many nodes can we switch off?');
  const nodes = Number(await wall.getByRole('meter').getAttribute('aria-valuemax'));
  const spare = nodes - Math.floor(nodes / 2) - 1;
  const switches = await stage.clock.together(() =>
    Promise.all(students.slice(0, spare).map(({ line }) => line.request('switch-node', { isOn: false }))),
  );
  for (let off = switches.length; off < spare; off++) {
    await live.press('Switch a bot off');
    await wall.locator(`[role=meter][aria-valuenow="${nodes - off - 1}"]`).waitFor();
  }
  await stage.clock.pass(4000);
  await live.heading(wall, `${spare} nodes are off. Painting goes on.`);
  await reached('just enough nodes');
  await stage.clock.request(() => live.button(phone, 'Switch my node off').dblclick());
  await stage.clock.pass(3000);
  await live.heading(wall, 'Painting has stopped.');
  await live.heading(phone, 'Your node is switched off');
  await reached('too few nodes');
  await live.tap(live.button(phone, 'Switch my node on'));
  await stage.clock.pass(5000);
  await live.heading(wall, 'Painting goes on.');
  await live.press('Return to Losing the quorum');
}

async function splitBrain(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, teacher } = live;
  await live.press('Next: Split brain');
  await predictCutAndPaint(live, reached, 2, () => live.console.keyboard.press('c'));
  await live.heading(wall, 'cells are promised to two');
  await reached('partition 2');
  await live.heal(() => teacher.tapCut());
  await live.press('Reveal');
  await Promise.all([phone.reload(), wall.reload()]);
  await live.heading(phone, 'You were promised 2 cells. You lost 2.');
  await live.heading(wall, 'strokes were confirmed, then lost');
  await reached('reveal 2');
  await watchInSlowMotion(live, reached);
}

async function watchInSlowMotion(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, stage } = live;
  await stage.clock.request(() => live.press('Watch one in slow motion'));
  await live.heading(wall, 'The network is cut between');
  await stage.clock.pass(6000);
  for (const screen of [wall, live.console]) await live.heading(screen, 'paints the cell');
  await wall.locator('[data-stopped]').first().waitFor();
  for (const heading of ['paints the same cell', 'The network heals', 'was confirmed, but is lost']) {
    await stage.clock.request(() => live.press('Next step'));
    await live.heading(wall, heading);
  }
  await live.tap(live.button(phone, 'Slow motion'));
  for (let step = 1; step < 5; step++) await live.button(phone, 'Next').tap();
  await live.heading(phone, 'was confirmed, but is lost');
  await reached('slow motion');
  await live.button(phone, 'Done').tap();
  await stage.clock.request(() => live.console.keyboard.press('PageUp'));
  await live.heading(wall, 'The network heals');
  await stage.clock.request(() => live.press('Back to the result'));
  await live.heading(wall, 'strokes were confirmed, then lost');

  const picker = live.console.locator('[data-cell-picker]');
  await stage.clock.request(() => picker.click());
  await live.shows(wall, 'Slow motion');
  const requests = live.console.getByRole('dialog').getByRole('button', { name: /^n\d+:/ });
  await live.pressInAllControls('Analysis', 'Slow motion of any request…', async () => {
    await stage.clock.request(() => requests.first().click());
  });
  await live.shows(wall, 'Slow motion');
  await stage.clock.request(() => live.press('Back to the result'));
}

async function merge(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, students, stage } = live;
  await live.press('Next: Merging a conflict');
  await predictCutAndPaint(live, reached, 3);
  await live.shows(wall, 'neither clock includes the other');
  await live.heading(wall, 'neither stroke saw the other');
  await reached('partition 3');
  // Long enough for strokes to time out when the comparison replays this round on etcd.
  await stage.clock.pass(TIMEOUT_MS);
  await live.heal();
  await live.press('Reveal');
  await live.heading(phone, 'Somebody else owns 2 too.');
  await live.heading(wall, 'versions were kept');
  await reached('reveal 3');
  await live.press('Merge together');
  await live.heading(phone, 'own this cell');
  await reached('rivals');
  await live.tap(live.button(phone, 'I keep it'));
  const keepOwn = ({ line }) => {
    const { picture, merge: task, painter } = line.all('painting').at(-1).painting;
    const keep = task?.versions.find((version) => version.endsWith(` ${painter}`));
    return keep === undefined
      ? []
      : line.request('merge-cell', { picture: picture.number, cell: task.cell, keep });
  };
  await stage.clock.together(() => Promise.all(students.flatMap(keepOwn)));
  await live.heading(phone, 'said “mine”');
  await reached('mine twice');
  await live.press('Vote on a rule');
  await live.tap(phone.getByText(live.text('The first painter')));
  await live.othersVote(0, 0, 1, 2);
  await reached('rule vote');
  await stage.clock.request(() => live.press('Apply the rule'));
  await stage.clock.pass(15_000);
  await live.shows(wall, 'promises had to be broken.');
  await live.heading(phone, 'The rule cost you');
  await reached('merged');
}

async function compare(live: LiveClass, reached: Checkpoint): Promise<void> {
  const { phone, wall, students } = live;
  const everybody = `${students.length + 1} of ${students.length + 1}`;
  await live.press('Compare three systems');
  await live.heading(wall, 'CAP: ');
  await live.heading(phone, 'Your last round, replayed on three systems');
  for (const outcome of ['refused', 'confirmed, then lost', 'disputed'])
    await live.shows(phone, `2 of yours ${outcome}`);
  await reached('comparison');
  for (const [use, system, choice] of [
    ['concert seats', 'Wait for a majority', 0],
    ['shared drawing', 'Last write wins', 1],
  ] as const) {
    await live.press(`Vote: ${use}`);
    await live.tap(phone.getByRole('button', { name: live.text(system) }));
    await live.othersVote(choice);
    await live.shows(wall, `${students.length + 1} of ${students.length + 1} answered`);
    await reached(`vote on ${use}`);
    await live.press('Show the votes');
    for (const page of [wall, phone])
      await expect.poll(() => page.getByText(live.text(everybody)).count()).toBe(choice + 1);
  }
  await reached('choices');
  await askToEndClass(live.console);
  await live.press('End the class');
  await wall.getByRole('link', { name: live.text('Watch it again') }).waitFor();
  await wall.reload();
  await live.heading(wall, 'CAP: ');
  await live.shows(wall, everybody);
  await reached('end');
}
