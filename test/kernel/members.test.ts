import { describe, expect, test } from 'vitest';
import { assess } from '#shared/analysis/situation.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript, type Script } from '#shared/simulate/script.ts';

const script = (changes: object): Script =>
  parseScript(
    JSON.stringify({
      system: 'etcd',
      seed: 1,
      nodes: 4,
      spares: ['n4'],
      steps: [],
      until: 20_000,
      ...changes,
    }),
  );

describe('membership changes', () => {
  test('a spare does not count towards the quorum until it has joined', () => {
    const before = assess(runScript(script({ until: 8000 })));
    expect(before.sides[0]?.text).toContain('3 of 3');
    const after = runScript(script({ steps: [{ at: 10_000, do: 'join', node: 'n4' }] }));
    expect(after.world.operations).toMatchObject([{ kind: 'join', key: 'n4', node: 'n1', class: 'ok' }]);
    expect(assess(after).sides[0]?.text).toContain('4 of 4');
    expect(after.world.view('n4').role).toBe('follower');
  });

  test('HBase adds a region server, and moves the regions off one before it stops', () => {
    const steps = [
      { at: 10_000, do: 'join', node: 'n4' },
      { at: 40_000, do: 'leave', node: 'n3' },
    ];
    const { world } = runScript(script({ system: 'hbase', steps, until: 80_000 }));
    expect(world.operations).toMatchObject([
      { kind: 'join', key: 'n4', node: 'n1', class: 'ok' },
      { kind: 'leave', key: 'n3', node: 'n1', class: 'ok' },
    ]);
    expect(world.view('n3').data).toEqual({});
    expect(world.view('n4').role).toBe('follower');
  });

  test('the admin tool runs at the first live member, other than the node that is leaving', () => {
    const steps = [
      { at: 1, do: 'crash', node: 'n2' },
      { at: 10_000, do: 'leave', node: 'n1' },
      { at: 12_000, do: 'join', node: 'n4', via: 'n3' },
    ];
    const asked = compileScript(script({ steps })).entries.map(({ command }) =>
      command.kind === 'operate' ? [command.node, command.operation.kind, command.operation.key] : [],
    );
    expect(asked).toEqual([[], ['n3', 'leave', 'n1'], ['n3', 'join', 'n4']]);
  });

  test.each([
    [{ spares: ['n9'] }, 'spares: there is no node n9'],
    [{ spares: ['n1', 'n2', 'n3', 'n4'] }, 'spares: every node is a spare; at least one must be a member'],
    [{ system: 'last-write-wins' }, 'spares: last-write-wins does not support membership changes here'],
    [{ steps: [{ at: 1, do: 'join', node: 'n9' }] }, 'steps[0].node: there is no node n9'],
    [{ steps: [{ at: 1, do: 'join', node: 'n4', via: 'n9' }] }, 'steps[0].via: there is no node n9'],
  ])('%o is rejected, naming the field', (changes, message) => {
    expect(() => compileScript(script(changes))).toThrow(message);
  });
});
