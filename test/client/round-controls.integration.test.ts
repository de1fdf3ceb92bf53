import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import { portTransport } from '#client/src/net/port-transport.ts';
import { useLocalTransport } from '#client/src/net/transport.ts';
import Views from '#client/src/pages/console/views/Views.svelte';
import { connectConsole } from '#client/src/pages/console/state/connect.svelte.ts';
import { assess } from '#shared/analysis/situation.ts';
import { cellKey, strokeValue } from '#shared/boards/canvas/picture.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { SoloTab } from '../solo/solo-tab.ts';
import { seedServerDraws } from '../support/seeded-server.ts';

const STEP_MS = 250;

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
  seedServerDraws();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  vi.stubGlobal('requestAnimationFrame', (draw) => setTimeout(() => draw(performance.now()), STEP_MS));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  onTestFinished(() => void vi.unstubAllGlobals().useRealTimers());
});

/** The console of a class with two students, on the real service and a virtual clock. */
async function openConsole(form: object) {
  const tab = await SoloTab.open({ ...form, seed: 5 }, [], { isRehearsal: true });
  const { code, secret } = tab.keys;
  useLocalTransport(portTransport(tab.post));
  const connected = connectConsole(code, () => secret);
  onTestFinished(() => (cleanup(), connected.close()));
  async function pass(ms = 1000): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await tab.clock.pass(STEP_MS);
      await vi.advanceTimersByTimeAsync(STEP_MS);
      await vi.dynamicImportSettled();
      flushSync();
    }
  }
  await pass();
  const props = { wall: null, key: new InstructorKey(code), secret, onrotated: () => undefined };
  const { rerender } = render(Views, { ...props, clusterConsole: connected.clusterConsole });
  await pass();
  async function after(action: Promise<unknown>): Promise<void> {
    await action;
    await pass();
    await rerender({ clusterConsole: connected.clusterConsole });
  }
  const sides = () =>
    assess(connected.clusterConsole.live.simulation).sides.map(({ groups }) => groups.join(''));
  return { tab, connected, classroom: connected.classroom, pass, after, sides };
}

const button = (name: string | RegExp) => screen.getByRole('button', { name });
const click = (name: string | RegExp) => fireEvent.click(button(name));
const key = (name: string, more = {}) => fireEvent.keyDown(document.body, { key: name, ...more });

test('a clicker leads a round in the chosen groups, one step for each press, and into the next round', async () => {
  const { tab, classroom, connected, after, pass, sides } = await openConsole(
    setupForm(setupOf('split-brain'), 0),
  );
  await click('Groups: 2');
  await after(click('4 groups'));
  expect([classroom.phase, classroom.overlay, sides()]).toEqual(['lobby', null, ['ABCD']]);

  await after(key('PageDown'));
  for (const held of ['PageDown', ' ', 'ArrowRight']) await after(key(held, { repeat: true }));
  await after(key('PageUp'));
  expect(classroom.phase).toBe('warm-up');
  // `fireEvent` resolves to false if the browser's own action, a click, was prevented.
  expect(await fireEvent.keyDown(button('Next: predict'), { key: 'Enter', repeat: true })).toBe(false);

  await key('ArrowRight');
  await pass(STEP_MS);
  await after(key('ArrowRight'));
  expect([classroom.phase, classroom.poll.is]).toEqual(['predict', 'open']);
  await after(key('ArrowDown'));
  button('Cut off group A');
  await after(key(' '));
  expect(sides().sort()).toEqual(['A', 'BCD']);

  // Both sides take one cell, so that the reveal has a lost stroke to show in slow motion.
  const { commands, live } = connected.clusterConsole;
  const cell = cellKey(tab.teacher.latest.canvas.canvas.picture, 0);
  for (const group of ['A', 'B']) {
    const node = live.simulation.world.groups[group].at(-1);
    const operation = { kind: 'reserve', key: cell, value: strokeValue(group, node) };
    void commands.send(group, { kind: 'operate', node, operation });
    await pass();
  }
  await pass(2000);
  const press = async (label: string | RegExp) => (button(label), await after(key('PageDown')));
  for (const label of ['Heal the network', 'Skip the wait', 'Reveal']) await press(label);
  // The large button leads on, and the slow motion stands beside it.
  const bar = within(screen.getByRole('group', { name: 'Round controls' })).getAllByRole('button');
  expect(bar.at(-1)).toBe(button('Next: Merging a conflict'));
  expect(bar).toContain(button('Watch one in slow motion'));
  await after(click('Watch one in slow motion'));
  for (let steps = 0; screen.queryByRole('button', { name: 'Next step' }) !== null; steps++) {
    expect(steps).toBeLessThan(10);
    await press('Next step');
  }
  // The large button now leads back, and the small one that did so all along has stayed in its place.
  expect(screen.getAllByRole('button', { name: 'Back to the result' })).toHaveLength(2);
  await after(key('PageDown'));

  await click('All controls');
  await fireEvent.click(screen.getByRole('tab', { name: 'Analysis' }));
  await click('Slow motion of any request…');
  await pass();
  const listed = await screen.findAllByRole('button', { name: /^n\d+:/ });
  expect(listed[0].textContent).toMatch(/ lost, /);
  expect(listed.some(({ textContent }) => textContent.includes(' kept, '))).toBe(true);
  classroom.setOverlay('slow-motion', false);
  await pass();
  await press('Next: Merging a conflict');
  expect([classroom.setup, sides()]).toEqual(['merge', ['ABCD']]);
});

test('All controls shows one group at a time, and a link tool that is out of sight does not apply', async () => {
  const { connected, after } = await openConsole(setupForm(setupOf('split-brain'), 0));
  await after(key('PageDown'));
  await click('All controls');
  await fireEvent.click(screen.getByRole('radio', { name: 'One way' }));
  const groups = {
    Faults: ['More faults', 'Undo'],
    Time: ['Pause time'],
    People: ['Student list', 'Show names on the wall', 'Hide picture', 'Clear picture'],
    Analysis: ['Check this run', 'Change system'],
  };
  for (const [name, labels] of Object.entries(groups)) {
    await fireEvent.click(screen.getByRole('tab', { name }));
    const shown = within(screen.getByRole('tabpanel', { name })).getAllByRole('button');
    expect(shown.map(({ textContent }) => textContent.trim())).toEqual(labels);
    expect(screen.queryByRole('slider') !== null).toBe(name === 'Time');
    expect(connected.clusterConsole.links.activeTool === 'cut').toBe(name !== 'Faults');
  }
});

test('the large button works while the closing of a vote is still on its way', async () => {
  const { after, sides } = await openConsole({ system: 'last-write-wins', workload: 'key-value', nodes: 6 });
  await after(click('Put to the vote'));
  await click('Close the vote');
  await after(click('Cut the network'));
  expect(sides()).toHaveLength(2);
});

test('in free play, one press isolates the leader, and the guide says how long to wait', async () => {
  const form = { system: 'etcd', workload: 'key-value', nodes: 5 };
  const { classroom, connected, after, pass } = await openConsole(form);
  await pass(2000);
  const world = () => connected.clusterConsole.live.simulation.world;
  const { leader } = world();
  screen.getByText(`To show an election, isolate the leader, ${leader}, and let the class write for 20 s.`);
  await after(click(`Isolate ${leader}`));
  await pass(4000);
  expect(classroom.phase).toBe('paint');
  expect(world().leaders.at(-1).node).not.toBe(leader);
  expect(screen.queryByRole('button', { name: /^Isolate n/ })).toBeNull();
  screen.getByText(/^Let the class write for another 1\d s/);
});

test('in free play, the class predicts the large button’s cut among three groups, and can skip the wait', async () => {
  const form = { system: 'last-write-wins', workload: 'key-value', nodes: 6, groups: 3 };
  const { classroom, connected, after, pass } = await openConsole(form);
  const write = (node: string) =>
    connected.clusterConsole.commands.send('test', {
      kind: 'operate',
      node,
      operation: { kind: 'write', key: 'colour', value: node },
    });
  await after(click('Put to the vote'));
  expect(classroom.poll.text).toContain('B + C');
  await after(click('Cut off group A'));
  await pass(2000);
  void Promise.all(['n1', 'n6'].map(write));
  await pass(14_000);
  expect(classroom.poll).toMatchObject({ is: 'graded', right: [0, 0, 1, 0] });

  await after(click('Heal the network'));
  await after(click('Skip the wait'));
  await pass(2000);
  button('Reveal');

  await click('All controls');
  await after(key(' '));
  expect([classroom.phase, connected.clusterConsole.class.held]).toEqual(['catch-up', true]);
});

test('after a partial cut, the console replaces the vote on the large button’s cut with one on those links', async () => {
  const form = { system: 'last-write-wins', workload: 'key-value', nodes: 6, groups: 3 };
  const { classroom, connected, after, pass } = await openConsole(form);
  const { commands, live } = connected.clusterConsole;
  await after(click('Put to the vote'));
  void commands.sendPlanned('test', { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  await pass(6000);
  expect([classroom.poll.is, classroom.wallForeground(live)]).toEqual(['graded', 'cluster']);
  await after(click('Put to the vote'));
  expect(classroom.poll).toMatchObject({ is: 'open', text: expect.stringContaining('The link A–B is cut.') });
  button('Close the vote');
});

test.each([
  ['slow links', { kind: 'link', from: { group: 'A' }, to: { group: 'B' }, oneWay: false, delay: 500 }],
  ['crashes', { kind: 'crash', node: 'n4', disk: 'kept' }],
] as const)('in free play, %s get a reveal beside the large button', async (faults, command) => {
  const form = { system: 'last-write-wins', workload: 'key-value', nodes: 4 };
  const { classroom, connected, after, pass } = await openConsole(form);
  void connected.clusterConsole.commands.send('test', command);
  await pass(3000);
  await after(click(`Reveal what the ${faults} did`));
  expect(classroom.phase).toBe('reveal');
});
