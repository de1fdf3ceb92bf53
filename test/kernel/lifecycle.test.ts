import { describe, expect, test } from 'vitest';
import { auditDisks } from '#shared/sim/audit.ts';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { World } from '#shared/sim/world.ts';
import { AUDITED_INPUTS } from '../support/audit.ts';
import { notesOf, operate, toySetup, TOY_TIMEOUT_MS } from '../support/toy.ts';

const crash = (node: string, disk: 'kept' | 'lost' = 'kept'): ClusterCommand => ({
  kind: 'crash',
  node,
  disk,
});
const restart = (node: string): ClusterCommand => ({ kind: 'restart', node });
const pause = (node: string): ClusterCommand => ({ kind: 'pause', node });
const resume = (node: string): ClusterCommand => ({ kind: 'resume', node });

/** A toy replica's notes, without their random draws. */
function plainNotes(world: World, node: string): string[] {
  return notesOf(world, node).map((note) => note.replace(/ *\d+$/, ''));
}

describe('timers', () => {
  test('setting a name again replaces the timer', () => {
    const world = new World(toySetup({ nodes: 2, idleMs: 40 }));
    world.advance(15);
    // Arrives at 25 and resets n2's 40 ms timer, to 65.
    world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    expect(plainNotes(world, 'n2')).toEqual(['0 start', '25 n1: value 0red', '65 timer idle']);
  });

  test('a cancelled timer does not fire, and driver and replica timers are independent', () => {
    const world = new World(toySetup({ nodes: 2, idleMs: 40 }));
    world.apply(operate('n1', 'delete'));
    world.advance(TOY_TIMEOUT_MS);
    expect(plainNotes(world, 'n1')).toEqual(['0 start', '0 n1 asks stall']);
    expect(world.operations).toMatchObject([{ class: 'info', error: 'timed out', returned: TOY_TIMEOUT_MS }]);
  });
});

describe('a crash', () => {
  test('keeps what was saved and nothing else', () => {
    const world = new World(toySetup({ beatMs: 10 }));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(35);
    world.apply(crash('n1'));
    world.advance(100);
    world.apply(restart('n1'));
    expect(world.node('n1')).toMatchObject({
      incarnation: 2,
      up: true,
      replica: { value: 'red', hellos: 0 },
    });
    expect(plainNotes(world, 'n1')).toEqual(['100 start']);
  });

  test('is not needed to reveal a missing save, because the disk audit does', () => {
    const setup = toySetup({ nodes: 1 });
    const step: Protocol['step'] = (...given) => ({ ...setup.protocol.step(...given), saves: false });
    const world = new World({ ...setup, protocol: { ...setup.protocol, step } });
    auditDisks(1);
    try {
      expect(() => world.apply(operate('n1', 'write', 'red'))).toThrow(
        'n1: the durable state changed without a save (request)',
      );
    } finally {
      auditDisks(AUDITED_INPUTS);
    }
  });

  test('that loses the disk restarts the node empty', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'write', 'red'));
    world.apply(crash('n1', 'lost'));
    world.apply(restart('n1'));
    expect(world.node('n1')).toMatchObject({ incarnation: 2, replica: { value: '' } });
  });

  test('cancels the timers, so none fires after the restart', () => {
    const world = new World(toySetup({ beatMs: 10 }));
    world.advance(5);
    world.apply(crash('n1'));
    world.apply(restart('n1'));
    world.advance(14);
    expect(plainNotes(world, 'n1').filter((note) => note.includes('timer'))).toEqual([]);
    world.advance(15);
    expect(plainNotes(world, 'n1').filter((note) => note.includes('timer'))).toEqual(['15 timer beat']);
  });

  test('ends pending operations as unknown, and refuses new ones', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.advance(3);
    world.apply(crash('n1'));
    world.apply(operate('n1', 'write', 'red'));
    expect(world.operations).toMatchObject([
      { id: 'n1-1', class: 'info', error: 'interrupted', returned: 3 },
      { id: 'n1-2', class: 'fail', error: 'refused', returned: 3 },
    ]);
  });

  test('drops replies addressed to the old process', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.advance(3);
    world.apply(crash('n1'));
    world.apply(restart('n1'));
    // The new process's first request has the same ID as the old one's.
    world.apply(operate('n1', 'read', undefined, { at: 'n3' }));
    world.advance(23);
    expect(world.operations).toMatchObject([{ class: 'info' }, { class: 'ok', returned: 23 }]);
  });

  test('loses what arrives while the node is down', () => {
    const world = new World(toySetup());
    world.apply(crash('n2'));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(10);
    world.apply(restart('n2'));
    world.advance(100);
    expect(world.counts.lost.down).toBe(1);
    expect(plainNotes(world, 'n2')).toEqual(['10 start']);
  });

  test('resets connections, at the crash and for later senders, if the protocol has them', () => {
    const world = new World(toySetup({ connections: true }));
    world.apply(crash('n2'));
    world.advance(50);
    world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    expect(plainNotes(world, 'n3')).toEqual(['0 start', '10 n2 is gone', '60 n1: value 0red']);
    expect(plainNotes(world, 'n1')).toEqual([
      '0 start',
      '10 n2 is gone',
      '50 n1 asks put red',
      '70 n2 is gone',
    ]);
  });

  test('sends resets from the network, without changing the node’s message count', () => {
    const world = new World(toySetup({ connections: true }));
    world.apply(crash('n2'));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    expect(world.node('n2').sent).toBe(0);
  });
});

describe('a crash of the server alone', () => {
  const kill = (node: string, disk: 'kept' | 'lost' = 'kept'): ClusterCommand => ({
    kind: 'crash',
    node,
    disk,
    only: 'server',
  });

  test('leaves the client’s other connections and timers running', () => {
    const world = new World(toySetup({ beatMs: 90 }));
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.apply(operate('n1', 'delete', undefined, { at: 'n2' }));
    world.apply(kill('n1'));
    world.advance(2 * TOY_TIMEOUT_MS);
    expect(world.operations).toMatchObject([
      { class: 'ok', returned: 20 },
      { class: 'info', error: 'timed out', returned: TOY_TIMEOUT_MS },
    ]);
    // The replica's timers have been cancelled.
    expect(plainNotes(world, 'n1')).toEqual(['0 start']);
  });

  test('is reported to the client for each refused request', () => {
    const world = new World(toySetup());
    world.apply(kill('n1'));
    world.advance(5);
    world.apply(operate('n1', 'write', 'red'));
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.advance(100);
    expect(world.operations).toMatchObject([
      { class: 'fail', error: 'nobody listens', returned: 5 },
      { class: 'ok', returned: 25 },
    ]);
  });

  test('and a restart leave the client unchanged, so it still gets its replies', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'write', 'red'));
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.apply(kill('n1'));
    world.apply(restart('n1'));
    world.apply(kill('n1'));
    world.apply(restart('n1'));
    world.advance(20);
    world.apply(operate('n1', 'read'));
    expect(world.operations).toMatchObject([
      { class: 'ok' },
      { class: 'ok', returned: 20 },
      { class: 'ok', result: { value: 'red' } },
    ]);
    expect(world.node('n1')).toMatchObject({ incarnation: 3, up: true, replica: { value: 'red' } });
  });

  test('can be followed by a crash of the whole node, which ends the client', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'write', 'red'));
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.apply(kill('n1'));
    expect(world.refuse(kill('n1'))).toBe('node: n1 is down already');
    world.apply(crash('n1'));
    world.apply(operate('n1', 'read'));
    expect(world.operations).toMatchObject([
      { class: 'ok' },
      { class: 'info', error: 'interrupted' },
      { class: 'fail', error: 'refused' },
    ]);
    expect(world.refuse(crash('n1'))).toBe('node: n1 is down already');
    world.apply(restart('n1'));
    expect(world.node('n1')).toMatchObject({ replica: { value: 'red' } });
  });

  test('on a paused node resumes the client, which processes its backlog', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.apply(pause('n1'));
    world.apply(operate('n1', 'write', 'red'));
    world.apply(operate('n2', 'write', 'blue'));
    world.advance(30);
    world.apply(kill('n1'));
    expect(world.operations).toMatchObject([
      { class: 'ok', returned: 30 },
      { class: 'ok' },
      { class: 'fail', error: 'nobody listens', invoked: 30 },
    ]);
    world.apply(restart('n1'));
    // n2's message to the server is lost with it.
    expect(plainNotes(world, 'n1')).toEqual(['30 start']);
  });

  test('can lose the disk, even if the server was already down', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'write', 'red'));
    world.apply(kill('n1', 'lost'));
    world.apply(restart('n1'));
    expect(world.node('n1')).toMatchObject({ replica: { value: '' } });
    world.apply(operate('n1', 'write', 'blue'));
    world.apply(kill('n1'));
    world.apply(crash('n1', 'lost'));
    world.apply(restart('n1'));
    expect(world.node('n1')).toMatchObject({ replica: { value: '' } });
  });

  test('also ends a client that does not outlive its server', () => {
    const setup = toySetup();
    const world = new World({ ...setup, driver: { ...setup.driver, outlivesServer: false } });
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.apply(kill('n1'));
    world.apply(operate('n1', 'read'));
    expect(world.operations).toMatchObject([
      { class: 'info', error: 'interrupted' },
      { class: 'fail', error: 'refused' },
    ]);
  });
});

describe('a pause', () => {
  test('freezes the node, which then processes its backlog in order, with client requests last', () => {
    const world = new World(toySetup({ beatMs: 30 }));
    world.apply(pause('n2'));
    world.apply(operate('n1', 'write', 'red'));
    world.advance(15);
    world.apply(operate('n2', 'write', 'blue'));
    world.advance(35);
    expect(plainNotes(world, 'n2')).toEqual(['0 start']);
    world.apply(resume('n2'));
    expect(plainNotes(world, 'n2')).toEqual([
      '0 start',
      '35 n1: value 0red',
      '35 timer beat',
      '35 n2 asks put blue',
    ]);
    expect(world.operations[1]).toMatchObject({ invoked: 35, returned: 35 });
  });

  test('discards a timer that fired meanwhile, if an earlier queued input resets it', () => {
    const world = new World(toySetup({ nodes: 2, idleMs: 40 }));
    world.apply(pause('n2'));
    world.advance(20);
    world.apply(operate('n1', 'write', 'red'));
    world.advance(50);
    world.apply(resume('n2'));
    world.advance(100);
    expect(plainNotes(world, 'n2')).toEqual(['0 start', '50 n1: value 0red', '90 timer idle']);
  });

  test('lets a queued reply complete an operation whose timeout passed meanwhile', () => {
    const world = new World(toySetup());
    world.apply(operate('n1', 'read', undefined, { at: 'n2' }));
    world.advance(1);
    world.apply(pause('n1'));
    world.advance(2 * TOY_TIMEOUT_MS);
    world.apply(resume('n1'));
    expect(world.operations).toMatchObject([{ class: 'ok', returned: 2 * TOY_TIMEOUT_MS }]);
  });

  test('a node that crashes while paused loses its backlog, and refuses the operations in it', () => {
    const world = new World(toySetup());
    world.apply(pause('n2'));
    world.apply(operate('n1', 'write', 'red'));
    world.apply(operate('n2', 'write', 'blue'));
    world.advance(20);
    world.apply(crash('n2'));
    expect(world.operations[1]).toMatchObject({ node: 'n2', class: 'fail', error: 'refused', returned: 20 });
    world.apply(restart('n2'));
    expect(plainNotes(world, 'n2')).toEqual(['20 start']);
    expect(world.node('n2').paused).toBe(false);
  });

  test('a paused node queues 10,000 messages and drops the rest', () => {
    const world = new World(toySetup({ nodes: 2 }));
    world.apply(pause('n2'));
    for (let i = 0; i < 10_010; i++) world.apply(operate('n1', 'write', 'red'));
    world.advance(100);
    expect(world.counts.lost.overflow).toBe(10);
    world.apply(resume('n2'));
    expect(notesOf(world, 'n2')).toHaveLength(10_001);
  });

  test('a paused node does not count as the leader', () => {
    const world = new World(toySetup());
    expect(world.leader).toBe('n1');
    world.apply(pause('n1'));
    expect(world.leader).toBeNull();
  });
});

describe('a clock', () => {
  test('shows true time plus its skew, only to its own node', () => {
    const world = new World(toySetup({ nodes: 2, beatMs: 50 }));
    world.apply({ kind: 'skew', node: 'n2', offset: -1000 });
    world.advance(60);
    expect(plainNotes(world, 'n2')).toEqual(['0 start', '-950 timer beat', '-940 n1: hello 1']);
    expect(plainNotes(world, 'n1')).toEqual(['0 start', '50 timer beat', '60 n2: hello 1']);
  });

  test('keeps its skew through a restart, and can be corrected', () => {
    const world = new World(toySetup({ nodes: 2 }));
    world.apply({ kind: 'skew', node: 'n2', offset: 300 });
    world.advance(10);
    world.apply(crash('n2'));
    world.apply(restart('n2'));
    expect(plainNotes(world, 'n2')).toEqual(['310 start']);
    world.apply({ kind: 'skew', node: 'n2', offset: 0 });
    world.apply(operate('n2', 'write', 'red'));
    expect(plainNotes(world, 'n2')[1]).toBe('10 n2 asks put red');
  });
});
