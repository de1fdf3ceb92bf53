import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { arrangeCluster } from '#client/src/diagrams/cluster/layout.ts';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { carryOut as judge } from '#client/src/features/analysis/orders.ts';
import ChangeControls from '#client/src/features/change-past/ChangeControls.svelte';
import { ChangedRun } from '#client/src/features/change-past/changed-run.svelte.ts';
import ChangeResult from '#client/src/features/change-past/ChangeResult.svelte';
import ChangeSettings from '#client/src/features/change-past/ChangeSettings.svelte';
import { orderTaker } from '#client/src/features/change-past/orders.ts';
import { saveText } from '#client/src/ui/download.ts';
import { readRecording } from '#shared/recording/read.ts';
import { Replay } from '#shared/recording/replay.ts';
import { editsText } from '#shared/what-if/edits-text.ts';
import { link, ONE_LINK, sourceOf, SPLIT } from '../what-if/small-run.ts';

vi.mock('#client/src/ui/download.ts');

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const heal = (at: number) => ({ kind: 'heal', at, link: null });
const press = (name: string | RegExp, detail = 1) =>
  fireEvent.click(screen.getByRole('button', { name }), { detail });

/** A run whose workers carry out their orders when they are told to. */
function changedRun(script: object = SPLIT) {
  const orders = [];
  let carryOut;
  const workers = { started: 0, orders: 0 };
  const changed = new ChangedRun(sourceOf(script), (onreport) => {
    workers.started++;
    carryOut = orderTaker(onreport);
    const post = (order) => {
      workers.orders++;
      orders.push(structuredClone(order));
    };
    return { post, end: () => orders.splice(0) };
  });
  const work = async () => {
    while (orders.length > 0) await carryOut(orders.shift());
  };
  return { changed, workers, work };
}

describe('a changed run', () => {
  test('of rapid edits and double taps, only the first and the latest are simulated', async () => {
    const { changed, workers, work } = changedRun();
    for (const at of [19_000, 19_000, 18_500, 16_000, 9000, 9000]) changed.add(heal(at));
    expect(changed.progress).toBe(0);
    await work();
    expect(workers).toEqual({ started: 1, orders: 2 });
    expect(changed.edits).toHaveLength(4);
    expect(changed.result.from).toBe(9000);
    expect(changed.progress).toBeNull();
  });

  test('the next edit replaces one that could not apply', async () => {
    const { changed, work } = changedRun();
    changed.add({ kind: 'crash', at: 9000, node: 'n9' });
    await work();
    expect(changed.problem).toBe('This round has no such node, group or fault.');
    changed.add(heal(9000));
    await work();
    expect([editsText(changed.edits), changed.problem]).toEqual(['heal~9000', null]);
  });

  test('an edit that does not fit into a link is refused, and Undo returns to the others', async () => {
    const { changed, work } = changedRun();
    changed.add(heal(9000));
    const nodes = Array.from({ length: 600 }, (_, i) => `n${i}`);
    changed.add({ kind: 'cut', at: 10_000, link: [{ nodes }, { group: 'B' }] });
    expect(changed.problem).toMatch(/too many changes/);
    changed.undo();
    await work();
    expect(changed.result.edits).toEqual([heal(9000)]);
  });
});

describe('the result', () => {
  async function show(text: string, hiddenPictures: number[] = []) {
    const run = changedRun();
    const onwatch = vi.fn();
    run.changed.open(text);
    render(ChangeResult, { changed: run.changed, hiddenPictures, onwatch });
    return { ...run, onwatch };
  }
  const card = (name: string) => screen.findByRole('region', { name });
  const figuresIn = (region: HTMLElement) =>
    within(region)
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());

  test('a cluster with two stores is named by both', async () => {
    const { changed, work } = changedRun({ ...ONE_LINK, stores: { ap: { system: 'last-write-wins' } } });
    changed.open('heal~9000');
    render(ChangeResult, { changed, hiddenPictures: [], onwatch: vi.fn() });
    await work();
    within(await card('Your version')).getByText(/^etcd and last write wins, cut for 4 s$/);
  });

  test('both outcomes stand side by side, and the changed run can be watched, saved and undone', async () => {
    const { changed, work, onwatch } = await show('heal~9000');
    await work();
    await screen.findByRole('heading', { name: 'Healing 11 s earlier loses 1 stroke instead of 2.' });
    screen.getByText('Students might have chosen differently.');
    const [original, version] = [await card('What happened'), await card('Your version')];
    expect(figuresIn(original)).toEqual(['2 lost', '0 not served', '0 told “taken”']);
    expect(figuresIn(version)).toEqual(['1 lost', '0 not served', '1 told “taken”']);
    within(version).getByText('Last write wins, cut for 4 s');
    within(version).getByRole('img', { name: /Affected cells: row 2 column 1\.$/ });

    await press('Watch it');
    expect(onwatch).toHaveBeenCalledOnce();
    await press('Save');
    expect(readRecording(vi.mocked(saveText).mock.lastCall[2]).recording).toEqual(changed.result.recording);
    await press('Undo');
    expect([changed.edits, changed.result]).toEqual([[], null]);
  });

  test('a hidden picture stays hidden, with the same figures', async () => {
    await (await show('heal~9000', [1])).work();
    expect(figuresIn(await card('What happened'))[0]).toBe('2 lost');
    expect(screen.queryByRole('img')).toBeNull();
    expect(document.querySelector('[data-cell], [data-mark]')).toBeNull();
  });

  test('another system keeps the other edits', async () => {
    const { changed, work } = await show('heal~9000');
    await work();
    await card('Your version');
    await press('Other system');
    await press('Keep both versions');
    await work();
    expect(editsText(changed.edits)).toBe('heal~9000,system~0~vector-clock');
    expect(figuresIn(await card('Your version'))).toContain('1 disputed cell');
  });

  test('a simulation shows its progress, and can be stopped and tried again', async () => {
    const { work, workers } = await show('heal~9000');
    screen.getByRole('progressbar');
    await press('Stop');
    await work();
    expect(screen.getByRole('alert').textContent).toBe('You stopped the simulation.');
    await press('Try again');
    await work();
    await card('Your version');
    expect(workers.started).toBe(2);
  });

  test('a malformed link is refused without a simulation', async () => {
    const { workers } = await show('heal~soon');
    expect(screen.getByRole('alert').textContent).toMatch(/^The change in this link is not valid/);
    expect(workers.started).toBe(0);
  });
});

describe('the controls', () => {
  function show(script: object, at: number, cables = [], tiles = []) {
    const replay = new Replay(sourceOf(script).recording);
    const { nodes, groups } = replay.recording.header;
    const box = { x: 1, y: 1, width: 1, height: 1 };
    const layout = {
      ...{ detail: 'disc', bounds: box, floor: 1, tiles, grounds: [], borders: [], cables },
      regionNames: Object.keys(groups),
      nodes: new Map(nodes.map((node) => [node, { ...box, region: 0 }])),
      boxes: new Map(nodes.map((node) => [node, box])),
    };
    const [onedit, onseenby] = [vi.fn(), vi.fn()];
    const propsAt = (time: number) => {
      const simulation = replay.seek(Math.floor(time));
      return { layout, simulation, networkView: networkViewOf(simulation), at: time, onedit, onseenby };
    };
    const { rerender } = render(ChangeControls, propsAt(at));
    const edits = () => editsText(onedit.mock.calls.map(([edit]) => edit));
    return { edits, onedit, onseenby, seek: (time: number) => rerender(propsAt(time)) };
  }

  test('the link of two groups follows the moment in view, and a double tap counts once', async () => {
    const { edits, seek } = show(SPLIT, 2000.5);
    await press('Cut now');
    await press('Cut now', 2);
    await seek(9000);
    await press('Heal now');
    expect(edits()).toBe('cut~2000~A~B,heal~9000');
  });

  test('between two cards, the button is no wider than their gap, where there are no nodes', () => {
    const cluster = arrangeCluster(2, { width: 29.6, height: 46 }, 'square');
    const [left, right] = cluster.cards.map(({ frame }) => frame);
    show(SPLIT, 9000, cluster.cables, [left, right]);
    const { style } = screen.getByRole('button', { name: 'Heal now' });
    const [centre, width] = [parseFloat(style.left), parseFloat(style.width)];
    expect(centre - width / 2).toBeCloseTo(left.x + left.width / 2);
    expect(centre + width / 2).toBeCloseTo(right.x - right.width / 2);
  });

  test('the cables of three groups share one button', async () => {
    const cables = ['01', '02', '12'].map(([a, b]) => ({ a: +a, b: +b, mark: { x: 0, y: 0 } }));
    const { onedit } = show(ONE_LINK, 9000, cables);
    expect(screen.queryByRole('button', { name: /now/ })).toBeNull();
    await press('Cut or heal a link');
    await press('Heal now: A–C');
    expect(onedit).toHaveBeenCalledWith({ kind: 'heal', at: 9000, link: link('A', 'C') });
  });

  test('without cables, the links are in a menu that keeps to the moment at which it opened', async () => {
    const { edits, seek } = show(ONE_LINK, 9000);
    await press('Cut or heal a link');
    await seek(31_000);
    await press('Heal all links now');
    await press('Cut or heal a link');
    await press('Cut now: A–C');
    expect(edits()).toBe('heal~9000,cut~31000~A~C');
  });

  test('a node can be crashed or restarted, and asked what it knew', async () => {
    const crash = { at: 10_000, do: 'crash', node: 'n2' };
    const { edits, seek, onseenby } = show({ ...SPLIT, steps: [crash] }, 9000);
    const open = () => fireEvent.keyDown(document.querySelector('[data-control="n2"]'), { key: 'Enter' });
    await open();
    await press('Crash it now');
    await seek(11_000);
    await open();
    await press('Restart it now');
    await open();
    await press('See what it knew');
    expect(edits()).toBe('crash~9000~n2,restart~11000~n2');
    expect(onseenby).toHaveBeenCalledWith('n2');
  });
});

/** The judge's worker, which answers at once. */
class JudgeWorker extends EventTarget {
  postMessage = (order) => judge(order, (data) => this.dispatchEvent(new MessageEvent('message', { data })));
  terminate = vi.fn();
}

describe('the settings', () => {
  function show(at: number) {
    const run = changedRun();
    const { recording } = run.changed.source;
    const moments = [{ at: 5000, sign: 'cut', node: null, text: 'Cut A | B' }];
    const simulationAt = (time: number) => new Replay(recording).simulationAt(time);
    render(ChangeSettings, { changed: run.changed, recording, at, moments, simulationAt });
    return run;
  }

  test('a cut is left out, and the judge compares both runs', async () => {
    vi.stubGlobal('Worker', JudgeWorker);
    const { changed, work } = show(4000);
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Cut A/ }));
    expect(editsText(changed.edits)).toBe('omit~1');
    await work();
    await fireEvent.click(await screen.findByRole('button', { name: 'Figures and verdicts' }));
    await screen.findByText(/The runs diverge at 0:05\.0/);
    screen.getByRole('row', { name: /^Linearizable violated.*holds$/ });
  });

  test('from a later start, a cut can end and another system can take over', async () => {
    const { changed } = show(7000);
    await press('From here: 0:07.0');
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Cut A.*ends at that point$/ }));
    await fireEvent.change(screen.getByLabelText('System'), { target: { value: 'etcd' } });
    screen.getByText(/a new cluster takes over/);
    expect(editsText(changed.edits)).toBe('end~7000~1,system~7000~etcd');
    await fireEvent.change(screen.getByLabelText('Or from a turning point'), { target: { value: '5000' } });
    await fireEvent.change(screen.getByRole('spinbutton', { name: /^Heal.*seconds/ }), {
      target: { value: '8' },
    });
    expect(editsText(changed.edits)).toBe('system~5000~etcd,move~8000~6');
  });
});
