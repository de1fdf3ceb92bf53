import { describe, expect, test } from 'vitest';
import { headlineOf, rowsOf } from '#client/src/features/change-past/change-text.ts';
import { canvasNamer } from '#client/src/text/canvas-names.ts';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { NOTHING_PROMISED } from '#shared/analysis/targets.ts';
import { Replay } from '#shared/recording/replay.ts';
import { whatIf } from '#shared/recording/what-if.ts';
import { RunComparer } from '#shared/what-if/compare-runs.ts';
import { editsText, parseEdits } from '#shared/what-if/edits-text.ts';
import { link, ONE_LINK, sourceOf, SPLIT } from './small-run.ts';

const compare = (script: object, text: string) =>
  new RunComparer(sourceOf(script)).compare(parseEdits(text).edits);

describe('the address', () => {
  test('every kind of edit comes back as it was', () => {
    const edits = [
      { kind: 'cut', at: 1, link: link('Room 1', 'b-2') },
      { kind: 'heal', at: 2, link: [{ nodes: ['n1', 'n2'] }, { group: 'B' }] },
      { kind: 'heal', at: 3, link: null },
      ...['crash', 'restart', 'isolate'].map((kind) => ({ kind, at: 4, node: 'n3' })),
      { kind: 'system', at: 0, system: 'mongodb', knobs: { w: '1', timeout: 1, journal: false } },
      { kind: 'omit', seq: 7 },
      ...['move', 'end'].map((kind) => ({ kind, at: 5, seq: 8 })),
      { kind: 'rule', at: 0 },
    ];
    expect(parseEdits(editsText(edits))).toEqual({ edits });
    expect(editsText(edits.slice(2, 4))).toBe('heal~3,crash~4~n3');
    expect(parseEdits('')).toEqual({ edits: [] });
  });

  test.each([
    ...[
      'heal',
      'heal~',
      'heal~-1',
      'heal~1.5',
      'heal~1e3',
      'heal~99999999999999999999',
      'heal~1~A',
      'heal~1,',
    ],
    ...['cut~1', 'cut~1~A~B~C', 'cut~1~*~B', 'crash~1', 'crash~1~n1~n2', 'crash~1~<b>', 'omit~0', 'move~1'],
    ...[
      'system~0',
      'system~0~etcd~w',
      'system~0~etcd~w=x',
      'system~0~etcd~__proto__=1',
      'explode~1~n1',
      '{}',
    ],
  ])('%s is malformed', (text) => {
    expect(parseEdits(text)).toEqual({ problem: { kind: 'malformed' } });
  });

  test.each([Array(41).fill('heal~1').join(','), 'x'.repeat(1_000_000)])('a long one is refused', (text) => {
    expect(parseEdits(text)).toEqual({ problem: { kind: 'oversized' } });
  });
});

test.each([
  ['heal~2000', 'healthy-link'],
  ['heal~9000~A~B', 'healthy-link'],
  ['cut~9000~C~A', 'already-cut'],
  ['crash~8000~n1,crash~9000~n1', 'already-down'],
  ['restart~9000~n1', 'already-up'],
  ['crash~9000~n9', 'unknown-target'],
  ['cut~9000~A~Z,heal~10000', 'unknown-target'],
  ['omit~2', 'unknown-target'],
  ['move~9000~99', 'unknown-target'],
  ['end~31000~1', 'fault-over'],
  ['cut~40000~A~B', 'too-late'],
  ['heal~45001', 'too-late'],
  ['heal~9000,system~10000~dynamo', 'before-replacement'],
  ['system~0~abacus', 'settings'],
  ['system~0~etcd~colour=*red', 'settings'],
  ['system~0~program', 'program'],
])('%s cannot apply: %s', (text, kind) => {
  expect(compare(ONE_LINK, text)).toMatchObject({ problem: { kind } });
});

test('a recording with an entry that cannot be replayed is called damaged', () => {
  const source = sourceOf(SPLIT);
  source.recording.entries[1].command = { kind: 'restart', node: 'n1' };
  expect(new RunComparer(source).compare(parseEdits('heal~9000').edits)).toEqual({
    problem: { kind: 'damaged' },
  });
});

test('being told “taken” is no harm, so errors that vanish lead the headline', () => {
  const { outcome } = compare(ONE_LINK, 'system~0~last-write-wins');
  expect(outcome.changed.figures).toMatchObject({ errors: 0, taken: 1 });
  // A has long been without a leader, so etcd refuses its strokes at once.
  expect(rowsOf(outcome)).toEqual(['lostStrokes', 'refused', 'taken']);
  expect(headlineOf(outcome).text).toBe(
    'Switching to “Last write wins” leaves 0 requests not served instead of 4.',
  );
});

test.each([
  [{ errors: 3, waited: 0 }, { errors: 0, waited: 1 }, null],
  [{ errors: 0, waited: 2 }, { errors: 3, waited: 0 }, null],
  [{ errors: 1, waited: 0 }, { errors: 0, waited: 4 }, 'In return: 4 had to wait instead of 0.'],
])('from %j to %j, a wait is a price only if more strokes are held up', (before, after, price) => {
  const { outcome } = compare(ONE_LINK, 'system~0~last-write-wins');
  const { detail } = headlineOf({
    ...outcome,
    original: { ...outcome.original, figures: before },
    changed: { ...outcome.changed, figures: after },
  });
  expect(/In return[^.]*\./.exec(detail)?.[0] ?? null).toBe(price);
});

test('every seat that was sold twice counts, and none is if the rule decides', () => {
  const seats = Array.from({ length: 24 }, (_, i) => `${1 + (i % 6)}${'ABCD'[Math.floor(i / 6)]}`);
  const sales = seats.flatMap((key, i) => [
    { at: 1000 + 1000 * i, do: 'reserve', node: 'n1', key, value: 'Ada' },
    { at: 1200 + 1000 * i, do: 'reserve', node: 'n2', key, value: 'Ben' },
    { at: 0, do: 'decide', node: 'n1', option: 'sell' },
  ]);
  const steps = [{ at: 0, do: 'isolate', node: 'n1' }, ...sales, { at: 30_000, do: 'heal' }];
  const script = { system: 'box-office', workload: 'seats', knobs: { byHand: true }, nodes: 3, steps };
  const { outcome } = compare(script, 'rule~0');
  expect(headlineOf(outcome).text).toBe('Following the rule sells 0 seats twice instead of 24.');
});

test('two holders of one lock are not called harmless', () => {
  const steps = [
    { at: 5000, do: 'cut', between: ['A', 'B'] },
    { at: 6000, do: 'lock', node: 'n1', key: 'printer', value: 'Ada' },
    { at: 7000, do: 'lock', node: 'n3', key: 'printer', value: 'Ben' },
    { at: 20_000, do: 'heal' },
  ];
  const { outcome } = compare({ ...SPLIT, workload: 'lock', steps }, 'omit~1');
  expect([outcome.original.figures.anomalies, outcome.changed.figures.anomalies]).toEqual([1, 0]);
});

test('healing earlier still replaces the first heal silently', () => {
  const { outcome } = compare(SPLIT, 'heal~19000,heal~9000');
  expect(headlineOf(outcome).text).toBe('Healing 11 s earlier loses 1 stroke instead of 2.');
});

test('an added cut ends with the recorded heal, although that names another link', () => {
  const { outcome } = compare(ONE_LINK, 'cut~2000~A~B');
  expect(outcome.changed.cuts).toEqual([{ from: 2000, until: 30_000 }]);
  expect(outcome.wasRepaired).toBe(false);
});

test('a cut that nothing ends is healed, and the copies agree before the count', () => {
  const { outcome } = compare({ ...SPLIT, steps: SPLIT.steps.slice(1, -1) }, 'cut~5000~A~B');
  expect(headlineOf(outcome)).toEqual({
    text: 'Cutting A–B loses 2 strokes instead of 0.',
    detail: 'A fault that was left over ends before the count. Students might have chosen differently.',
  });
});

test('a run that was recorded to end in a partition is compared with one that does', () => {
  const { outcome } = compare({ ...SPLIT, steps: SPLIT.steps.slice(0, -1) }, 'crash~8000~n2');
  const replay = new Replay(outcome.recording);
  expect(replay.seek(replay.end).world.isCut('n1', 'n3')).toBe(true);
});

test('a round that was left in its cut keeps its two pictures, and has lost nothing yet', () => {
  const left = { ...SPLIT, steps: SPLIT.steps.slice(0, -1) };
  const { outcome } = compare(left, editsText([{ kind: 'heal', at: 12_000, link: null }]));
  const { figures, painting } = outcome.original;
  expect(figures).toEqual({ promisedTwice: 2, errors: 0, waited: 0, taken: 0 });
  expect(painting.copies.map(({ colours }) => colours.flat())).toEqual([
    ['A', 'A'],
    ['B', 'B'],
  ]);
  expect(outcome.changed.painting.copies).toBeUndefined();
  expect(headlineOf(outcome)).toEqual({
    text: 'Healing the network loses 1 stroke.',
    detail: 'The recorded run stopped before the heal. Students might have chosen differently.',
  });
  expect(headlineOf(compare(left, 'crash~8000~n3').outcome).text).toBe(
    'Crashing n3 promises 1 cell twice instead of 2.',
  );
});

test.each([
  ['omit~1', []],
  ['move~10000~1', [{ from: 10_000, until: 20_000 }]],
  ['move~9000~6', [{ from: 5000, until: 9000 }]],
  ['end~8000~1', [{ from: 5000, until: 8000 }]],
  ['omit~1,move~10000~1', [{ from: 10_000, until: 20_000 }]],
  ['isolate~1000~n1', [{ from: 1000, until: 20_000 }]],
])('%s changes when the network is cut, also for the judge', (text, cuts) => {
  const { outcome } = compare(SPLIT, text);
  expect(outcome.changed.cuts).toEqual(cuts);
  const judged = whatIf(sourceOf(SPLIT).recording, 45_000, outcome.change).simulation.world.operations;
  expect(new Replay(outcome.recording).seek(45_000).world.operations).toEqual(judged);
});

test('a recorded undo still ends its own fault after an added cut has shifted the IDs', () => {
  const source = sourceOf(SPLIT);
  source.recording.entries[5].command = { kind: 'undo', fault: 1 };
  const { outcome } = new RunComparer(source).compare(parseEdits('isolate~1000~n1,heal~2000').edits);
  expect(outcome.recording.entries.map(({ command }) => command)).toContainEqual({ kind: 'undo', fault: 2 });
});

test('a system that takes over later is counted from then on, and has no recording', () => {
  const { outcome } = compare(SPLIT, 'system~10000~etcd');
  expect(outcome.recording).toBeNull();
  expect(outcome.original.figures).toMatchObject({ lostWrites: 1, errors: 0 });
  expect(outcome.changed.figures).toMatchObject({ errors: 2 });
});

test('the judge calls a stroke by what the class did', () => {
  const { recording } = sourceOf(SPLIT);
  const { judgement, operations } = judgeScript(
    { ...recording, until: 45_000 },
    NOTHING_PROMISED,
    () => undefined,
  );
  const stories = judgement.anomalies.map(({ story }) => canvasNamer(operations, null)(story)).join(' ');
  expect(stories).toContain('“Paint row 2 column 1” was confirmed, then lost.');
  expect(stories).not.toMatch(/reserve/i);
});
