import { beforeAll, describe, expect, test } from 'vitest';
import type { Script } from '#shared/analysis/analysed-run.ts';
import { carryOut } from '#client/src/features/analysis/orders.ts';
import type { OtherRun, SystemRow } from '#client/src/features/analysis/other-runs.ts';
import { NO_CHANGE, type Change } from '#shared/recording/what-if.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { parseScript } from '#shared/simulate/script.ts';

const targets = { availability: null, window: null };
const A = ['n1', 'n2'];
const B = ['n3', 'n4', 'n5'];

/** The example in docs/teaching/free-play.md: five nodes with etcd, and a student on each side who writes. */
const LESSON = [
  { at: 4000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
  { at: 10_000, do: 'cut', between: ['A', 'B'] },
  { at: 16_000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
  { at: 19_000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 30_000, do: 'read', node: 'n1', key: 'colour', options: { consistency: 'serializable' } },
  { at: 40_000, do: 'heal' },
];

function scriptOf(steps: readonly object[], until = 45_000): Script {
  const script = { system: 'etcd', seed: 1, nodes: 5, groups: { A, B }, workload: 'key-value', until, steps };
  const { header, entries } = compileScript(parseScript(JSON.stringify(script)));
  return { header, entries, until };
}

function compared(script: Script): SystemRow[] {
  const rows: SystemRow[] = [];
  carryOut({ kind: 'compare', script, targets }, (report) => {
    if (report.kind === 'row') rows.push(report.row);
    expect(report.kind).not.toBe('failed');
  });
  return rows;
}

function played(script: Script, change: Partial<Change>): OtherRun {
  const found: OtherRun[] = [];
  carryOut({ kind: 'what-if', script, change: { ...NO_CHANGE, ...change }, targets }, (report) => {
    if (report.kind === 'other') found.push(report.other);
    expect(report.kind).not.toBe('failed');
  });
  const [other] = found;
  if (other === undefined) throw new Error('there was no other run');
  return other;
}

function linearizable({ judgement }: Pick<OtherRun, 'judgement'>) {
  return judgement.verdicts.find(({ consistency }) => consistency === 'linearizable');
}

describe('the first lesson under every system', () => {
  const rows = new Map<string, Extract<SystemRow, { error: null }>>();
  beforeAll(() => {
    for (const row of compared(scriptOf(LESSON))) if (row.error === null) rows.set(row.id, row);
  });

  test('none is both linearizable and available on every side, as CAP forbids', () => {
    expect(rows.size).toBeGreaterThan(15);
    for (const [
      id,
      {
        linearizable: { verdict },
        scorecard,
      },
    ] of rows) {
      const { availability } = scorecard.everybody;
      const during = scorecard.sides.filter(({ nodes }) => nodes.length < 5);
      expect(during.map(({ nodes }) => nodes.length).sort(), id).toEqual([2, 3]);
      if (during.every(({ tally }) => tally.availability === 1)) expect(verdict, id).toBe('violated');
      if (verdict === 'ok') expect(availability, id).toBeLessThan(1);
      expect(verdict, id).not.toBe('unknown');
    }
  });

  test.each(['etcd', 'zookeeper', 'quorum', 'lease'])(
    '%s is linearizable, and rejects some requests',
    (id) => {
      expect(rows.get(id)?.linearizable.verdict).toBe('ok');
      expect(rows.get(id)?.scorecard.everybody.availability).toBeLessThan(0.9);
    },
  );

  test('mongodb rejects some requests, and the old primary returns uncommitted data', () => {
    expect(rows.get('mongodb')?.linearizable).toMatchObject({ verdict: 'violated' });
    expect(rows.get('mongodb')?.scorecard.everybody.availability).toBeLessThan(0.9);
  });

  test.each(['dynamo', 'cassandra', 'couchdb', 'last-write-wins', 'vector-clock'])(
    '%s serves every request, and is not linearizable',
    (id) => {
      expect(rows.get(id)?.linearizable.verdict).toBe('violated');
      expect(rows.get(id)?.scorecard.everybody.availability).toBe(1);
    },
  );
});

describe('a what-if', () => {
  test('adds bot requests to both runs, so that they can be compared', () => {
    const other = played(scriptOf(LESSON), { system: 'cassandra' });
    const { original, asked } = other.bots ?? {};
    expect(original?.operations).toHaveLength(4 + (asked ?? 0));
    expect(other.operations).toHaveLength(4 + (asked ?? 0));
    expect(original && linearizable(original)?.verdict).toBe('ok');
    expect(linearizable(other)?.verdict).toBe('violated');
    const kinds = (nodes: readonly string[]) => {
      const during = other.operations.filter(({ invoked }) => invoked > 10_000 && invoked < 40_000);
      return new Set(during.filter(({ node }) => nodes.includes(node)).map(({ kind }) => kind));
    };
    expect([kinds(A), kinds(B)]).toEqual([new Set(['read', 'write']), new Set(['read', 'write'])]);
  });

  test('moves the bots’ requests with a moved partition, and keeps the entries’ numbers', () => {
    const script = scriptOf(LESSON, 70_000);
    const moved = [
      { seq: 2, at: 45_000 },
      { seq: 6, at: 65_000 },
    ];
    const { judgement, intervals } = played(script, { moved });
    expect(intervals.find(({ sides }) => sides.length > 1)).toMatchObject({ from: 45_000 });
    const smaller = judgement.scorecard.sides.find(({ nodes }) => nodes.length === 2);
    expect(smaller?.tally.availability).toBeLessThan(0.5);
    const without = played(script, { without: [2, 6] });
    expect(without.judgement.scorecard.everybody.availability).toBe(1);
  });

  test('adds no bots to a run without faults', () => {
    const steps = LESSON.filter(({ do: what }) => what !== 'cut' && what !== 'heal');
    const other = played(scriptOf(steps), { system: 'dynamo' });
    expect(other.bots).toBeNull();
    expect(other.operations).toHaveLength(4);
    expect(linearizable(other)?.verdict).toBe('ok');
  });

  test('reports when there were too few reads for a verdict', () => {
    const crashes = [...A, ...B].map((node, i) => ({ at: 10_000 + i, do: 'crash', node }));
    const read = { at: 6000, do: 'read', node: 'n1', key: 'colour' };
    const other = played(scriptOf([...LESSON.slice(0, 1), read, ...crashes], 20_000), {
      system: 'cassandra',
    });
    expect(linearizable(other)).toMatchObject({ verdict: 'vacuous', reason: 'too few reads' });
    const { original } = other.bots ?? {};
    expect(original && linearizable(original)?.verdict).toBe('vacuous');
  });
});
