import { beforeAll, expect, test } from 'vitest';
import { readEngine } from '#server/platform/load-engine.ts';
import { timestampOf, upgradeSnapshot } from '#shared/analysis/legacy-versions.ts';
import { addEngine, createSimulation } from '#shared/engine/engines.ts';
import { keySnapshots, storageViews } from '#shared/engine/key-snapshot.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { compileScript } from '#shared/simulate/compile.ts';

beforeAll(async () => addEngine(await readEngine(9)));

/** The versions that the cluster holds after both sides of a partition have written, and the writers' timestamps. */
function versionsOn(engine: number, system: string, knobs: object) {
  const write = (at: number, node: string) => ({ at, do: 'write', node, key: 'k', value: node });
  const cut = {
    at: 5000,
    do: 'cut',
    between: [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
  };
  const steps = [write(4000, 'n2'), cut, write(5100, 'n1'), write(5200, 'n5'), { at: 9000, do: 'heal' }];
  const { header, entries } = compileScript({ system, knobs, seed: 1, nodes: 5, steps, until: 20_000 });
  const simulation = createSimulation({ ...header, engine });
  const versions = () =>
    upgradeSnapshot(keySnapshots(simulation, storageViews(simulation))('k'), simulation).copies.map(
      (copy) => copy.versions ?? copy.values.map(() => ({ id: copy.version })),
    );
  const seen = entries.map((entry) => {
    simulation.apply(entry);
    return versions();
  });
  simulation.advance(20_000);
  const timestamps = simulation.world.operations.map(({ result }) => timestampOf(result ?? {}, simulation));
  return { during: seen.at(-1), after: versions(), timestamps };
}

test.each<[string, object]>([
  ['etcd', {}],
  ['mongodb', {}],
  ['hbase', {}],
  ['couchdb', {}],
  ['dynamo', {}],
  ['cassandra', {}],
  ['quorum', {}],
  ['box-office', {}],
  ['last-write-wins', {}],
  ['vector-clock', {}],
  ['voldemort', { hintedHandoff: false }],
])('the labels of engine 9 give the versions that %s reports as fields', (system, knobs) => {
  const current = versionsOn(ENGINE_NUMBER, system, knobs);
  expect(current.after).not.toEqual([]);
  expect(versionsOn(9, system, knobs)).toEqual(current);
});

test('last write wins reports the author and the time of the version that won', () => {
  expect(versionsOn(ENGINE_NUMBER, 'last-write-wins', {})).toMatchObject({
    after: [[{ author: 'n5' }]],
    timestamps: [4000, 5100, 5200],
  });
});
