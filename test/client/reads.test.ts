import { fireEvent, render, screen } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import ResultPlot from '#client/src/features/boards/reads/ResultPlot.svelte';
import ResultTable from '#client/src/features/boards/reads/ResultTable.svelte';
import { ownHeadline, resultHeadline } from '#client/src/features/boards/reads/texts.ts';
import { readsPages } from '#client/src/features/story/boards/reads/pages.ts';
import PredictScreen from '#client/src/pages/student/reads/PredictScreen.svelte';
import ReadButton from '#client/src/pages/student/reads/ReadButton.svelte';
import ResultScreen from '#client/src/pages/student/reads/ResultScreen.svelte';
import type { JudgedRead } from '#shared/boards/reads/model.ts';
import { summarize } from '#shared/boards/reads/results.ts';

const READS: JudgedRead[] = [
  ['healthy', 'majority', 'fresh', 20, 20, 420, false],
  ['healthy', 'own', 'stale', 20, 25, 0, false],
  ['cut', 'own', 'stale', 25, 40, 0, true],
  ['cut', 'majority', 'error', null, 45, 10_000, true],
];
const summary = summarize(READS, ['fresh', 'fresh'], ['stale-error']);
const rows = () =>
  screen
    .getAllByRole('row')
    .map((row) => [...row.children].map((cell) => cell.textContent.trim()).join(' | '));

test('a button sends one read for a double tap, and shows the wait and then the error', async () => {
  const send = vi.fn(() => new Promise<null>((resolve) => queueMicrotask(() => resolve(null))));
  const read = { id: 'n1-1', invoked: 1000, returned: null, class: 'info', error: null, result: null };
  const nodeView = (now: number) => ({ id: 'n1', history: [read], now, up: true, paused: false });
  const { rerender } = render(ReadButton, {
    choice: 'majority',
    stage: 'cut',
    sent: [],
    isOpen: true,
    nodeView: nodeView(0),
    send,
  });
  const button = screen.getByRole<HTMLButtonElement>('button', { name: 'Ask a majority' });
  await Promise.all([fireEvent.click(button), fireEvent.click(button)]);
  expect(send.mock.calls).toEqual([[{ kind: 'read', stage: 'cut', choice: 'majority', number: 1 }]]);

  await rerender({ sent: ['n1-1'], nodeView: { ...nodeView(1000), history: [] } });
  expect(button.disabled).toBe(true);
  await rerender({ nodeView: nodeView(4200) });
  expect(screen.getByTestId('answer').textContent).toContain('3.2 s');
  expect(button.disabled).toBe(true);
  Object.assign(read, { returned: 11_000, class: 'fail', error: 'context deadline exceeded' });
  await rerender({ nodeView: nodeView(11_000) });
  expect(screen.getByTestId('answer').textContent).toMatch(
    /Unanswered\s*waited 10 s\s*just now\s*context deadline exceeded/,
  );
  expect(button.disabled).toBe(false);
  // A quick answer is followed by a pause.
  Object.assign(read, { invoked: 10_900 });
  await rerender({ nodeView: nodeView(11_100) });
  expect(button.disabled).toBe(true);
});

test('a changed prediction is sent after the one that is under way', async () => {
  const replies = [];
  const send = vi.fn((_request) => new Promise<null>((resolve) => replies.push(resolve)));
  render(PredictScreen, { prediction: null, send });
  for (const index of [0, 1, 2]) await fireEvent.click(screen.getAllByRole('button')[index]);
  expect(send).toHaveBeenCalledTimes(1);
  replies[0](null);
  await expect
    .poll(() => send.mock.calls.map(([{ prediction }]) => prediction))
    .toEqual(['fresh-fresh', 'stale-error']);
});

test('the reveal tells a student what they were told and what was true, and so does the story', () => {
  const own = { reads: READS, prediction: 'stale-error' } as const;
  render(ResultScreen, { result: { ...own, summary }, inside: undefined });
  const heading = 'During the partition, you got 1 stale answer, and 1 read was not served';
  expect(screen.getByRole('heading').textContent).toBe(heading);
  expect(rows()).toContain('Own copy · stale, cut off | €25 | €40 | 0 ms');
  expect(document.body.textContent).toContain('Your prediction was right.');
  const { outcome } = readsPages.steps({ content: summary } as never, { content: own } as never, []);
  expect(outcome.map(({ text }) => text)).toEqual([
    'Own copy: 1 stale answer. Majority: 1 not served.',
    heading,
  ]);
});

test('a read that waited until the heal is neither fresh nor an error message', () => {
  const reads: JudgedRead[] = [['cut', 'majority', 'error', 50, 50, 8200, true]];
  const waited = summarize(reads, ['fresh'], []);
  render(ResultScreen, { result: { reads, prediction: null, summary: waited }, inside: undefined });
  expect(rows()).toContain('Majority · waited until the heal | €50 | €50 | 8.2 s');
  expect(screen.getByRole('heading').textContent).toContain('1 read was not served');
  expect(resultHeadline(waited).text).toContain('Majority: 1 not served during the partition.');
});

test('the wall counts each choice, and names the trade-off only if the partition caused it', () => {
  render(ResultTable, { summary });
  expect(rows()).toEqual(
    expect.arrayContaining([
      'Majority | 1 | 0 | 0 | 420 ms | 420 ms',
      'Own copy | 0 | 1 | 0 | 0 ms | 0 ms',
      'Majority | 0 | 0 | 1 | – | 10 s',
    ]),
  );
  expect(resultHeadline(summary).term).toBe('Availability or consistency');
  expect(resultHeadline({ ...summary, blamed: { stale: 0, errors: 1 } }).term).toBe('Unavailable');
  expect(resultHeadline({ ...summary, blamed: { stale: 0, errors: 0 } }).text).toContain('no harm');
  expect(resultHeadline({ ...summary, control: null }).detail).toContain('unchecked');
  expect(resultHeadline(summarize([], [], [])).text).toBe('Nobody read during the partition');
});

test('the plot puts a stale read below the true price and an error below both, and has the table for screen readers', () => {
  const dots = [
    ['own', 'A', 60, 25, 2],
    ['own', 'B', 60, 40, 1],
    ['majority', 'A', 60, null, 1],
  ];
  const plot = {
    seconds: 40,
    cut: [30, 90],
    prices: [
      [0, 20],
      [20, 25],
      [50, 40],
    ],
    dots,
    groups: [
      { choice: 'own', group: 'A', fresh: 1, stale: 2, errors: 0 },
      { choice: 'majority', group: 'A', fresh: 0, stale: 0, errors: 1 },
    ],
  };
  const { container } = render(ResultPlot, { plot, summary });
  const [stale, fresh, error] = [...container.querySelectorAll<HTMLElement>('.dot')].map(({ style }) =>
    parseFloat(style.top),
  );
  expect([fresh < stale, stale < error]).toEqual([true, true]);
  expect(container.querySelector('.area path:not(.rule)').getAttribute('d')).toContain(`H50V${fresh}`);
  expect(rows()).toContain('Own copy | 0 | 1 | 0 | 0 ms | 0 ms');
  expect([...container.querySelectorAll('li')].map(({ textContent }) => textContent.trim())).toEqual([
    'A: 2 old prices, 1 current price',
    'A: 1 not served',
  ]);
});

test('a copy that only lags is no old price under the plot, and the headline says why it is no harm', () => {
  const groups = [{ choice: 'own', group: 'A', fresh: 0, stale: 40, lagging: 40, errors: 0 }];
  const harmless = { ...summary, blamed: { stale: 0, errors: 0 } };
  const plot = { seconds: 10, cut: [10, 20], prices: [], dots: [], groups };
  const line = render(ResultPlot, { plot, summary: harmless }).container.querySelector('li');
  expect(line.textContent.trim()).toBe('A: 40 briefly outdated prices');
  expect(line.classList).not.toContain('text-fail');
  expect(resultHeadline(harmless).detail).toContain('1.5 seconds');
  const spoken = screen.getAllByRole('paragraph').map(({ textContent }) => textContent);
  expect(spoken).toEqual(['Network cut, Own copy: A: 40 briefly outdated prices']);
});

test('a student whose copy only lagged is told so, on the phone and in the story', () => {
  const reads: JudgedRead[] = [READS[0], ['cut', 'own', 'stale', 25, 30, 0, false]];
  const own = { reads, lagging: [1], prediction: null };
  render(ResultScreen, { result: { ...own, summary }, inside: undefined });
  const heading = 'During the partition, your answers were at most briefly outdated';
  expect(screen.getByRole('heading').textContent).toBe(heading);
  expect(rows()).toContain('Own copy · briefly outdated | €25 | €30 | 0 ms');
  const { outcome } = readsPages.steps({ content: summary } as never, { content: own } as never, []);
  expect(outcome.at(-1).text).toBe(heading);
  // A lagging answer before the cut does not excuse a stale one during it.
  expect(ownHeadline({ reads: READS.slice(0, 3), lagging: [1], prediction: null }).tone).toBe('fail');
});

test.each([
  [null, 'Nodes down'],
  ['complete', 'Network cut'],
])('with crashes and the partition %s, the plot and its table say: %s', (partition, label) => {
  const plot = { seconds: 10, cut: [10, 20], prices: [], dots: [] };
  const { container } = render(ResultPlot, {
    plot,
    summary: { ...summary, finding: { partition, hasCrashes: true } },
  });
  const labels = [...container.querySelectorAll('.cut, [scope=rowgroup]')].map(({ textContent }) =>
    textContent.trim(),
  );
  expect(labels).toEqual(['Healthy network', label, label, label]);
});
