import { expect, test } from 'vitest';
import { randomAt, randomBelow } from '#shared/base/random.ts';
import { anomaliesOf } from '#shared/checker/anomalies.ts';
import type { HistoryLine } from '#shared/checker/history.ts';
import { prepare } from '#shared/checker/prepare.ts';

/* Compares the named anomalies with a reference that tries every order, on small histories whose values repeat. */

const HISTORIES = 800;
const COLOURS = ['red', 'green'];

type Draw = <T>(choices: readonly T[]) => T;

function drawHistory(seed: number, drawCall: (draw: Draw) => Partial<HistoryLine>): HistoryLine[] {
  let draws = 0;
  const draw: Draw = (choices) => choices[randomBelow(randomAt(seed, draws++), choices.length)];
  let call = 0;
  return Array.from({ length: draw([4, 5, 6]) }, (_, client) => {
    call += draw([1, 2, 3]);
    const line = { client, op: '', key: 'k', value: null, out: null, ...drawCall(draw) };
    const status = line.status ?? 'ok';
    return { ...line, call, ret: status === 'info' ? null : call + draw([0, 1, 1, 4]), status };
  });
}

const precedes = (a: HistoryLine, b: HistoryLine): boolean => (a.ret ?? Infinity) < b.call;

/** Whether some order that respects real time lets a single copy apply every line. `apply` returns undefined to refuse. */
function hasOrder(lines: readonly HistoryLine[], state: unknown, apply): boolean {
  if (lines.every(({ status }) => status === 'info')) return true;
  return lines.some((next) => {
    const after = lines.some((other) => precedes(other, next)) ? undefined : apply(state, next);
    const rest = lines.filter((other) => other !== next);
    return after !== undefined && hasOrder(rest, after, apply);
  });
}

function applyToRegister(held, { op, value, out }: HistoryLine) {
  if (op === 'read') return out === held ? held : undefined;
  if (op === 'cas') return value[0] === held ? value[1] : undefined;
  return value;
}

function applyToItem(isPresent: boolean, { op, out }: HistoryLine) {
  if (op === 'read') return (out as string[]).length > 0 === isPresent ? isPresent : undefined;
  return op === 'add';
}

/** The anomalies of these kinds, each as its lines in call order. */
function found(
  lines: readonly HistoryLine[],
  model: 'register' | 'set',
  ...kinds: string[]
): HistoryLine[][] {
  const numbered = lines.map((line, index) => ({ at: index + 1, line }));
  return anomaliesOf(prepare(numbered, model), Infinity)
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ operations }) => operations.map(({ at }) => lines[at - 1]));
}

function drawRegisterCall(draw: Draw): Partial<HistoryLine> {
  const write = {
    op: 'write',
    value: draw(COLOURS),
    status: draw(['ok', 'ok', 'ok', 'fail', 'info'] as const),
  };
  const read = { op: 'read', out: draw([...COLOURS, ...COLOURS, null]) };
  return draw([write, write, write, read, read, { op: 'delete' }]);
}

test('stale reads, dirty reads and lost writes of a register are those that no order explains', () => {
  const hidden = { stale: 0, dirty: 0, lost: 0 };
  for (let seed = 0; seed < HISTORIES; seed++) {
    const lines = drawHistory(seed, drawRegisterCall);
    const reads = lines.filter(({ op }) => op === 'read');
    const writes = lines.filter(({ op, status }) => op !== 'read' && status !== 'fail');
    const couldSee = (read, write) => write.value === read.out && !precedes(read, write);
    const wasWritten = (read) => read.out === null || writes.some((write) => couldSee(read, write));
    const isRepeatedLater = (read) => writes.some((one) => one.value === read.out && precedes(read, one));

    const stale = reads.filter(
      (read) => wasWritten(read) && !hasOrder([...writes, read], null, applyToRegister),
    );
    const dirty = reads.filter(
      (read) => !wasWritten(read) && lines.some((one) => one.status === 'fail' && couldSee(read, one)),
    );
    const last = reads.at(-1);
    const lost = writes.filter((write) => {
      if (last === undefined || !wasWritten(last) || reads.some((read) => couldSee(read, write)))
        return false;
      const sources = writes.filter(({ value }) => value === last.out);
      return !hasOrder([...sources, write, last], null, applyToRegister);
    });

    const readsIn = (...kinds: string[]) =>
      found(lines, 'register', ...kinds).map((shown) => shown.find(({ op }) => op === 'read'));
    const where = JSON.stringify(lines);
    expect(readsIn('stale read', 'resurrected delete'), where).toEqual(stale);
    expect(readsIn('dirty read'), where).toEqual(dirty);
    expect(
      found(lines, 'register', 'lost acknowledged write').map((shown) => shown.at(-2)),
      where,
    ).toEqual(lost);
    hidden.stale += stale.filter(isRepeatedLater).length;
    hidden.dirty += dirty.filter(isRepeatedLater).length;
    hidden.lost += lost.length > 0 && isRepeatedLater(last) ? 1 : 0;
  }
  expect(Math.min(...Object.values(hidden)), JSON.stringify(hidden)).toBeGreaterThan(3);
});

test('a read of a set is stale exactly if no order explains it, however often its item is added', () => {
  let afterRemoval = 0;
  for (let seed = 0; seed < HISTORIES; seed++) {
    const lines = drawHistory(seed, (draw) => {
      const update = {
        op: draw(['add', 'remove']),
        value: 'milk',
        status: draw(['ok', 'ok', 'info'] as const),
      };
      return draw([update, update, { op: 'read', out: [] }]);
    });
    const updates = lines.filter(({ op }) => op !== 'read');
    const stale = lines.filter(
      (one) => one.op === 'read' && !hasOrder([...updates, one], false, applyToItem),
    );
    expect(
      found(lines, 'set', 'stale read').map((shown) => shown.at(-1)),
      JSON.stringify(lines),
    ).toEqual(stale);
    afterRemoval += stale.filter((read) =>
      updates.some((one) => one.op === 'remove' && precedes(one, read)),
    ).length;
  }
  expect(afterRemoval).toBeGreaterThan(3);
});

/** One call after the other. */
function sequence(...calls: Partial<HistoryLine>[]): HistoryLine[] {
  return calls.map((call, client) => {
    const times = { call: 2 * client, ret: 2 * client + 1 };
    return { client, op: '', key: 'k', value: null, out: null, status: 'ok', ...times, ...call };
  });
}

test('only a write in between excuses two compare-and-sets of one value', () => {
  const green = { op: 'write', value: 'green' };
  const [first, second] = ['red', 'blue'].map((to) => ({ op: 'cas', value: ['green', to], out: true }));
  expect(found(sequence(green, first, second, green), 'register', 'lost update')).toHaveLength(1);
  expect(found(sequence(green, first, green, second), 'register', 'lost update')).toEqual([]);
});

test('only an add in between excuses an item that was taken twice', () => {
  const add = { op: 'add', value: 'seat' };
  const take = { op: 'remove', value: 'seat', out: true };
  expect(found(sequence(add, take, take, add), 'set', 'oversold stock')).toHaveLength(1);
  expect(found(sequence(add, take, add, take), 'set', 'oversold stock')).toEqual([]);
});
