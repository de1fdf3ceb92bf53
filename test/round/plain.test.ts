import { expect, test } from 'vitest';
import { resultHeadline } from '../../client/src/features/boards/plain/verdict-text.ts';
import { SYSTEM_IDS } from '../../shared/describe/system-id.ts';
import { currentEngine } from '../../shared/engine/engines.ts';
import { ownViewOf, PlainClass } from './plain-class.ts';

const write = (value: string) => ({ kind: 'write', key: 'colour', value });
const READ = { kind: 'read', key: 'colour' };
const truthsOf = (student) => ownViewOf(student).content.truths.map(({ truth }) => truth);
const refused = (reason: string) => expect.objectContaining({ ok: false, reason });

/** A writes blue, B writes green, and both read. */
async function playSplit(plain: PlainClass): Promise<void> {
  await plain.cut();
  await plain.send(plain.in('A'), write('blue'));
  await plain.send(plain.in('B'), write('green'));
  for (const group of ['A', 'B']) await plain.send(plain.in(group), READ, 1500);
}

test('the tables of systems cover those that the engine offers', () => {
  expect(currentEngine.systems.map(({ id }) => id).sort()).toEqual([...SYSTEM_IDS].sort());
});

test('a round is revealed after its heal, survives a restart, and is compared on the other systems', async () => {
  const plain = await PlainClass.open('last-write-wins');
  expect(await plain.tryMove('reveal')).toEqual(refused('round-not-played'));
  expect(await plain.tryMove('design')).toEqual(refused('other-step'));
  await playSplit(plain);
  expect(await plain.tryMove('compare')).toEqual(refused('not-revealed'));
  await plain.heal();
  expect(plain.round.phase).toBe('catch-up');
  // A phone has been told of neither the cut nor the heal.
  expect(plain.in('A').counts['own-round']).toBe(1);
  expect(ownViewOf(plain.in('A'))).toMatchObject({ phase: 'warm-up', content: { truths: [], runs: null } });

  expect(await plain.tryMove('reveal')).toEqual({ ok: true });
  await plain.room.restart('kill');
  const verdicts = await plain.show('reveal');
  expect(resultHeadline('reveal', verdicts)).toEqual({
    text: 'This system gave up consistency.',
    tone: 'fail',
    detail: '1 stale read.',
  });
  expect(ownViewOf(plain.in('A')).content.truths).toMatchObject([
    { truth: 'replaced' },
    { truth: 'stale', cause: { request: write('green') } },
  ]);
  expect(truthsOf(plain.in('B'))).toEqual(['kept', 'fresh']);

  expect(await plain.show('compare')).toMatchObject([
    { system: 'last-write-wins', availability: 'kept', consistency: 'given-up' },
    { system: 'etcd', availability: 'given-up', unserved: 2, consistency: 'kept' },
    { system: 'vector-clock', availability: 'kept', conflicts: 1 },
  ]);
  expect(ownViewOf(plain.in('A')).content.runs.map(({ tally }) => tally)).toMatchObject([
    { stale: 1 },
    { unserved: 2 },
    { conflicting: 1 },
  ]);
  expect(plain.room.errors).toEqual([]);
});

test('a cut after the reveal begins a round that is judged alone, and a late cue has no effect', async () => {
  const plain = await PlainClass.open('last-write-wins');
  await playSplit(plain);
  await plain.heal();
  await plain.show('reveal');
  await plain.cut();
  expect(await plain.tryMove('warm-up', 1)).toEqual({ ok: true });
  expect(await plain.tryMove('compare', 1)).toEqual(refused('other-act'));
  expect(plain.round).toMatchObject({ number: 2, phase: 'paint', content: { verdicts: null } });
  for (let i = 0; i < 2; i++) await plain.send(plain.in('B'), write('gold'));
  await plain.heal();
  expect(resultHeadline('reveal', await plain.show('reveal')).text).toBe(
    'This round did not test the system.',
  );
  expect([truthsOf(plain.in('A')), truthsOf(plain.in('B'))]).toEqual([[], ['repeated', 'kept']]);
});

test('harm that the same requests suffer without the cut is not blamed on it', async () => {
  const plain = await PlainClass.open('last-write-wins');
  const everybody = { nodes: plain.simulation.header.nodes };
  await plain.command({ kind: 'link', from: everybody, to: everybody, oneWay: false, delay: 3000 });
  await plain.cut();
  await plain.send(plain.in('B'), write('green'));
  await plain.send(plain.in('A'), READ, 1500);
  await plain.heal();
  const [verdict] = await plain.show('reveal');
  expect(verdict).toMatchObject({ consistency: 'untested', stale: 0, unrelated: 1 });
  expect(truthsOf(plain.in('A'))).toEqual(['stale']);
});

test('of several clusters, the wall gets each system and a student their own', async () => {
  const plain = await PlainClass.open('etcd', 'key-value', 10);
  const forms = ['etcd', 'last-write-wins'].map((system) => ({ system, nodes: 5 }));
  expect(await plain.room.cue({ kind: 'act', forms, overflow: 'share' })).toEqual({ ok: true });
  await plain.room.pass(4000);
  await plain.cut();
  for (const request of [(student) => write(student.latest['class'].group), () => READ])
    for (const student of plain.room.students) await plain.send(student, request(student), 300);
  await plain.room.pass(1500);
  await plain.heal();
  const verdicts = await plain.show('reveal');
  expect(verdicts).toMatchObject([
    { system: 'etcd', availability: 'given-up' },
    { system: 'last-write-wins', consistency: 'given-up' },
  ]);
  for (const student of plain.room.students)
    expect(ownViewOf(student).content.runs).toMatchObject([
      { verdict: verdicts[student.latest['part'].cluster - 1] },
    ]);
});
