import { expect, test } from 'vitest';
import type { Json } from '#shared/base/json.ts';
import { hasReturned, type Operation } from '#shared/checker/history.ts';
import { isLinearizable } from '#shared/checker/linearizable.ts';
import { LiveCheck } from '#shared/checker/live.ts';
import { LiveKey, type LiveVerdict } from '#shared/checker/live-key.ts';
import { decideRegister } from '#shared/checker/register-blocks.ts';
import { upTo } from '#shared/checker/witness.ts';
import { prepareLines } from '../support/checker/agreement.ts';
import { uniqueRegister } from '../support/checker/unique-registers.ts';

type Moment = { readonly at: number; readonly isReturn: boolean; readonly operation: Operation };

function momentsOf(operations: readonly Operation[]): Moment[] {
  const moments = operations.flatMap((operation): Moment[] => {
    const call = { at: operation.call, isReturn: false, operation };
    return hasReturned(operation) ? [call, { at: operation.ret, isReturn: true, operation }] : [call];
  });
  return moments.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
}

test('after every instant, the live check agrees with the full check of the history so far', () => {
  const seen = { ok: 0, violated: 0 };
  for (let seed = 1; seed <= 2000; seed++) {
    const { operations } = prepareLines('register', uniqueRegister(seed, 16, false));
    const live = new LiveCheck();
    const moments = momentsOf(operations);
    let verdict: LiveVerdict = { kind: 'ok' };
    for (const [index, { at, isReturn, operation }] of moments.entries()) {
      if (isReturn) verdict = live.returned(operation);
      else live.called(operation);
      if (moments[index + 1]?.at === at) continue;
      const whole = decideRegister(upTo(operations, at)).kind;
      expect(verdict.kind, `seed ${seed} at ${at}`).toBe(whole);
      if (whole === 'violated') break;
    }
    seen[verdict.kind === 'violated' ? 'violated' : 'ok']++;
  }
  expect(Math.min(seen.ok, seen.violated)).toBeGreaterThan(200);
});

test('the operations in a violation are non-linearizable by themselves', () => {
  let violations = 0;
  for (let seed = 1; seed <= 1000; seed++) {
    const { operations } = prepareLines('register', uniqueRegister(seed, 16, false));
    const live = new LiveCheck();
    for (const { at, isReturn, operation } of momentsOf(operations)) {
      if (!isReturn) live.called(operation);
      else {
        const verdict = live.returned(operation);
        if (verdict.kind !== 'violated') continue;
        violations++;
        const named = verdict.operations.map(({ at: line }) => line);
        const alone = upTo(operations, at).filter((each) => named.includes(each.at));
        expect(decideRegister(alone).kind, `seed ${seed}`).toBe('violated');
        break;
      }
    }
  }
  expect(violations).toBeGreaterThan(200);
});

const operation = (
  kind: 'read' | 'write' | 'cas',
  value: number | [number, number],
  call: number,
): Operation => {
  const line = {
    client: 1,
    op: kind,
    key: 'x',
    value,
    out: value,
    call,
    ret: call + 1,
    status: 'ok',
  } as const;
  return { ...line, line, at: call, kind, client: '1', key: '"x"' };
};

test('with repeated values, the live check is never wrong and often decides', () => {
  const seen = { ok: 0, violated: 0, undecided: 0 };
  for (let seed = 1; seed <= 3000; seed++) {
    const lines = uniqueRegister(seed, 12, false).map((line) => {
      const few = (value: Json) => (typeof value === 'number' ? 1 + (value % 3) : value);
      return { ...line, value: few(line.value), out: line.op === 'read' ? few(line.out) : line.out };
    });
    const { operations } = prepareLines('register', lines);
    const live = new LiveCheck();
    let verdict: LiveVerdict = { kind: 'ok' };
    for (const { isReturn, operation } of momentsOf(operations)) {
      if (isReturn) verdict = live.returned(operation);
      else live.called(operation);
    }
    seen[verdict.kind]++;
    if (verdict.kind === 'undecided') continue;
    const whole = isLinearizable('register', operations, 100_000);
    expect(verdict.kind, `seed ${seed}`).toBe(whole === true ? 'ok' : 'violated');
  }
  expect(Math.min(seen.ok, seen.violated)).toBeGreaterThan(200);
});

test('equal values are told apart by their versions', () => {
  const versioned = (kind: 'read' | 'write', call: number, version: string): Operation => {
    const plain = operation(kind, 7, call);
    return { ...plain, line: { ...plain.line, version } };
  };
  const play = (version: string) => {
    const live = new LiveCheck();
    for (const write of [versioned('write', 1, 'a'), operation('write', 8, 3), versioned('write', 5, 'b')]) {
      live.called(write);
      live.returned(write);
    }
    const read = versioned('read', 7, version);
    live.called(read);
    return live.returned(read).kind;
  };
  expect(play('b')).toBe('ok');
  expect(play('a')).toBe('violated');
});

test('ambiguous reads and compare-and-sets are left to the full check', () => {
  const repeated = new LiveCheck();
  for (const call of [1, 3]) repeated.called(operation('write', 7, call));
  expect(repeated.returned(operation('read', 7, 5)).kind).toBe('undecided');

  const compared = new LiveCheck();
  compared.called(operation('cas', [1, 2], 1));
  expect(compared.returned(operation('cas', [1, 2], 1)).kind).toBe('undecided');
});

test('a write that failed must not be seen', () => {
  const before = new LiveCheck();
  before.called(operation('write', 7, 1));
  before.failed(operation('write', 7, 1));
  expect(before.returned(operation('read', 7, 3)).kind).toBe('violated');

  const after = new LiveCheck();
  after.called(operation('write', 7, 1));
  expect(after.returned(operation('read', 7, 2)).kind).toBe('ok');
  expect(after.failed(operation('write', 7, 1)).kind).toBe('violated');
});

test('memory per key is bounded: an evicted value is undecided, and a recent stale read is still a violation', () => {
  const readAfterAll = (value: number) => {
    const live = new LiveCheck();
    for (let i = 1; i <= 5000; i++) {
      const write = operation('write', i, 3 * i);
      live.called(write);
      // Every third write never returns.
      if (i % 3 !== 0) expect(live.returned(write).kind).toBe('ok');
    }
    const read = operation('read', value, 20_000);
    live.called(read);
    return live.returned(read).kind;
  };
  expect([5000, 4999, 1].map(readAfterAll)).toEqual(['ok', 'violated', 'undecided']);
});

test('finds a conflict between two zones that have a concurrent write between them', () => {
  const timed = (kind, value, call, ret, at) => ({
    kind,
    key: 'x',
    value,
    out: value,
    call,
    ret,
    at,
    line: {},
  });
  const operations = [
    ['write', 'first', 0, 1],
    ['write', 'unread', 0, 2],
    ['write', 'last', 0, 3],
    ['read', 'first', 4, 5],
    ['read', 'last', 6, 7],
  ].map((fields, at) => timed(...fields, at));
  const key = new LiveKey('ok');
  for (const { isReturn, operation } of momentsOf(operations))
    key[isReturn ? 'returned' : 'called'](operation);
  expect(key.verdict.kind).toBe('violated');
});
