import { describe, expect, test } from 'vitest';
import { chaptersOf, highlightsOf, mainChapters } from '../../shared/analysis/narrative/chapters.ts';
import { NO_NARRATIVE, type Line } from '../../shared/analysis/narrative/model.ts';
import { narrate } from '../../shared/analysis/narrative/narrate.ts';
import { observe } from '../../shared/analysis/observation.ts';
import { score } from '../../shared/checker/scorecard.ts';
import type { Command } from '../../shared/engine/command.ts';
import { compileScript } from '../../shared/simulate/compile.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

const storyOf = (run: GuidedRun) =>
  chaptersOf(run.narrative.lines).map(({ phase, text }) => `${phase}: ${text}`);

describe('the chapters of the three ready set-ups', () => {
  test('losing the quorum', () => {
    const run = new GuidedRun('etcd', 'key-value').wait(4000);
    run.followUntil('again');
    expect(storyOf(run)).toEqual([
      'cut: The network is partitioned: A cannot write without a quorum, and B can write.',
      'refused: Without a quorum on A, “Write red” got no confirmation, while B confirmed “Write green”.',
      'healed: After the heal, the copies of colour agreed on “green”.',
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
      'diverged: Split brain: colour holds “gold” on A and “blue” on B, and each side has confirmed a write.',
      'healed: After the heal, the copies of colour agreed on “gold”: “blue” was gone, although it had been confirmed.',
    ]);
  });

  test('merging a conflict', () => {
    const run = new GuidedRun('vector-clock', 'cart');
    run.followUntil('merge');
    run.give(request('n2', 'remove', 'cart', 'bread')).wait(3000);
    expect(storyOf(run).slice(1)).toEqual([
      'diverged: Split brain: cart holds “apples” on A and “bread” on B, and each side has confirmed a write.',
      'healed: The network has healed, but the copies of cart still differ.',
      'conflict: The copies of cart hold 2 conflicting versions, “apples” and “bread”, which somebody must merge.',
      'merged: The merge left “apples” in cart, and dropped “bread”.',
    ]);
    const highlights = highlightsOf(mainChapters(chaptersOf(run.narrative.lines)));
    expect(highlights.map(({ phase }) => phase)).toEqual(['diverged', 'merged']);
  });
});

/** Checks what a line claims against the replicas and the history, and returns how many claims it made. */
function verify({ simulation: { world } }: GuidedRun, { text }: Line): number {
  const holders = (key: string, value: string): string[] =>
    world.nodes.filter((node) => {
      const view = world.view(node);
      const hinted = (view.hints ?? []).filter((hint) => hint.key === key).flatMap(({ values }) => values);
      return [...(view.data[key]?.values ?? []), ...hinted].some(
        (held) => [held].flat().sort().join(', ') === value,
      );
    });
  const requests = (group: string, value: string) =>
    world.operations.filter(
      (one) => one.value === value && (world.groups[group] ?? world.nodes).includes(one.node),
    );
  const isOk = ({ returned, class: outcome }: (typeof world.operations)[number]) =>
    returned !== null && outcome === 'ok';
  const key = /(colour|cart)/.exec(text)?.[1] ?? '';
  const claims: [RegExp, (...parts: string[]) => boolean][] = [
    [
      /“([^”]+)” on ([AB])\b/g,
      (value = '', group = '') => holders(key, value).some((node) => world.groups[group]?.includes(node)),
    ],
    [/([AB]) confirmed “\w+ (\w+)”/g, (group = '', value = '') => requests(group, value).some(isOk)],
    [
      /[Oo]n ([AB]), “\w+ (\w+)” failed/g,
      (group = '', value = '') => requests(group, value).some((one) => one.class === 'fail'),
    ],
    [
      /[Oo]n ([AB]), “\w+ (\w+)” (?:got no|is still)/g,
      (group = '', value = '') => !requests(group, value).every(isOk),
    ],
    [
      /agreed on “([^”]+)”/g,
      (value = '') =>
        holders(key, value).length ===
        world.nodes.filter((node) => world.view(node).data[key]?.values.length).length,
    ],
    [
      /“(\w+)” was gone/g,
      (value = '') =>
        requests('', value).some(isOk) &&
        !world.nodes.some((node) => world.view(node).data[key]?.values.flat().includes(value)),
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

test.each(SYSTEMS.flatMap((system) => ['key-value', 'cart'].map((workload) => [system, workload])))(
  'on %s with %s the suggestions lead through a partition, and every sentence is true when it is said',
  (system, workload) => {
    const run = new GuidedRun(system, workload).wait(12_000);
    let claims = 0;
    run.onLine = (line) => (claims += verify(run, line));
    const pressed = run.followUntil('again', 'merge');
    run.wait(10_000);
    expect(pressed.join(' ')).toMatch(/^cut( write)+ heal( read)?$/);
    expect(claims).toBeGreaterThan(1);
  },
);

test('sides that write the same value have not diverged, and a new write is not blamed for a loss', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').give(CUT);
  run.give(request('n1', 'write', 'colour', 'red'), request('n3', 'write', 'colour', 'red')).wait(1000);
  expect(run.text).toMatch(/^The network is partitioned/);
  expect(run.followUntil('heal')).toEqual(['write']);
  expect(run.text).toMatch(/^Split brain/);
  run.give(HEAL, request('n2', 'write', 'colour', 'gold')).wait(8000);
  expect(run.text).toBe('After the heal, the copies of colour agreed on “gold”.');
  run.give(request('n5', 'write', 'colour', 'blue')).wait(21_000);
  expect(run.text).toBe('All 5 nodes are connected, and n5 has confirmed “Write blue”.');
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
    ...{ system: 'box-office', workload: 'seats', knobs: { byHand: true }, seed: 1, nodes: 3, until: 12_000 },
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
      .map(({ text }) => text),
  ).toEqual([
    'Split brain: 2A has been sold on both sides.',
    'The network has healed, but 2A has more than one buyer.',
    'The conflict was resolved: no seat has more than one buyer any more.',
  ]);
});

function narrated(recording: Parameters<typeof observe>[0], end: number) {
  let narrative = NO_NARRATIVE;
  const { observation } = observe(recording, end, undefined, (simulation, situation) => {
    narrative = narrate(narrative, simulation, situation);
  });
  return { narrative, intervals: observation.intervals };
}
