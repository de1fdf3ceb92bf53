import { fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import Student from '#client/src/pages/student/Student.svelte';
import { CanvasCluster, loadCanvasScreens } from './canvas-phone-support.ts';
import { QUESTION } from './phone-support.ts';

beforeAll(loadCanvasScreens);

async function open(system: string, node = 'n1') {
  const cluster = new CanvasCluster(system);
  const phone = await cluster.phone(node);
  render(Student, { student: phone.student });
  return { cluster, phone };
}

async function pageText(): Promise<string> {
  await tick();
  return document.body.textContent.replace(/\s+/g, ' ');
}

const labelText = async () => (await screen.findByTestId('cell-label')).textContent.trim();

const KEPT = {
  cell: 3,
  answer: 'yours',
  fate: 'kept',
  waitedMs: 0,
  versions: ['A p1'],
  rival: null,
} as const;

test('a leader that is cut off says that it gets no quorum, and the reveal explains the wait by the missed quorum', async () => {
  const { cluster, phone } = await open('etcd');
  cluster.crown('n5');
  await tick();
  cluster.crown('n1');
  expect(await pageText()).toContain('Leader· Group A');
  cluster.cut();
  cluster.pass(6000);
  expect(await pageText()).toContain('Your node gets no quorum Paint the house: 3 strokes left');
  expect(await pageText()).toContain('3 of 7 answer. A leader needs 4.');

  cluster.heal();
  cluster.pass(4000);
  expect(await pageText()).not.toMatch(/3 of 7|tap a dotted cell/i);
  expect(screen.getByRole('heading', { name: 'The network is back' })).toBeDefined();
  phone.show({
    phase: 'reveal',
    results: [{ ...KEPT, waitedMs: 5200 }],
    reasons: [
      { kind: 'no-majority', cause: 'cuts', hasLed: true, votes: { here: 3, of: 7, areAllNodes: true } },
    ],
  });
  expect(await pageText()).toContain('Your node had been the leader. Your node reached only 3 of 7 nodes.');
  expect(screen.getByRole('heading', { name: 'You waited 5 s for an answer.' }).className).toContain('fail');
});

test('the warm-up explains its node without jargon, and the phone says when a new picture replaces it', async () => {
  const { cluster, phone } = await open('etcd');
  cluster.crown('n5');
  expect(await pageText()).toContain('Follows n5');
  expect(await pageText()).not.toMatch(/follower|heartbeat|new picture/i);
  phone.show({ phase: 'predict' });
  expect(await pageText()).toContain('A new picture begins');
  cluster.cut();
  expect(await pageText()).toContain('The network is cut Paint the house: 3 strokes left');
});

test('the band tears once, with a vibration of its own, and closes at the heal', async () => {
  const vibrate = vi.fn();
  Object.assign(navigator, { vibrate });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'vibrate'));
  const { cluster } = await open('last-write-wins');
  const band = () => document.querySelector('[data-situation]').classList;
  await tick();
  const [[usual]] = vibrate.mock.calls.splice(0);
  cluster.cut();
  await tick();
  expect([...band()]).toEqual(expect.arrayContaining(['torn', 'tearing']));
  cluster.pass(2000);
  for (const name of ['Inside your node', 'Back to your copy'])
    await fireEvent.click(screen.getByRole('button', { name }));
  expect([band().contains('torn'), band().contains('tearing')]).toEqual([true, false]);
  expect(vibrate.mock.calls).toEqual([[expect.not.arrayContaining(usual)]]);
  cluster.heal();
  await tick();
  expect(band().contains('torn')).toBe(false);
});

test('a crashed node offers no strokes, and a hidden picture is explained', async () => {
  const { cluster, phone } = await open('last-write-wins');
  cluster.paint('n1', 0);
  cluster.pass(200);
  expect(await pageText()).toContain('Round 2: Split brain');
  expect(document.querySelectorAll('[data-cell]')).toHaveLength(1);
  phone.show({ isHidden: true });
  expect(await pageText()).toContain('Your teacher has hidden the picture');
  expect(document.querySelectorAll('[data-cell]')).toHaveLength(0);
  cluster.give({ kind: 'crash', node: 'n1', disk: 'kept' });
  cluster.pass(200);
  expect(await pageText()).toContain('Your node has crashed');
  expect(screen.getByRole('button', { name: 'Pick for me' })).toHaveProperty('disabled', true);
});

test.each([
  ['last-write-wins', 'Theirs has the later timestamp'],
  ['vector-clock', 'Two versions now'],
])('on %s, a rival is named once their stroke has arrived', async (system, label) => {
  const { cluster, phone } = await open(system);
  cluster.cut();
  cluster.paint('n1', 9);
  cluster.pass(200);
  cluster.paint('n6', 9);
  cluster.pass(200);
  expect(await labelText()).toBe('Yours');
  cluster.heal();
  phone.show({ rivalNames: { p6: 'Omar Wolfeschlegelsteinhausen' } });
  expect(await pageText()).not.toContain('Omar');
  cluster.pass(2000);
  expect(await pageText()).toContain('Omar painted your cell too The network is back');
  expect(await labelText()).toBe(label);
  expect(await pageText()).not.toMatch(/You lost/);
});

test('the reveal gives a wrong prediction the right answer, and leaves the reason to the wall', async () => {
  const { phone } = await open('last-write-wins');
  const prediction = { premise: null, reason: { kind: 'later-won', count: 4 } } as const;
  const graded = { is: 'graded', mine: 1, isRight: false, right: [0, 0, 1, 0], why: 'stored text' } as const;
  phone.connection.say('prediction', { question: QUESTION.number, prediction });
  phone.connection.say('question', { question: { ...QUESTION, ...graded } });
  phone.show({
    phase: 'reveal',
    results: [{ ...KEPT, fate: 'lost', rival: 'B' }],
    reasons: [{ kind: 'overwritten', cause: 'cuts', isAlone: true }],
  });
  const text = await pageText();
  expect(text).toContain('You were promised 1 cell. You lost 1.');
  expect(text).toContain('When the copies met, a version without your write won.');
  expect(text).toMatch(/Not as you predicted\. It was “.+”\./);
  expect(text).not.toContain('4 cells were promised twice');
});

test('inside the node, cells and messages have rows, columns and painters instead of keys', async () => {
  const { cluster } = await open('vector-clock');
  cluster.cut();
  cluster.paint('n1', 9);
  cluster.paint('n6', 9);
  cluster.heal();
  cluster.pass(2000);
  await fireEvent.click(screen.getByRole('button', { name: 'Inside your node' }));
  await vi.dynamicImportSettled();
  const text = await pageText();
  expect(text).toContain('Row 2, column 3 Conflict: 2 versions, by you and a student in B.');
  expect(text).toContain('From n6 Row 2, column 3, painted by a student in B.');
  expect(text).not.toMatch(/pic\d|\bp\d/);
});

test('a student who joins again as a new painter does not wait for the strokes of the earlier one', async () => {
  const { cluster, phone } = await open('last-write-wins');
  void phone.student.painting.paint({ picture: 1, cell: 3 });
  cluster.paint('n1', 3);
  cluster.pass(400);
  expect(await labelText()).toBe('Yours');
  phone.show({ painter: 'p9' });
  await tick();
  expect(document.querySelector('[data-mark=waiting]')).toBeNull();
});

test('strokes that were sent through another node count towards the budget', async () => {
  const { phone } = await open('last-write-wins');
  void phone.student.painting.paint({ picture: 1, cell: 3 });
  phone.show({ paintedElsewhere: [3, 9] });
  expect(await pageText()).toContain('1 stroke left');
  expect(document.querySelector('[data-mark=waiting]')).toBeNull();
});
