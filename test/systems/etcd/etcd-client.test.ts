import { describe, expect, test } from 'vitest';
import type { EtcdDriver } from '#shared/systems/etcd/driver-types.ts';
import { etcdDriver } from '#shared/systems/etcd/driver.ts';
import { applyCommand, createStore, range } from '#shared/systems/etcd/store.ts';
import type { DriverInput, DriverOutput } from '#shared/sim/driver.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { Reply } from '#shared/systems/etcd/messages.ts';

describe('the store', () => {
  test('every change of any key gets the next revision, and the first is 2', () => {
    const store = createStore();
    expect(applyCommand(store, { kind: 'put', key: 'a', value: 1 })).toEqual({ kind: 'put', revision: 2 });
    expect(applyCommand(store, { kind: 'put', key: 'b', value: 2 })).toEqual({ kind: 'put', revision: 3 });
    applyCommand(store, { kind: 'put', key: 'a', value: 3 });
    expect(store.keys['a']).toEqual({ value: 3, created: 2, modified: 4, version: 2 });
    expect(range(store, 'b')).toEqual({ kind: 'range', value: 2, modified: 3, revision: 4 });
  });

  test('deleting an absent key creates no revision', () => {
    const store = createStore();
    expect(applyCommand(store, { kind: 'delete', key: 'a' })).toEqual({
      kind: 'delete',
      revision: 1,
      deleted: 0,
    });
    applyCommand(store, { kind: 'put', key: 'a', value: 1 });
    expect(applyCommand(store, { kind: 'delete', key: 'a' })).toEqual({
      kind: 'delete',
      revision: 3,
      deleted: 1,
    });
    expect(range(store, 'a')).toEqual({ kind: 'range', value: null, modified: 0, revision: 3 });
  });

  test('a transaction whose condition does not hold changes nothing', () => {
    const store = createStore();
    const first = { kind: 'put-if', key: 'a', modified: 0, value: 1 } as const;
    expect(applyCommand(store, first)).toEqual({ kind: 'put-if', revision: 2, succeeded: true });
    expect(applyCommand(store, first)).toEqual({ kind: 'put-if', revision: 2, succeeded: false });
  });
});

describe('the Go client', () => {
  const unavailable: Reply = { kind: 'error', code: 'unavailable', error: 'etcdserver: leader changed' };

  function client() {
    const state = etcdDriver.init({
      self: 'n1',
      nodes: ['n1'],
      members: ['n1'],
      knobs: { deadlineMs: 5000, lockTtlMs: 60_000 },
      incarnation: 1,
    });
    const step = (input: DriverInput<EtcdDriver>): DriverOutput<EtcdDriver>[] =>
      etcdDriver.step(state, input, { now: 0, random: 3 });
    return {
      start: (request: OperationRequest) =>
        step({ kind: 'operation', operation: { id: 'n1-1', ...request } }),
      answer: (id: number, reply: Reply) => step({ kind: 'reply', from: 'n1', id, reply }),
      fire: (timer: EtcdDriver['timer']) => step({ kind: 'timer', timer }),
      refuse: (refused: number) => step({ kind: 'disconnected', from: 'n1', refused }),
      disconnect: (from = 'n1') => step({ kind: 'disconnected', from }),
    };
  }

  test('retries a read after about 25 ms if the member was unavailable', () => {
    const { start: begin, answer, fire } = client();
    begin({ kind: 'read', key: 'x' });
    expect(answer(1, unavailable)).toEqual([{ kind: 'set-timer', timer: 'retry-n1-1', after: 26 }]);
    const request = { kind: 'range', key: 'x', serializable: false, until: 5000 };
    expect(fire('retry-n1-1')).toEqual([{ kind: 'request', to: 'n1', id: 2, request }]);
  });

  test('does not retry a write, which could be applied twice', () => {
    const { start: begin, answer } = client();
    begin({ kind: 'write', key: 'x', value: 1 });
    const outcome = { class: 'info', error: 'etcdserver: leader changed' };
    expect(answer(1, unavailable)).toContainEqual({ kind: 'finish', id: 'n1-1', outcome });
  });

  test('a cart update is indeterminate only once its transaction was sent', () => {
    const error = 'context deadline exceeded';
    const reading = client();
    reading.start({ kind: 'add', key: 'cart', value: 'milk' });
    const failed = { kind: 'finish', id: 'n1-1', outcome: { class: 'fail', error } };
    expect(reading.fire('deadline-n1-1')).toContainEqual(failed);

    const writing = client();
    writing.start({ kind: 'add', key: 'cart', value: 'milk' });
    const [sent] = writing.answer(1, { kind: 'range', value: ['tea'], modified: 4, revision: 9 });
    expect(sent).toMatchObject({ request: { kind: 'put-if', modified: 4, value: ['tea', 'milk'] } });
    const unknown = { kind: 'finish', id: 'n1-1', outcome: { class: 'info', error } };
    expect(writing.fire('deadline-n1-1')).toContainEqual(unknown);
  });

  test("reconnects with gRPC's backoff: one second, growing by a factor of 1.6", () => {
    const { start: begin, fire, refuse } = client();
    begin({ kind: 'write', key: 'x', value: 1 });
    const pauses: unknown[] = [];
    for (let id = 1; id <= 13; id++) {
      pauses.push(...refuse(id).map((output) => 'after' in output && output.after));
      const request = { kind: 'put', key: 'x', value: 1, until: 5000 };
      expect(fire('retry-n1-1')).toEqual([{ kind: 'request', to: 'n1', id: id + 1, request }]);
    }
    // The jitter is ±20%, and this random number is near the lower end.
    expect(pauses.slice(0, 5)).toEqual([1000, 1283, 2051, 3280, 5246]);
    expect(pauses.at(-1)).toBe(96_003);
    refuse(14);
    expect(fire('deadline-n1-1')).toContainEqual({
      kind: 'finish',
      id: 'n1-1',
      outcome: { class: 'fail', error: 'context deadline exceeded' },
    });
  });

  test('retries move-leader at the same endpoint', () => {
    const { start: begin, answer, fire, disconnect } = client();
    begin({ kind: 'lead', key: 'n3' });
    expect(answer(1, { kind: 'status', leader: 'n2' })).toMatchObject([{ to: 'n2' }]);
    expect(disconnect()).toEqual([]);
    answer(2, { kind: 'error', code: 'refused', error: 'connection refused' });
    expect(fire('retry-n1-1')).toMatchObject([{ to: 'n2', request: { kind: 'move-leader', node: 'n3' } }]);
  });

  test('a broken local connection ends a move-leader that was sent over it', () => {
    const { start: begin, answer, disconnect } = client();
    begin({ kind: 'lead', key: 'n3' });
    answer(1, { kind: 'status', leader: 'n1' });
    expect(disconnect().at(-1)).toMatchObject({ kind: 'finish', outcome: { class: 'info' } });
  });

  test("a broken local connection ends a write and retries a read; another node's is ignored", () => {
    const writing = client();
    writing.start({ kind: 'write', key: 'x', value: 1 });
    expect(writing.disconnect('n2')).toEqual([]);
    const error = 'rpc error: code = Unavailable desc = error reading from server: EOF';
    expect(writing.disconnect()).toContainEqual({
      kind: 'finish',
      id: 'n1-1',
      outcome: { class: 'info', error },
    });
    const reading = client();
    reading.start({ kind: 'read', key: 'x' });
    expect(reading.disconnect()).toEqual([{ kind: 'set-timer', timer: 'retry-n1-1', after: 26 }]);
  });

  test('a reply after the deadline is ignored', () => {
    const { start: begin, answer, fire } = client();
    begin({ kind: 'write', key: 'x', value: 1 });
    fire('deadline-n1-1');
    expect(answer(1, { kind: 'put', revision: 2 })).toEqual([]);
  });
});
