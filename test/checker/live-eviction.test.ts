import { expect, test } from 'vitest';
import { randomAt, randomBelow } from '#shared/base/random.ts';
import { hasReturned, type Operation } from '#shared/checker/history.ts';
import { isLinearizable } from '#shared/checker/linearizable.ts';
import { LiveKey } from '#shared/checker/live-key.ts';
import { firstViolationTime } from '#shared/checker/live.ts';
import { upTo } from '#shared/checker/witness.ts';
import { prepareLines } from '../support/checker/agreement.ts';

const write = (value, call, ret = call + 1) => ({ op: 'write', value, out: null, call, ret });
const read = (out, call, ret = call + 1) => ({ op: 'read', value: null, out, call, ret });

function operationsOf(requests): readonly Operation[] {
  const lines = requests.map((request, client) => {
    return { client, key: 'k', status: request.ret === null ? 'info' : 'ok', ...request };
  });
  return prepareLines('register', lines).operations;
}

/** The live verdict, and the time at which it stopped being `ok`. */
function follow(operations: readonly Operation[], maxWrites?: number) {
  const key = new LiveKey('ok', maxWrites);
  const calls = operations.map((operation) => ({ at: operation.call, event: 'called', operation }));
  const returns = operations
    .filter(hasReturned)
    .map((operation) => ({ at: operation.ret, event: 'returned', operation }));
  for (const { at, event, operation } of [...calls, ...returns].sort((a, b) => a.at - b.at)) {
    key[event](operation);
    if (key.verdict.kind !== 'ok') return { kind: key.verdict.kind, at };
  }
  return { kind: 'ok', at: Infinity };
}

const manyWrites = (length: number) => Array.from({ length }, (_, i) => write(i, 10 + 2 * i));

test.each([3000, null])('a delete that 1,030 writes overtake can be read (it returns at %s)', (ret) => {
  const requests = [write(null, 1, ret), ...manyWrites(1030), read(null, 4000)];
  expect(follow(operationsOf(requests)).kind).toBe('ok');
  const staleRead = [write('new', 5000), write('newer', 5002), read('new', 9000)];
  expect(firstViolationTime(operationsOf([...requests, ...staleRead]))).toBe(9001);
});

test('a slow read may have seen a delete that has since been evicted', () => {
  const requests = [write('first', 1), write(null, 3), read(null, 5, 4000), ...manyWrites(1030)];
  expect(follow(operationsOf(requests)).kind).toBe('undecided');
});

test('a key with too many unfinished writes is undecided', () => {
  const unfinished = (length: number) => manyWrites(length).map((request) => ({ ...request, ret: null }));
  expect([16, 17].map((length) => follow(operationsOf(unfinished(length)), 4).kind)).toEqual([
    'ok',
    'undecided',
  ]);
});

/** A linearizable history with deletes and slow requests, in which a few reads are then made stale. */
function randomHistory(seed: number): readonly Operation[] {
  let draws = 0;
  const below = (limit: number) => randomBelow(randomAt(seed, draws++), limit);
  const margin = () => (below(14) === 0 ? below(200) : below(6));
  const values = [null];
  const requests = Array.from({ length: 30 }, (_, i) => {
    const [call, ret] = [1000 + 10 * i - margin(), 1000 + 10 * i + margin()];
    if (below(3) === 0) return read(values.at(below(10) === 0 ? -1 - below(values.length) : -1), call, ret);
    values.push(below(5) === 0 ? null : i);
    return write(values.at(-1), call, below(20) === 0 ? null : ret);
  });
  return operationsOf(requests);
}

test('while it evicts, the live check agrees with the full check on the verdict and its time', () => {
  const seen = { ok: 0, violated: 0, undecided: 0 };
  for (let seed = 1; seed <= 1500; seed++) {
    const operations = randomHistory(seed);
    const { kind, at } = follow(operations, 4);
    const isValidUpTo = (time: number) => isLinearizable('register', upTo(operations, time), 1_000_000);
    seen[kind]++;
    expect(isValidUpTo(at - 1), `seed ${seed}`).toBe(true);
    if (kind === 'violated') expect(isValidUpTo(at), `seed ${seed}`).toBe(false);
  }
  expect(Math.min(seen.ok, seen.violated, seen.undecided)).toBeGreaterThan(100);
});
