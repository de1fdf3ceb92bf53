import { describe, expect, test } from 'vitest';
import { chaptersOf, mainChapters } from '#shared/analysis/narrative/chapters.ts';
import { NO_NARRATIVE, type Line } from '#shared/analysis/narrative/model.ts';
import { narrate } from '#shared/analysis/narrative/narrate.ts';
import { observe } from '#shared/analysis/observation.ts';
import { assess } from '#shared/analysis/situation.ts';
import { score } from '#shared/checker/scorecard.ts';
import type { Command } from '#shared/engine/command.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';
import { factText, verdictText } from '#client/src/text/narrative/fact-text.ts';
import { verdictOf } from '#shared/analysis/narrative/verdict.ts';
import { sweepRow } from '../support/sweep.ts';

const storyOf = (run: GuidedRun) =>
  chaptersOf(run.narrative.lines).map(({ phase, fact }) => `${phase}: ${factText(fact)}`);

describe('the chapters of the three ready set-ups', () => {
  test('losing the quorum', () => {
    const run = new GuidedRun('etcd', 'key-value').wait(4000);
    run.followUntil('again');
    expect(storyOf(run)).toEqual([
      'cut: The network is partitioned: A cannot write without a quorum, and B can write.',
      'refused: A, without a quorum, confirmed 0 of 1 write; B confirmed 1 of 1 write.',
      'healed: After the heal, the copies caught up, and no confirmed write was lost.',
    ]);
  });

  test('split brain', () => {
    const run = new GuidedRun('last-write-wins', 'key-value').give(CUT).wait(1000);
    run.give(request('n4', 'write', 'colour', 'blue')).wait(1000);
    run
      .give(request('n1', 'write', 'colour', 'gold'))
      .wait(1000)
      .give(HEAL)
      .wait(8000);
    expect(storyOf(run)).toEqual([
      'cut: The network is partitioned: A and B can write independently.',
      'diverged: Split brain: A confirmed 1 write to colour and B confirmed 1, each without asking the other.',
      'healed: After the heal, “Write gold” from A replaced “Write blue” from B, as it would on one copy. The harm came earlier: the sides could give different answers.',
    ]);
  });

  test('merging a conflict', () => {
    const run = new GuidedRun('vector-clock', 'cart');
    run.followUntil('merge');
    run.give(request('n2', 'remove', 'cart', 'bread')).wait(3000);
    expect(storyOf(run).slice(1)).toEqual([
      'diverged: Split brain: A confirmed 1 write to cart and B confirmed 1, each without asking the other.',
      'healed: The network has healed, but the copies of cart still differ.',
      'conflict: The copies of cart hold 2 conflicting versions, “apples” and “bread”, which somebody must merge.',
      'merged: The versions of cart were merged, and no confirmed write was lost.',
    ]);
    const main = mainChapters(chaptersOf(run.narrative.lines));
    expect(main.map(({ phase }) => phase)).toEqual(['cut', 'diverged', 'healed', 'conflict', 'merged']);
  });
});

/** Checks what a line claims against the replicas and the history, and returns how many claims it made. */
function verify({ simulation: { world } }: GuidedRun, { fact }: Line): number {
  const text = factText(fact);
  const key = world.operations[0]?.key ?? '';
  const copies = world.nodes
    .map((node) => world.view(node).data[key]?.values ?? [])
    .filter(({ length }) => length > 0);
  const isHeld = (value) => copies.flat(2).includes(value);
  const writes = (group: string) =>
    world.operations.filter(
      (one) => one.kind !== 'read' && (world.groups[group] ?? world.nodes).includes(one.node),
    );
  const isOk = ({ returned, class: outcome }: (typeof world.operations)[number]) =>
    returned !== null && outcome === 'ok';
  const claims: [RegExp, (...parts: string[]) => boolean][] = [
    [
      /([AB])(?:, without a quorum,)? confirmed (\d+)/g,
      (group, count) => writes(group).filter(isOk).length === Number(count),
    ],
    [/([AB])[^;]* of (\d+) write/g, (group, count) => writes(group).length === Number(count)],
    [/“\w+ (\w+)” from ([AB])/g, (value, group) => writes(group).some((one) => one.value === value)],
    [
      /(?:replaced|lost:) “\w+ (\w+)”/g,
      (value) => writes('').some((one) => isOk(one) && one.value === value) && !isHeld(value),
    ],
    [
      /(no confirmed write|Nothing) was lost/g,
      () => writes('').every((one) => one.kind !== 'add' || !isOk(one) || isHeld(one.value)),
    ],
    [
      /copies (agreed|caught up)/g,
      () => new Set(copies.map((values) => values.flat().sort().join())).size <= 1,
    ],
    [
      /hold (\d) conflicting/g,
      (count = '') => world.nodes.some((node) => world.view(node).data[key]?.values.length === Number(count)),
    ],
    [/(has healed|After the heal)/g, () => world.wholeSince !== null],
  ];
  const made = claims.flatMap(([pattern, holds]) =>
    [...text.matchAll(pattern)].map(([claim, ...parts]) => ({ claim, isTrue: holds(...parts) })),
  );
  expect(
    made.filter(({ isTrue }) => !isTrue),
    text,
  ).toEqual([]);
  return made.length;
}

const SYSTEMS = [
  'etcd',
  'zookeeper',
  'mongodb',
  'dynamo',
  'cassandra',
  'riak',
  'couchdb',
  'redis-cluster',
  'last-write-wins',
  'vector-clock',
];

test.each(
  SYSTEMS.flatMap((system, row) =>
    sweepRow(['key-value', 'cart'], row).map((workload) => [system, workload]),
  ),
)(
  'on %s with %s the suggestions lead through a partition, and every sentence is true when it is said',
  (system, workload) => {
    const run = new GuidedRun(system, workload).wait(12_000);
    let claims = 0;
    run.onLine = (line) => (claims += verify(run, line));
    const pressed = run.followUntil('again', 'merge');
    run.wait(10_000);
    expect(pressed.join(' ')).toMatch(/^cut( write)+ compare heal( read)?$/);
    expect(claims).toBeGreaterThan(1);
  },
);

test('a split brain lasts although the sides write the same value, and its outcome outlasts later writes', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').give(CUT);
  run
    .give(request('n1', 'write', 'colour', 'red'))
    .wait(1000)
    .give(request('n3', 'write', 'colour', 'red'))
    .wait(1000);
  expect(run.text).toMatch(/^Split brain/);
  const outcome = run.give(HEAL).wait(8000).narrative.lines.at(-1);
  expect(verdictOf(outcome.fact)).toEqual({ kind: 'overwritten', winner: 'B', loser: 'A', tone: 'info' });
  expect(verdictText(verdictOf(outcome.fact))).toBe('At the heal, B’s write replaced A’s.');
  run.give(request('n5', 'write', 'colour', 'blue')).wait(60_000);
  expect(run.narrative.lines.at(-1)).toBe(outcome);
});

test('on etcd, a timed-out write that arrives late is no loss', () => {
  const run = new GuidedRun('etcd', 'key-value').wait(4000);
  run.give({ kind: 'operate', node: 'n4', operation: { kind: 'lead', key: 'n4' } }).wait(2000);
  run.give(CUT, request('n1', 'write', 'colour', 'red'), request('n4', 'write', 'colour', 'green'));
  run.wait(10_000).give(HEAL).wait(30_000);
  expect(run.text).toBe(
    'After the heal, “Write red” from A arrived late and replaced “Write green” from B. Nothing was lost.',
  );
});

test('a heal is not called harmless while confirmed writes are unaccounted for', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').give(CUT);
  // A key that is both a set and a counter has no rule.
  run.give(request('n1', 'add', 'x', 'figs'), request('n1', 'increment', 'x', 1)).wait(1000);
  expect(run.give(HEAL).wait(8000).text).toBe(
    'The network is connected, but we can’t tell whether 2 confirmed writes were kept.',
  );
});

test('a second partition is not blamed for what the first one lost', () => {
  const run = new GuidedRun('last-write-wins', 'cart').give(CUT);
  run
    .give(request('n1', 'add', 'cart', 'figs'))
    .wait(1000)
    .give(request('n3', 'add', 'cart', 'eggs'))
    .wait(1000);
  expect(verdictOf(run.give(HEAL).wait(8000).narrative.lines.at(-1).fact)).toEqual({
    kind: 'lost',
    count: 1,
    tone: 'fail',
  });
  run
    .give(CUT, request('n1', 'add', 'cart', 'dates'))
    .wait(1000)
    .give(HEAL)
    .wait(8000);
  expect(verdictOf(run.narrative.lines.at(-1).fact).tone).toBe('ok');
});

test('a node that moves to the minority does not take its confirmed writes along, also after a reload', () => {
  const run = new GuidedRun('etcd', 'key-value').wait(4000).give(CUT).wait(5000);
  run
    .give(
      request('n3', 'write', 'colour', 'red'),
      request('n4', 'write', 'colour', 'red'),
      request('n1', 'write', 'colour', 'red'),
    )
    .wait(4000);
  const reloaded = () =>
    factText(narrate(NO_NARRATIVE, run.simulation, assess(run.simulation)).lines[0].fact);
  expect([run.text, reloaded()]).toEqual(
    Array(2).fill('A, without a quorum, confirmed 0 of 1 write; B confirmed 2 of 2 writes.'),
  );
  run.give({ kind: 'move', node: 'n3', group: 'A' }).wait(20_000);
  expect([run.text, reloaded()]).toEqual(
    Array(2).fill('The network is partitioned: A can write, and B cannot write without a quorum.'),
  );
});

test('the parts of a divided group are B1 and B2, on the scorecard too', () => {
  const nodes = Array.from({ length: 14 }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.slice(0, 6), B: nodes.slice(6) };
  const steps = [
    ['A', 'B'],
    [nodes.slice(6, 9), nodes.slice(9)],
  ].map((between) => ({ at: 100, do: 'cut', between }));
  const { narrative, intervals } = narrated(
    compileScript({ system: 'last-write-wins', seed: 1, nodes, groups, steps, until: 1000 }),
    1000,
  );
  expect(factText(narrative.lines.at(-1).fact)).toBe(
    'The network is partitioned: A, B1, and B2 can write independently.',
  );
  expect(
    score({ operations: [], intervals, groups: [] })
      .sides.map(({ name }) => name)
      .sort(),
  ).toEqual(['A', 'A + B', 'B1', 'B2']);
});

test('a side of several parts has a name that reads as one item in a list, however many parts it has', () => {
  const nodes = Array.from({ length: 14 }, (_, i) => `n${i + 1}`);
  const textAfter = (groups: object, ...sides: string[][]) => {
    const steps = sides.map((side) => ({
      at: 100,
      do: 'cut',
      between: [side, nodes.filter((node) => !side.includes(node))],
    }));
    const script = compileScript({ system: 'last-write-wins', seed: 1, nodes, groups, steps, until: 1000 });
    return factText(narrated(script, 1000).narrative.lines.at(-1).fact);
  };
  expect(textAfter({ A: nodes.slice(0, 5), B: nodes.slice(5) }, nodes.slice(0, 4), nodes.slice(4, 9))).toBe(
    'The network is partitioned: A1, n5 + B1, and B2 can write independently.',
  );
  expect(textAfter({ A: nodes.slice(0, 2) }, nodes.slice(0, 8))).toBe(
    'The network is partitioned: A + n3 + n4 + … and n9 + n10 + … can write independently.',
  );
});

test('a quorum can be lost without a partition', () => {
  const crashes = ['n1', 'n2', 'n3'].map((node): Command => ({ kind: 'crash', node, disk: 'kept' }));
  const run = new GuidedRun('etcd', 'key-value')
    .wait(4000)
    .give(...crashes)
    .wait(3000);
  expect(run.text).toBe('n1, n2, and n3 are not running, and the rest cannot write without a quorum.');
  expect(run.followUntil('cut')).toEqual(['restore']);
});

test('a seat that students sell on both sides is a split brain and a conflict, on the scorecard too', () => {
  const compiled = compileScript({
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true },
    seed: 1,
    nodes: 3,
    until: 12_000,
    steps: [
      { at: 0, do: 'isolate', node: 'n1' },
      { at: 1000, do: 'reserve', node: 'n1', key: '2A', value: 'Ada' },
      { at: 1200, do: 'reserve', node: 'n2', key: '2A', value: 'Ben' },
      { at: 0, do: 'decide', node: 'n1', option: 'sell' },
      { at: 5000, do: 'heal' },
    ],
  });
  const { narrative, intervals } = narrated(compiled, 12_000);
  const { splitBrain, conflicts } = score({ operations: [], intervals, groups: [] });
  expect(splitBrain).toMatchObject([{ until: 5000 }]);
  expect(conflicts).toEqual({ opened: 1, merged: 1 });
  expect(
    chaptersOf(narrative.lines)
      .slice(1)
      .map(({ fact }) => factText(fact)),
  ).toEqual([
    'Split brain: 2A has been sold on both sides.',
    'The network has healed, but 2A has more than one buyer.',
    'The versions of 2A were merged, and 1 confirmed write was lost: “Reserve 2A”.',
  ]);
});

function narrated(recording: Parameters<typeof observe>[0], end: number) {
  let narrative = NO_NARRATIVE;
  const { observation } = observe(recording, end, undefined, (simulation, situation) => {
    narrative = narrate(narrative, simulation, situation);
  });
  return { narrative, intervals: observation.intervals };
}

test.each([
  ['last-write-wins', true],
  ['quorum', false],
])('on %s, a write between the last sample and the heal makes a split brain: %s', (system, isSplitBrain) => {
  const run = new GuidedRun(system, 'key-value')
    .give(CUT, request('n1', 'write', 'colour', 'blue'))
    .wait(3000);
  // `give` would take a sample.
  const { seq, now } = run.simulation;
  run.simulation.apply({
    seq: seq + 1,
    at: now,
    command: request('n4', 'write', 'colour', 'green'),
    ref: null,
  });
  run.simulation.advance(now + 100);
  run.give(HEAL).wait(10_000);
  expect(run.narrative.partition.isSplitBrain).toBe(isSplitBrain);
  expect(run.text.includes('from B replaced “Write blue” from A, as it would on one copy')).toBe(
    isSplitBrain,
  );
});
