import { describe, expect, test } from 'vitest';
import { toEdn } from '#shared/checker/formats/to-edn.ts';
import type { HistoryLine } from '#shared/checker/history.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { ShivizLog } from '#shared/histories/shiviz.ts';
import type { TimelineEvent } from '#shared/sim/timeline.ts';

const base = { client: 'n1', key: 'x', value: null, out: null, ret: null, status: 'ok' } as const;
const lines: readonly HistoryLine[] = [
  { ...base, op: 'write', value: 'a "b"', call: 0, ret: 5 },
  { ...base, op: 'cas', value: [1, 2], out: false, call: 7, ret: 9 },
  { ...base, op: 'write', value: 3, call: 10, status: 'info' },
  { ...base, op: 'read', out: 3, call: 20, ret: 21 },
];

describe('other formats', () => {
  test('Jepsen EDN: after an unknown outcome the client continues as a new process', () => {
    expect(toEdn(lines).split('\n').slice(2, -1)).toEqual([
      '{:index 2, :type :invoke, :process 0, :f :cas, :value ["x" [1 2]], :time 7000000, :client "n1"}',
      '{:index 3, :type :fail, :process 0, :f :cas, :value ["x" [1 2]], :time 9000000, :client "n1", :error :precondition-failed}',
      '{:index 4, :type :invoke, :process 0, :f :write, :value ["x" 3], :time 10000000, :client "n1"}',
      '{:index 5, :type :invoke, :process 1, :f :read, :value ["x" nil], :time 20000000, :client "n1"}',
      '{:index 6, :type :ok, :process 1, :f :read, :value ["x" 3], :time 21000000, :client "n1"}',
    ]);
  });
});

describe('the ShiViz export', () => {
  const script = parseScript(
    JSON.stringify({
      system: 'etcd',
      seed: 5,
      nodes: 3,
      steps: [
        { at: 2500, do: 'write', node: 'n1', key: 'x', value: 'a' },
        { at: 3000, do: 'crash', node: 'n2' },
      ],
      until: 4000,
    }),
  );
  const events: TimelineEvent[] = [];
  const logs: ShivizLog[] = [];
  runScript(script, null, (simulation) => {
    const log = new ShivizLog(simulation.plan);
    logs.push(log);
    simulation.world.observe = (event) => {
      events.push(event);
      log.add(event);
    };
  });
  const text = logs.flatMap((log) => [...log.entries()]).join('');
  const entries = [...text.matchAll(/(?<host>\S*) (?<clock>{.*})\n(?<event>.*)\n/g)].map(({ groups }) => ({
    host: groups?.['host'] ?? '',
    clock: JSON.parse(groups?.['clock'] ?? '{}') as Readonly<Record<string, number>>,
    event: groups?.['event'] ?? '',
  }));

  test('every message has a send and a receive event, and lost ones give the cause', () => {
    const count = (kind: TimelineEvent['kind']) => events.filter((event) => event.kind === kind).length;
    const named = (pattern: RegExp) => entries.filter(({ event }) => pattern.test(event)).length;
    expect(named(/ms: sends /)).toBe(count('sent'));
    expect(named(/ms: receives /)).toBe(count('delivered'));
    expect(named(/, lost at \d+ ms: down$/)).toBe(count('lost'));
    expect(count('lost')).toBeGreaterThan(0);
    expect(text.split('\n').length).toBe(2 * entries.length + 1);
  });

  test('a node’s vector clock counts its own events, and advances for others only on receipt', () => {
    const latest = new Map<string, Readonly<Record<string, number>>>();
    for (const { host, clock, event } of entries) {
      const before = latest.get(host) ?? {};
      expect(clock[host]).toBe((before[host] ?? 0) + 1);
      const learned = Object.keys(clock).filter((other) => other !== host && clock[other] !== before[other]);
      if (!event.includes('ms: receives ')) expect(learned).toEqual([]);
      for (const other of learned) expect(clock[other]).toBeLessThanOrEqual(latest.get(other)?.[other] ?? 0);
      latest.set(host, clock);
    }
    expect(latest.size).toBe(3);
  });
});
