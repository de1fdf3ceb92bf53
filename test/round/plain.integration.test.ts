import { expect, onTestFinished, test, vi } from 'vitest';
import { resultHeadline } from '#client/src/features/boards/plain/verdict-text.ts';
import { setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { givenParts } from '#server/classrooms/views/given-parts.ts';
import { QueueFull } from '#server/jobs/errors.ts';
import { JobQueue } from '#server/jobs/queue.ts';
import { bySystem } from '#shared/boards/plain/verdict.ts';
import { SYSTEM_IDS } from '#shared/describe/system-id.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { studentNodesOf } from '#shared/round/class-size.ts';
import { CATCH_UP_MAX_MS } from '#shared/round/network.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';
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
  expect(await plain.room.cue({ kind: 'round', act: 2, round: 1, move: 'warm-up' })).toEqual(
    refused('other-act'),
  );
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
  const before = [plain.round, ownViewOf(plain.in('A'))];
  await plain.room.restart('kill');
  await plain.room.pass(600);
  expect([plain.round, ownViewOf(plain.in('A'))]).toEqual(before);
  expect(plain.room.errors).toEqual([]);
});

test('a cut after the reveal begins a round that is judged alone, and a late cue has no effect', async () => {
  const plain = await PlainClass.open('last-write-wins');
  await playSplit(plain);
  await plain.heal();
  await plain.show('reveal');
  await plain.cut();
  expect(plain.round.number).toBe(2);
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

test.each(['last-write-wins', 'etcd'])(
  'a comparison on %s blames no round for the conflict of an earlier one',
  async (system) => {
    const plain = await PlainClass.open(system, 'key-value', 4);
    await plain.cut();
    await plain.send(plain.in('A'), write('blue'));
    await plain.send(plain.in('B'), write('green'));
    await plain.heal();
    await plain.show('reveal');
    await plain.cut();
    await plain.send(plain.in('A'), { kind: 'write', key: 'size', value: 'large' });
    await plain.heal();
    await plain.show('reveal');
    const verdicts = await plain.show('compare');
    expect(verdicts.find((verdict) => verdict.system === 'vector-clock')).toMatchObject({
      consistency: 'untested',
      conflicts: 0,
    });
  },
);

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
  expect(bySystem([verdicts[0], verdicts[0]])).toMatchObject([{ requests: 2 * verdicts[0].requests }]);
  await plain.show('compare');
  for (const student of plain.room.students)
    expect(ownViewOf(student).content.runs[0].tally === null).toBe(student.latest['part'].cluster === 2);
});

test('the reveal waits for copies that differ, but not for ever', async () => {
  const plain = await PlainClass.open('last-write-wins');
  await playSplit(plain);
  const everybody = { nodes: plain.simulation.header.nodes };
  await plain.command({ kind: 'link', from: everybody, to: everybody, oneWay: false, delay: 60_000 });
  await plain.command(HEAL);
  expect(await plain.tryMove('reveal')).toEqual(refused('catching-up'));
  await plain.room.pass(CATCH_UP_MAX_MS);
  expect(await plain.tryMove('reveal')).toEqual({ ok: true });
});

test('a crashed majority is not blamed on the cut, and failed replays can be tried again', async () => {
  const plain = await PlainClass.open('etcd');
  for (const node of ['n2', 'n4', 'n5']) await plain.command({ kind: 'crash', node, disk: 'kept' });
  await plain.cut();
  await plain.send(plain.room.at('n1'), write('blue'), 12_000);
  await plain.heal();
  const spy = vi.spyOn(JobQueue.prototype, 'add').mockImplementation(() => {
    throw new QueueFull();
  });
  onTestFinished(() => spy.mockRestore());
  expect(await plain.show('reveal')).toBe('failed');
  spy.mockRestore();
  await plain.tryMove({ kind: 'retry' });
  await plain.room.pass(1000);
  expect(plain.round.content.verdicts.map(({ unserved, unrelated }) => [unserved, unrelated])).toEqual([
    [0, 1],
  ]);
});

test('a busy node lists the requests that came to harm before its latest', async () => {
  const plain = await PlainClass.open('last-write-wins');
  await playSplit(plain);
  await plain.heal();
  for (let i = 0; i < 12; i++) await plain.send(plain.in('A'), READ, 100);
  await plain.show('reveal');
  expect(truthsOf(plain.in('A'))).toEqual(['stale', ...Array(11).fill('fresh')]);
});

test('the replays of a round stop once the class has begun the next', async () => {
  const plain = await PlainClass.open('last-write-wins');
  const forms = Array(6).fill({ system: 'last-write-wins', nodes: 2 });
  await plain.room.cue({ kind: 'act', forms, overflow: 'share' });
  await plain.room.pass(1000);
  await plain.command(CUT);
  await plain.heal();
  let replays = 0;
  const { add } = JobQueue.prototype;
  const spy = vi.spyOn(JobQueue.prototype, 'add').mockImplementation(function (job, now) {
    if (job.request.task === 'judgeRound' && ++replays === 1) void plain.tryMove('warm-up', 1);
    add.call(this, job, now);
  });
  onTestFinished(() => spy.mockRestore());
  await plain.tryMove('reveal');
  await plain.room.until(() => plain.round.number === 2);
  await plain.room.pass(3000);
  expect(replays).toBeLessThan(forms.length);
});

test('a live round counts as given from its first reveal on', () => {
  const given = (act: object) =>
    givenParts({
      history: { all: [{ lesson: null, ...act }] },
      questions: { current: { asked: [] } },
    } as never);
  const reads = (results: object[]) => ({
    setup: 'reads',
    round: { board: 'reads', phase: 'warm-up', state: { results } },
  });
  const canvas = (record: object) => ({ round: { board: 'canvas', phase: 'warm-up' }, rounds: [record] });
  expect([reads([]), canvas({}), { round: { board: 'plain', phase: 'reveal' } }].flatMap(given)).toEqual([]);
  expect([reads([{ summary: {} }]), canvas({ result: {} })].flatMap(given)).toEqual([
    'live-reads',
    'live-class',
  ]);
});

test('a form with hubs and a minority of its own seats a student at every node', async () => {
  const form = { system: 'last-write-wins', nodes: 5, knobs: { hubs: 3, minorityNodes: 1 } };
  expect((await VirtualClass.open({ form }, 5)).students).toHaveLength(5);
  const hall = { ...form, nodes: 120, knobs: { hubs: 5, minorityNodes: 40 } };
  expect(studentNodesOf(setupFrom(hall, { cluster: 100, classroom: 1000 }, 0).header)).toHaveLength(120);
});

test('a round can be revealed without a heal once no node is left across the cut', async () => {
  const plain = await PlainClass.open('last-write-wins');
  await playSplit(plain);
  for (const node of plain.simulation.world.groups['A'] ?? [])
    await plain.command({ kind: 'move', node, group: 'B' });
  await plain.room.pass(CATCH_UP_MAX_MS);
  expect(await plain.show('reveal')).toMatchObject([{ consistency: 'given-up', stale: 1 }]);
});
