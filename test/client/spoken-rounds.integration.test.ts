import { render, screen, within } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { spokenPicture } from '#client/src/pages/student/node/cards.ts';
import ReadButton from '#client/src/pages/student/reads/ReadButton.svelte';
import ErrandRow from '#client/src/pages/student/shop/ErrandRow.svelte';
import Student from '#client/src/pages/student/Student.svelte';
import { announce, announcements } from '#client/src/ui/announce.svelte.ts';
import { SETTLE_MS } from '#client/src/ui/narration.ts';
import { CanvasCluster, loadCanvasScreens } from './canvas-phone-support.ts';

beforeAll(() => Promise.all([loadCanvasScreens(), spokenPicture()]));
beforeEach(() => void vi.spyOn(announcements, 'say'));
afterEach(() => void vi.restoreAllMocks());

/** What has been narrated since the last call. */
async function heard(): Promise<string[]> {
  await tick();
  await new Promise((resolve) => setTimeout(resolve, 1.2 * SETTLE_MS));
  const say = vi.mocked(announcements.say);
  const texts = say.mock.calls.filter(([, how]) => how === 'narration').map(([text]) => text);
  say.mockClear();
  return texts;
}

async function openCanvas() {
  const cluster = new CanvasCluster('last-write-wins');
  const phone = await cluster.phone('n1');
  render(Student, { student: phone.student });
  const picture = await screen.findByTestId('spoken-picture');
  await heard();
  return { cluster, phone, picture };
}

test('the picture can be read as text, unless the teacher hides it', async () => {
  const { cluster, phone, picture } = await openCanvas();
  cluster.paint('n6', 0);
  cluster.paint('n6', 1);
  cluster.paint('n2', 5);
  cluster.pass(500);
  await tick();
  expect(picture.textContent).toMatch(
    /3 of \d+ cells are painted\. Group A has 1 cell\. Group B has 2 cells\./,
  );
  phone.show({ isHidden: true });
  await tick();
  expect(picture.textContent).toContain('The picture is hidden.');
  expect(picture.textContent).not.toContain('Group');
});

test('each change of the band, and each answer to a stroke, is heard once', async () => {
  const { cluster } = await openCanvas();
  cluster.cut();
  expect(await heard()).toEqual(['Cut, but your node says yes. Paint the house: 3 strokes left.']);
  cluster.pass(3000);
  await tick();
  cluster.paint('n1', 3);
  cluster.pass(200);
  expect(await heard()).toEqual(['Paint the house: 2 strokes left. Yours.']);
});

test('a reveal is heard once: the student’s result, and then the class’s', async () => {
  const { cluster, phone, picture } = await openCanvas();
  const reveal = {
    phase: 'reveal',
    results: [{ cell: 1, answer: 'yours', fate: 'lost', waitedMs: 0, versions: ['B p9'], rival: 'B' }],
    conclusion: { verdict: { kind: 'lost', strokes: 31, promisedTwice: 31, errors: 0, waiting: 0 } },
  };
  phone.show(reveal);
  expect(await heard()).toEqual([
    expect.stringMatching(
      /^Round 2: Split brain\. Result\. You were promised 1 cell\. You lost 1\. .*The whole class\. 31 strokes were confirmed, then lost\./,
    ),
  ]);
  expect(within(picture).getByRole('listitem').textContent).toBe('Row 1, column 2: confirmed, then lost.');

  phone.show(structuredClone(reveal));
  cluster.pass(3000);
  expect(await heard()).toEqual([]);
});

test('a read’s answer is one sentence with its kind, and its wait is not counted aloud', async () => {
  const read = { id: 'n1-1', invoked: 1000, returned: null, class: 'info', error: null, result: null };
  const nodeView = (now: number) => ({ id: 'n1', history: [read], now, up: true, paused: false });
  const props = { choice: 'majority', stage: 'cut', sent: ['n1-1'], isOpen: true, send: vi.fn() };
  const { rerender } = render(ReadButton, { ...props, nodeView: nodeView(4000) });
  expect(await heard()).toEqual([]);
  Object.assign(read, { returned: 11_000, class: 'fail', error: 'context deadline exceeded' });
  await rerender({ nodeView: nodeView(11_000) });
  expect(await heard()).toEqual([expect.stringMatching(/^Ask a majority\. Unanswered\. waited 10\ss\.$/)]);
  await rerender({ nodeView: nodeView(15_000) });
  expect(await heard()).toEqual([]);
});

test('an errand’s answer is heard without its buttons', async () => {
  const props = { feature: 'price', choice: 'cp', isOpen: true, partners: [], onorder: vi.fn() };
  const { rerender } = render(ErrandRow, { ...props, errand: null, isSending: true });
  expect(await heard()).toEqual([]);
  const errand = { order: { feature: 'price' }, answer: 'failed', value: null, canRetry: true, attempts: 1 };
  await rerender({ errand, isSending: false });
  const shown = document.querySelector('p.failed').textContent.trim();
  expect(await heard()).toEqual([expect.stringContaining(shown)]);
  expect(screen.getByRole('button', { name: 'Retry' })).toBeDefined();
});

test('an event does not remove a narration that has only just appeared', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(1000);
  announcements.say('The network is back.', 'narration');
  now.mockReturnValue(1100);
  announce('Others painted 2 of your cells too!');
  expect(announcements.narration.text).toBe('The network is back.');
  now.mockReturnValue(9000);
  announce('All nodes are responding again.');
  expect(announcements.narration.text).toBe('');
});
