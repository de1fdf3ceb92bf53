import { describe, expect, test } from 'vitest';
import { readEngine } from '#server/platform/load-engine.ts';
import type { Command } from '#shared/engine/command.ts';
import { RELEASED } from '#shared/engine/released.ts';
import { headerFor } from '../support/recordings.ts';

/** What later versions may think of, and today's types do not know. */
const cut = { kind: 'cut', from: { nodes: ['n1'] }, to: { nodes: ['n2'] }, oneWay: false };
const LATER = [
  ['a command', { kind: 'flood', node: 'n1' }, 'kind'],
  ['a field of a command', { ...cut, lane: 2 }, 'lane'],
  ['a value of a field', { ...cut, traffic: 'gossip' }, 'traffic'],
  ['an operation', { kind: 'operate', node: 'n1', operation: { kind: 'scan', key: 'x' } }, 'operation.kind'],
  ['a command to the class', { kind: 'seat', node: 'n1', by: 'guest' }, 'by'],
] as const;

describe.each(RELEASED)('engine %i refuses what only later ones know, and does no part of it', (number) => {
  test.each(LATER)('%s', async (_, command, field) => {
    const simulation = (await readEngine(number)).fold(headerFor('etcd', 3));
    expect(simulation.refuse(command as unknown as Command)).toMatch(new RegExp(`^${field}: `));
  });

  test('a member of a header', async () => {
    const engine = await readEngine(number);
    const header = { ...headerFor('etcd', 3), streams: true };
    const error = { name: 'HeaderError', message: expect.stringMatching(/^streams: /) as string };
    expect(() => engine.plan(header)).toThrow(expect.objectContaining(error) as Error);
    expect(() => engine.fold(header)).toThrow(expect.objectContaining(error) as Error);
  });
});
