import { fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { beforeAll, expect, test } from 'vitest';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import Student from '#client/src/pages/student/Student.svelte';
import { announcements } from '#client/src/ui/announce.svelte.ts';
import { CanvasCluster } from './canvas-phone-support.ts';
import { QUESTION } from './phone-support.ts';

beforeAll(() => MODES.load('canvas'));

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

const KEPT = {
  cell: 3,
  answer: 'yours',
  fate: 'kept',
  waitedMs: 0,
  versions: ['A p1'],
  rival: null,
} as const;

test('gaining and losing the lead are events, and the reveal explains the wait by the missed quorum', async () => {
  const { cluster, phone } = await open('etcd');
  cluster.crown('n5');
  await tick();
  cluster.crown('n1');
  expect(await pageText()).toContain('Leader· Group A');
  expect(announcements.assertive.text).toBe('You are the leader now!');
  cluster.cut();
  cluster.pass(6000);
  expect(await pageText()).toContain('You are no longer the leader.');
  expect(await pageText()).toContain('Only 3 of 7 nodes answer.');

  cluster.heal();
  cluster.pass(2000);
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
  expect(await pageText()).toContain('New picture: tap a dotted cell.');
});

test('a crashed node offers no strokes, and a hidden picture is explained', async () => {
  const { cluster, phone } = await open('last-write-wins');
  cluster.paint('n6', 0);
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

test('a cell that the heal overwrites is no longer called confirmed', async () => {
  const { cluster } = await open('last-write-wins');
  cluster.cut();
  cluster.paint('n1', 9);
  cluster.pass(200);
  cluster.paint('n6', 9);
  cluster.pass(200);
  expect(await pageText()).toContain('1 cell confirmed as yours.');
  cluster.heal();
  cluster.pass(2000);
  expect(await pageText()).toContain('Others painted 1 of your cells too!');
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
  expect(await pageText()).toContain('1 cell confirmed as yours.');
  phone.show({ painter: 'p9' });
  expect(await pageText()).not.toContain('on the way');
});

test('strokes that were sent through another node count towards the budget', async () => {
  const { phone } = await open('last-write-wins');
  void phone.student.painting.paint({ picture: 1, cell: 3 });
  phone.show({ paintedElsewhere: [3, 9] });
  expect(await pageText()).toContain('1 left');
  expect(await pageText()).not.toContain('on the way');
});
