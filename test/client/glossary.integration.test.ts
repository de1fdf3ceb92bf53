import { expect, test } from 'vitest';
import { explain as explanationOf } from '#client/src/text/glossary.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { hasMembership, type RunnableSystem } from '#shared/systems/system.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import { Cluster } from './student-support.ts';

const explain = (...tapped: Parameters<typeof explanationOf>) => explanationOf(...tapped).text;
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Settings that make other words appear: each kind of operation, once. */
function settingsOf({ knobs }: RunnableSystem): object[] {
  const choices = knobs.flatMap((knob) =>
    knob.kind === 'choice' ? knob.choices.map((choice) => ({ [knob.name]: choice })) : [],
  );
  return [{}, ...choices];
}

/** Everything that nodes say of themselves while people write, links are cut, a node dies, and members come and go. */
function viewsOf(system: RunnableSystem, settings: object): ReplicaView[] {
  let cluster: Cluster;
  try {
    cluster = new Cluster(system.id, 'n1', nodes, settings);
  } catch {
    return [];
  }
  const views: ReplicaView[] = [];
  const watch = (until: number): void => {
    for (let at = cluster.world.now + 500; at <= until; at += 500) {
      cluster.world.advance(at);
      views.push(...nodes.map((node) => cluster.world.view(node)));
    }
  };
  const ask = (node: string, operation: OperationRequest): void => {
    if (system.kinds.includes(operation.kind)) cluster.command({ kind: 'operate', node, operation });
  };
  const everybody = (): void => {
    for (const node of nodes) {
      ask(node, { kind: 'write', key: 'colour', value: node });
      ask(node, { kind: 'add', key: 'cart', value: node });
      ask(node, { kind: 'lock', key: 'printer', value: node });
      ask(node, { kind: 'transfer', key: 'alice', to: 'bob', value: 5 });
      ask(node, { kind: 'write', key: 'motto', value: node });
      ask(node, { kind: 'delete', key: 'motto' });
    }
  };
  watch(5000);
  everybody();
  watch(8000);
  cluster.command({
    kind: 'cut',
    from: { nodes: ['n1', 'n2'] },
    to: { nodes: ['n3', 'n4', 'n5'] },
    oneWay: false,
  });
  watch(10_000);
  everybody();
  watch(30_000);
  cluster.command({ kind: 'heal', between: null });
  watch(40_000);
  if (hasMembership(system)) ask('n1', { kind: 'leave', key: 'n5' });
  watch(50_000);
  cluster.command({ kind: 'crash', node: 'n3', disk: 'kept' });
  everybody();
  watch(70_000);
  return views;
}

test.each(SYSTEMS.map((system) => [system.id, system] as const))(
  'every word that nodes of %s say of themselves is explained',
  (id, system) => {
    const unknown = explain('word', 'xyzzy', system);
    const views = settingsOf(system).flatMap((settings) => viewsOf(system, settings));
    expect(views.length).toBeGreaterThan(100);
    const words = new Set(views.flatMap(({ role, facts }) => [role, ...facts.map(([label]) => label)]));
    expect([...words].filter((word) => explain('word', word, system) === unknown)).toEqual([]);
    expect(explain('version', 'colour', system)).not.toBe(
      explain('version', 'colour', { ...system, id: 'xyzzy' }),
    );
  },
);

test('the words on how operations end, and of how strictly people ask, are explained', () => {
  const [system] = SYSTEMS;
  if (system === undefined) throw new Error('there is no system');
  const words = ['pending', 'ok', 'not-applied', 'failed', 'unknown', 'Term', 'linearizable', 'serializable'];
  for (const word of words)
    expect(explain('word', word, system), word).not.toBe(explain('word', 'xyzzy', system));
});

test('a literal error is explained by its system, whatever names and numbers are in it', () => {
  for (const system of SYSTEMS) {
    for (const { error } of system.errors) {
      const other = error.replaceAll(/\b\d+\b/g, '7').replaceAll(/\bn\d\b/g, 'n12');
      expect(explain('error', other, system), `${system.id}: ${other}`).not.toMatch(
        /^This is the error that the real system/,
      );
    }
  }
});
