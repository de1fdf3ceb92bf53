import { expect, test } from 'vitest';
import { fiveNodesMove, unfinishedIn } from '#client/src/pages/console/panels/five-nodes/start.ts';
import { startRow } from '#client/src/pages/console/state/plan/start-row.ts';
import { slides } from '../slides/slide-requests.ts';
import { lesson, pause, planOf, question, round } from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';

const statesOf = ({ classroom }: PlannedClass) => classroom.plan.standing.rows.map(({ state }) => state);
const worldOf = ({ taught }: PlannedClass) => taught.clusterConsole.live.simulation.world;
const groupsOf = ({ room }: PlannedClass) => room.tab.phones.map(({ latest }) => latest.class.group);
const movesOf = ({ taught }: PlannedClass) => taught.activity.buttons.moves;

async function switchToFiveNodes(planned: PlannedClass): Promise<void> {
  const { press } = movesOf(planned).find(({ label }) => label === 'Five nodes');
  // A double click starts one cluster.
  press();
  press();
  await planned.settle(Promise.resolve());
  await planned.pass(3000);
  expect(planned.taught.activity.title).toBe('Five nodes');
}

async function showPage3(planned: PlannedClass): Promise<void> {
  await planned.press();
  await planned.settle(Promise.resolve(planned.classroom.slides.turnForward()));
  await planned.press();
}

async function give(planned: PlannedClass, command: object): Promise<void> {
  expect(await planned.settle(planned.taught.clusterConsole.commands.sendPlanned('test', command))).toBe(
    true,
  );
}

test('five nodes start from a slide in one press, and the large button returns to that slide', async () => {
  const planned = await PlannedClass.open(
    planOf([slides('a', 1, 9), round('b', 'live-class', ['split-brain'])]),
  );
  const { classroom, room } = planned;
  await showPage3(planned);
  expect(classroom.slides.open.page).toBe(3);
  const acts = classroom.summary.act;

  await switchToFiveNodes(planned);
  expect(classroom.summary.act).toBe(acts + 1);
  expect(planned.taught.wall.classroom.summary.shownPage).toBeUndefined();
  const world = worldOf(planned);
  expect(world.nodes.map((node) => world.view(node).data['colour']?.values)).toEqual(Array(5).fill(['red']));
  const [phone] = room.tab.phones;
  expect(phone.latest['own-round'].round.content.isWatching).toBe(true);
  const write = { kind: 'write', key: 'colour', value: 'gold' };
  phone.request('operate', { ref: 'student-write-1', request: write });
  await planned.pass();
  expect(worldOf(planned).operations).toHaveLength(1);

  await give(planned, { kind: 'isolate', node: world.leader });
  expect([planned.button.label, ...movesOf(planned).map(({ label }) => label)]).toEqual([
    'Heal the network',
    'Return to the slides',
  ]);
  await planned.restart();
  await planned.playToEnd(/^Return to the slides$/);
  await planned.pass(1000);
  expect(movesOf(planned).map(({ label }) => label)).toEqual(
    expect.arrayContaining(['Compare other systems', 'Another round']),
  );

  await planned.press();
  expect([planned.onWall, classroom.slides.open.page]).toEqual(['Slides a', 3]);
  expect(statesOf(planned)).toEqual(['running', 'to-come']);
  for (let press = 0; press < 6; press++) await planned.press();
  await planned.pass(3000);
  await planned.press();
  expect([planned.onWall, ...statesOf(planned)]).toEqual(['split-brain', 'done', 'running']);
  expect(room.tab.errors).toEqual([]);
});

test.each(['split-brain', 'merge'])(
  'after %s, students get their groups back, and the round is compared',
  async (step) => {
    const items = [round('a', 'live-class', [step]), pause('b'), round('c', 'live-class', ['compare'])];
    const planned = await PlannedClass.open(planOf(items));
    const { classroom } = planned;
    await planned.playToEnd(/^Next: your slides$/);
    await planned.press();
    const groups = groupsOf(planned);
    const strokes = worldOf(planned).operations.filter(
      ({ kind, key }) => kind === 'reserve' && key.startsWith(`pic${classroom.canvas.picture.number}-`),
    ).length;
    expect([new Set(groups).size, strokes > 0]).toEqual([2, true]);

    await switchToFiveNodes(planned);
    // A fresh start on five nodes does not forget the way back.
    fiveNodesMove(classroom).press();
    await planned.settle(Promise.resolve());
    await planned.press();
    expect([planned.onWall, ...statesOf(planned)]).toEqual(['Slides b', 'done', 'running', 'to-come']);
    expect(groupsOf(planned)).toEqual(groups);

    await planned.press();
    await planned.pass(3000);
    expect([planned.onWall, classroom.canvas.comparison.strokes]).toEqual(['compare', strokes]);
  },
);

test('another part can start from five nodes, and no slide is lost or left running', async () => {
  const planned = await PlannedClass.open(planOf([slides('a', 1, 9), lesson('b')]));
  const { classroom } = planned;
  await showPage3(planned);
  await switchToFiveNodes(planned);
  await planned.settle(startRow(classroom, classroom.plan.standing.rows.at(-1).item));
  expect(classroom.plan.standing.rows).toMatchObject([
    { state: 'to-come', resumesAt: 4 },
    { state: 'running' },
  ]);
});

test('the console first says what would end, and five nodes then lead on to the next part', async () => {
  const planned = await PlannedClass.open(planOf([round('a', 'live-class', ['split-brain']), question('q')]));
  const { classroom } = planned;
  await planned.playToEnd(/^Heal/);
  await planned.taught.ask();
  const act = classroom.summary.act;
  fiveNodesMove(classroom).press();
  await planned.pass();
  expect([classroom.overlay, classroom.summary.act]).toEqual(['five-nodes', act]);
  expect(unfinishedIn(classroom)).toEqual(['round', 'vote']);

  await planned.settle(classroom.cues.fiveNodes());
  expect([classroom.poll, planned.button.label]).toEqual([null, 'Next: your question']);
});
