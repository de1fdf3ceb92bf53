import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { TimelineEvent } from '../../shared/sim/timeline.ts';
import { World } from '../../shared/sim/world.ts';
import { cut, notesOf, operate, toySetup } from '../support/toy.ts';

/** What n2 has heard, without its draws: `225 n1: value 0red`. */
function heard(world: World, node = 'n2'): string[] {
  return notesOf(world, node)
    .filter((note) => !/start|timer/.test(note))
    .map((note) => note.replace(/ \d+$/, ''));
}

const both = (): World => new World(toySetup({ nodes: 2, lanes: 1 }));

/** Two nodes whose protocol says more about their connection. */
function bothWith(more: object): World {
  const setup = toySetup({ nodes: 2, lanes: 1 });
  const streams = { lanes: 1, lane: () => 0, ...more };
  return new World({ ...setup, protocol: { ...setup.protocol, streams } });
}

/** With a connection each way, of which the operating system gives up those that are silent. */
const ruled = (): World => bothWith({ rule: () => ({ oneWay: true, silentFor: 3000, opensWithin: 2000 }) });

function watch(world: World): string[] {
  const seen: string[] = [];
  world.observe = (event: TimelineEvent) => {
    if ('flight' in event) seen.push(`${event.at} ${event.kind}`);
  };
  return seen;
}

describe('a stream between two replicas', () => {
  test('keeps what is sent into a cut, and delivers it in order at the first attempt after the heal', () => {
    const world = both();
    const seen = watch(world);
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    world.apply(operate('n1', 'write', 'green'));
    world.advance(2000);
    expect(heard(world)).toEqual([]);
    expect(world.flights().map(({ at, waits }) => [at, waits])).toEqual([
      [3360, true],
      [3360, true],
    ]);
    world.apply({ kind: 'heal', between: null });
    world.advance(4000);
    // Attempts after 210, 420, 840, 1680 and 3360 ms.
    expect(heard(world)).toEqual(['3370 n1: value 0red', '3370 n1: value 0green']);
    expect(seen).toEqual([
      '0 sent',
      '0 waits',
      '100 sent',
      '100 waits',
      '3360 resent',
      '3360 resent',
      '3370 delivered',
      '3370 delivered',
    ]);
  });

  test('notices a cut without a message where programs write to idle connections, too', () => {
    const world = bothWith({ beat: () => ({ first: 100, every: 1000 }) });
    world.advance(200);
    world.apply(cut(['n1'], ['n2']));
    world.advance(3000);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'red'));
    world.advance(5000);
    // The beat at 1100 ms was lost, and is sent anew 210, 420, 840, 1680 and 3360 ms later.
    expect(heard(world)).toEqual(['4470 n1: value 0red']);
  });

  test('costs no record and no event of its own while it carries only keepalives', () => {
    const setup = toySetup({ nodes: 100, lanes: 1 });
    const streams = { lanes: 1, lane: () => 0, beat: () => ({ first: 100, every: 1000 }) };
    const world = new World({ ...setup, protocol: { ...setup.protocol, streams } });
    world.advance(200);
    const { events } = world.counts;
    world.apply(cut(setup.nodes.slice(0, 40), setup.nodes.slice(40)));
    world.advance(3000);
    expect(world.counts.events - events).toBe(4);
    expect(JSON.stringify(world.state.streams).length).toBeLessThan(2000);

    const restored = World.load(world.setup, JSON.parse(JSON.stringify(world.state)));
    restored.apply({ kind: 'heal', between: null });
    restored.apply(operate('n1', 'write', 'red'));
    restored.advance(5000);
    expect(heard(restored, 'n40')).toEqual(['3010 n1: value 0red']);
    expect(heard(restored, 'n41')).toEqual(['4470 n1: value 0red']);
    expect(restored.state.streams).toEqual({ stalled: [], closed: [], idle: [] });
  });

  test('exists only between hubs, and only they notice that another node has died', () => {
    const setup = toySetup({ nodes: 6, lanes: 1, connections: true });
    const streams = { lanes: 1, lane: () => 0, beat: () => ({ first: 100, every: 1000 }) };
    const world = new World({ ...setup, protocol: { ...setup.protocol, streams, hubs: () => ['n1', 'n2'] } });
    world.apply({ kind: 'crash', node: 'n6', disk: 'kept' });
    expect(world.flights().map(({ to }) => to)).toEqual(['n1', 'n2']);
    world.advance(50);
    world.apply(cut(['n1', 'n3'], ['n2', 'n4', 'n5']));
    expect(world.state.streams.idle.flatMap(({ ranges }) => ranges)).toEqual([
      [1, 1],
      [6, 1],
    ]);
    world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
    expect(world.state.streams.stalled.map(({ from, to }) => [from, to])).toEqual([[1, 0]]);
  });

  test('flows at once where a cut ends before anything was written', () => {
    const world = bothWith({ beat: () => ({ first: 1000, every: 1000 }) });
    world.apply(cut(['n1'], ['n2']));
    world.advance(500);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'red'));
    world.advance(2000);
    expect(heard(world)).toEqual(['510 n1: value 0red']);
  });

  test('goes on for a moment where only acknowledgements are lost, and then holds back', () => {
    const world = both();
    world.apply(cut(['n2'], ['n1'], true));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(200);
    world.apply(operate('n1', 'write', 'green'));
    world.advance(220);
    world.apply(operate('n1', 'write', 'blue'));
    world.advance(300);
    world.apply({ kind: 'heal', between: null });
    world.advance(1000);
    expect(heard(world)).toEqual(['10 n1: value 0red', '210 n1: value 0green', '430 n1: value 0blue']);
  });

  test('keeps a message that was on its way when the link was cut, and the order', () => {
    const world = both();
    world.apply(operate('n1', 'write', 'red'));
    world.advance(5);
    world.apply(cut(['n1'], ['n2']));
    world.advance(12);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'green'));
    world.advance(1000);
    expect(heard(world)).toEqual(['220 n1: value 0red', '220 n1: value 0green']);
  });

  test('keeps what was sent into the cut before a message on its way was found to be lost', () => {
    const world = both();
    world.apply(operate('n1', 'write', 'red'));
    world.advance(5);
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'green'));
    world.advance(12);
    world.apply({ kind: 'heal', between: null });
    world.advance(1000);
    expect(heard(world).map((note) => note.replace(/^\d+ /, ''))).toEqual([
      'n1: value 0red',
      'n1: value 0green',
    ]);
  });

  test('delivers all that was sent once and in order, whatever its link goes through', () => {
    const nodes = ['n1', 'n2', 'n3'];
    const node = fc.constantFrom(...nodes);
    const links = (from: string) => ({
      from: { nodes: [from] },
      to: { nodes: nodes.filter((one) => one !== from) },
    });
    const command = fc.oneof(
      { weight: 4, arbitrary: node.map((one) => operate(one, 'write')) },
      fc.tuple(node, fc.boolean()).map(([one, oneWay]) => ({ kind: 'cut' as const, ...links(one), oneWay })),
      fc.tuple(node, fc.nat(60)).map(([one, jitter]) => ({
        ...{ kind: 'link' as const, ...links(one), oneWay: false, jitter, loss: 5000 * jitter },
      })),
      fc.constant({ kind: 'heal' as const, between: null }),
    );
    const steps = fc.array(fc.tuple(fc.oneof(fc.nat(8), fc.nat(300)), command), { maxLength: 60 });
    const beats = fc.constantFrom({}, { beat: () => ({ first: 50, every: 700 }) });
    fc.assert(
      fc.property(steps, beats, (run, more) => {
        const setup = toySetup({ nodes: 3, lanes: 1 });
        const streams = { lanes: 1, lane: () => 0, ...more };
        const world = new World({ ...setup, protocol: { ...setup.protocol, streams } });
        const written = nodes.map((): string[] => []);
        for (const [count, [after, next]] of run.entries()) {
          world.advance(world.now + after);
          if (next.kind !== 'operate') world.apply(next);
          else {
            world.apply(operate(next.node, 'write', `v${count}`));
            written[nodes.indexOf(next.node)]?.push(`${next.node}: value 0v${count}`);
          }
        }
        for (const { id } of world.faults) world.apply({ kind: 'undo', fault: id });
        world.advance(world.now + 100_000);
        for (const [place, sent] of written.entries()) {
          for (const other of nodes.filter((one) => one !== nodes[place])) {
            const notes = heard(world, other).map((note) => note.replace(/^\d+ /, ''));
            expect(notes.filter((note) => note.startsWith(`${nodes[place]}: `))).toEqual(sent);
          }
        }
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('is delayed by a link that loses messages, and loses and doubles none', () => {
    const world = both();
    const quality = { loss: 300_000, duplication: 300_000 };
    world.apply({ kind: 'link', from: { nodes: ['n1'] }, to: { nodes: ['n2'] }, oneWay: false, ...quality });
    const values = Array.from({ length: 40 }, (_, index) => `v${index}`);
    for (const value of values) {
      world.apply(operate('n1', 'write', value));
      world.advance(world.now + 50);
    }
    world.advance(world.now + 60_000);
    expect(heard(world).map((note) => note.split('value 0')[1])).toEqual(values);
    expect(world.counts.lost.loss).toBe(0);
  });

  test('holds a hundred messages, and of those that repeat each other the last', () => {
    const world = both();
    world.apply(cut(['n1'], ['n2']));
    for (let i = 0; i < 120; i++) world.apply(operate('n1', 'write', `v${i}`));
    expect(world.flights()).toHaveLength(100);
    expect(world.counts.lost.overflow).toBe(20);

    const setup = toySetup({ nodes: 2, lanes: 1 });
    const roomy = { lanes: 1, lane: () => 0, waitingMax: 110 };
    const more = new World({ ...setup, protocol: { ...setup.protocol, streams: roomy } });
    more.apply(cut(['n1'], ['n2']));
    for (let i = 0; i < 120; i++) more.apply(operate('n1', 'write', `v${i}`));
    expect(more.flights()).toHaveLength(110);

    const talking = new World(toySetup({ nodes: 2, lanes: 1, beatMs: 10 }));
    talking.apply(cut(['n1'], ['n2']));
    talking.advance(200);
    // The first has left already.
    expect(talking.flights().filter(({ from }) => from === 'n1')).toHaveLength(2);
  });

  test('loses what waits when its node closes it, tells the other end, and the next message opens another', () => {
    const world = both();
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(300);
    world.apply(operate('n1', 'unlock', 'n2'));
    expect(world.counts.lost.closed).toBe(1);
    world.apply(operate('n1', 'write', 'green'));
    world.advance(400);
    world.apply({ kind: 'heal', between: null });
    world.advance(5000);
    // A new connection is tried after a second: Linux' first timeout for one that is only being made.
    expect(heard(world)).toContain('1310 n1: value 0green');
    expect(heard(world).join()).not.toContain('red');
    expect(heard(world).some((note) => note.endsWith('n1 closed 0'))).toBe(true);
  });

  test('closed by one end, is told to the other when the next connection stands, before anything else', () => {
    const world = both();
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n2', 'write', 'red'));
    world.advance(3000);
    world.apply(operate('n1', 'unlock', 'n2'));
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'green'));
    world.advance(3100);
    // Its own next attempt would be at 3360.
    expect(heard(world)).toEqual([
      expect.stringContaining('asks put red'),
      '3010 n1 closed 0',
      '3010 n1: value 0green',
    ]);
    expect(world.counts.lost.closed).toBe(1);
  });

  test('closed by both ends, flows again with the first message after the heal', () => {
    const world = both();
    world.apply(cut(['n1'], ['n2']));
    for (const [node, peer] of [
      ['n1', 'n2'],
      ['n2', 'n1'],
    ] as const) {
      world.apply(operate(node, 'write', 'red'));
      world.apply(operate(node, 'unlock', peer));
    }
    world.advance(3000);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'green'));
    world.apply(operate('n2', 'write', 'blue'));
    world.advance(3100);
    expect(heard(world)).toContain('3010 n1: value 0green');
    expect(heard(world, 'n1')).toContain('3010 n2: value 0blue');
  });

  test('is given up by its operating system where that has a limit, and so is each attempt to make another', () => {
    const world = ruled();
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(2999);
    expect(world.counts.lost.closed).toBe(0);
    world.advance(3200);
    expect(world.counts.lost.closed).toBe(1);
    world.apply(operate('n1', 'write', 'green'));
    world.advance(5200);
    expect(world.counts.lost.closed).toBe(2);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'blue'));
    world.advance(10_000);
    expect(heard(world)).toEqual(['5210 n1: value 0blue']);
  });

  test('brings what has waited too long to a receiver that does not take it any more', () => {
    const setup = toySetup({ nodes: 2, lanes: 1 });
    const streams = { lanes: 1, lane: () => 0, lifetime: () => 1000 };
    const world = new World({ ...setup, protocol: { ...setup.protocol, streams } });
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(1000);
    world.apply(operate('n1', 'write', 'green'));
    world.apply({ kind: 'heal', between: null });
    world.advance(5000);
    expect(heard(world)).toEqual(['1690 n1: value 0green']);
    expect(world.counts.lost.expired).toBe(1);
  });

  test('that carries one way leaves the other as it is when it is closed', () => {
    const world = ruled();
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n2', 'write', 'red'));
    world.apply(operate('n1', 'unlock', 'n2'));
    world.advance(1000);
    world.apply({ kind: 'heal', between: null });
    world.advance(3000);
    expect(heard(world, 'n1').at(-1)).toBe('1690 n2: value 0red');
    expect(heard(world).join()).not.toContain('closed');
  });

  test('ends with its process: whoever had sent something hears of it after the heal', () => {
    const world = new World(toySetup({ nodes: 2, lanes: 1, connections: true }));
    world.apply(cut(['n1'], ['n2']));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    world.apply({ kind: 'crash', node: 'n2', disk: 'kept' });
    world.apply({ kind: 'restart', node: 'n2' });
    world.advance(1000);
    world.apply({ kind: 'heal', between: null });
    world.advance(5000);
    expect(heard(world)).toEqual([]);
    expect(heard(world, 'n1').filter((note) => note.includes('closed'))).toHaveLength(1);
    expect(world.counts.lost.closed).toBe(1);
  });

  test('stands still apart from the other connections of the same nodes', () => {
    const world = new World(toySetup({ nodes: 2, lanes: 2, beatMs: 1000 }));
    world.advance(990);
    world.apply(cut(['n1'], ['n2']));
    world.advance(1100);
    world.apply({ kind: 'heal', between: null });
    world.apply(operate('n1', 'write', 'red'));
    world.advance(1400);
    expect(heard(world)).toEqual(['1110 n1: value 0red', '1220 n1: hello 1']);
  });
});
