import { expect, test } from 'vitest';
import { textsOf } from '#client/src/diagrams/stage/marks/crowd-values.ts';
import { groupsOf } from '#client/src/diagrams/status/groups.ts';
import { writeAvailabilityOf } from '#client/src/features/wall/headline/write-availability.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { assess } from '#shared/analysis/situation.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import { sceneOf } from '#shared/scene/scene.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { playScenario } from '../support/fault-scenario.ts';

const nodes = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => `n${from + i}`);
const cut = (at: number) => ({ at, do: 'cut', between: ['A', 'B'] });
const write = (at: number, node: string, key = 'colour') => ({ at, do: 'write', node, key, value: 'teal' });

/** Unless `isWatched`, nobody has looked at the cluster before, as on a wall that was just opened. */
function play(script, isWatched = true) {
  const count = Object.values(script.groups).flat().length;
  const compiled = compileScript({ seed: 1, workload: 'key-value', nodes: count, ...script });
  const look = isWatched ? (now) => accountOf(now) : undefined;
  const simulation = playScenario({ ...compiled, until: script.until }, look, 5000);
  const account = accountOf(simulation);
  const { groups, nodes: all } = simulation.world;
  return { simulation, account, headline: writeAvailabilityOf(account, groupsOf(groups, all)) };
}

const statusesOf = ({ groups }) => groups.map(({ ability, obstacle }) => [ability, obstacle]);

const CASSANDRA = { system: 'cassandra', groups: { A: nodes(1, 10), B: nodes(11, 24) }, until: 28_000 };

test('nothing is claimed of a system without a reliable rule until somebody writes', () => {
  const { headline } = play({ ...CASSANDRA, steps: [cut(5000)], until: 6000 });
  expect(headline).toMatchObject({ text: 'Who can write?', term: '', tone: 'info' });
});

test.each([true, false])(
  'only the group that wrote since the cut has a status (watched: %s)',
  (isWatched) => {
    const steps = [write(1000, 'n19'), cut(2000), write(3000, 'n4')];
    const { headline } = play({ ...CASSANDRA, steps, until: 4000 }, isWatched);
    expect(headline.text).toBe('A can write. No result from B yet.');
  },
);

test('a node that keeps a hint does not have the colour of a replica', () => {
  const { simulation } = play({ ...CASSANDRA, steps: [cut(5000), write(5100, 'n19')], until: 9000 });
  const scene = sceneOf(
    simulation,
    { focus: [], since: 0, labels: {}, requests: [], planned: [], isLive: true, view: null },
    null,
  );
  expect(simulation.world.view('n19').hints).not.toEqual([]);
  expect(nodesOf(scene).filter((node) => textsOf(node).includes('teal'))).toEqual([]);
});

test('writes that wait for a former MongoDB primary are not served, although there is a new one', () => {
  const steps = [write(3000, 'n1'), { at: 4000, do: 'cut', from: 'B', to: 'A' }, write(25_000, 'n2', 'b')];
  const { account } = play({
    system: 'mongodb',
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    steps,
    until: 30_000,
  });
  expect(account.groups[1].leaders).toHaveLength(1);
  expect(statusesOf(account)).toEqual([
    [null, null],
    ['cannot', 'waiting'],
  ]);
});

test('a Redis master that refuses its own key is not out of reach', () => {
  const { account, headline } = play({
    system: 'redis-cluster',
    knobs: { replicasPerMaster: 0, nodeTimeout: 5000 },
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    steps: [cut(3000), write(3100, 'n1', 'b'), write(16_000, 'n1', 'b'), write(16_500, 'n2', 'k')],
    until: 17_000,
  });
  expect(statusesOf(account)).toEqual(Array(2).fill(['cannot', 'refused']));
  expect(headline).toMatchObject({ text: 'A can no longer write. B cannot write.', term: 'Unavailable' });
});

test('Riak has no split brain while one side’s writes wait', () => {
  const steps = [cut(3000), write(4000, 'n1'), write(4000, 'n24')];
  const { account } = play({ ...CASSANDRA, system: 'riak', steps, until: 8000 });
  expect(account.groups.map(({ ability }) => ability)).toContain('cannot');
  expect(account.headline).not.toBe('split-brain');
});

test('HBase does not list a key as working while its writes wait', () => {
  const steps = [write(8000, 'n1'), cut(10_000), ...nodes(1, 6).map((node) => write(11_000, node))];
  const wronglyExpected = [1, 2, 3, 4, 5].flatMap((size) => {
    const groups = { A: nodes(1, size), B: nodes(size + 1, 6) };
    const { simulation, account } = play({ system: 'hbase', groups, steps, until: 15_000 });
    const confirmed = simulation.world.operations.slice(1).filter((one) => one.class === 'ok');
    return account.sides.filter((side, i) => {
      const works = confirmed.some(({ node }) => side.nodes.includes(node));
      expect(side.keys['colour']).toBe(works ? 'read-write' : 'none');
      return !works && assess(simulation).sides[i].keys['colour'] === 'read-write';
    });
  });
  expect(wronglyExpected).not.toEqual([]);
});
