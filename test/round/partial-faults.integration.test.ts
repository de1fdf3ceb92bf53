import { describe, expect, test } from 'vitest';
import {
  guaranteeLines,
  resultHeadline,
  truthText,
  verdictHeadline,
} from '#client/src/features/boards/plain/verdict-text.ts';
import { whyParts } from '#client/src/text/reasons/own-text.ts';
import { NO_NARRATIVE } from '#shared/analysis/narrative/model.ts';
import { assess } from '#shared/analysis/situation.ts';
import { foregroundOf } from '#shared/teaching/foreground.ts';
import { suggestQuestion } from '#shared/teaching/guidance/questions.ts';
import { HEAL } from '../support/guided-run.ts';
import { cutBetween, FaultyClass, textOf } from './faulty-class.ts';

const write = (value: string) => ({ kind: 'write', key: 'colour', value });
const READ = { kind: 'read', key: 'colour' };
const slow = (quality: object) => ({ ...cutBetween('A', 'B'), kind: 'link', ...quality });

/** Six nodes in three groups, or four in two. */
async function open(system: string, groups = 3, workload = 'key-value') {
  const faulty = await FaultyClass.open({ system, workload, nodes: 2 * groups }, groups);
  const studentIn = (group: string) =>
    faulty.room.students.find((one) => one.latest['class'].group === group);
  async function send(group: string, request: object, waitMs = 1500): Promise<void> {
    expect(await faulty.send(studentIn(group), 'operate', request)).toBe(true);
    await faulty.room.pass(waitMs);
  }
  return { faulty, studentIn, send };
}

describe('a round of slow links', () => {
  test('is revealed after the link is restored and the server restarts, and blames the stale read on it', async () => {
    const { faulty, studentIn, send } = await open('last-write-wins', 2);
    expect(await faulty.tryMove('reveal')).toMatchObject({ reason: 'round-not-played' });
    await faulty.give(slow({ delay: 3000 }));
    await send('A', write('blue'), 500);
    await send('B', READ, 5000);
    await faulty.give({ kind: 'undo', fault: 1 });
    await faulty.room.restart('kill');
    await faulty.room.pass(600);
    expect(faulty.round).toMatchObject({ phase: 'warm-up', hadSlowLink: true });
    await faulty.reveal();
    expect(resultHeadline('reveal', faulty.round.content.verdicts)).toEqual({
      text: 'Slow links did the harm, not a partition.',
      tone: 'fail',
      detail: 'Slow or lossy links harmed 1 request.',
    });
    const { truths, reasons } = faulty.viewOf(studentIn('B'));
    expect(truths).toMatchObject([{ truth: 'stale' }]);
    expect(textOf(whyParts(reasons))).toContain('Slow or lossy links caused this');

    await faulty.move('warm-up');
    expect(await faulty.tryMove('reveal')).toMatchObject({ reason: 'round-not-played' });
  });

  test('that stay slow can be revealed again, and may harm nobody', async () => {
    const { faulty, send } = await open('last-write-wins', 2);
    await faulty.give(slow({ delay: 3000 }));
    await send('A', write('blue'), 5000);
    await send('B', READ);
    await faulty.reveal();
    expect(verdictHeadline(faulty.round.content.verdicts[0]).text).toBe('The slow links harmed nobody.');
    await faulty.move('warm-up');
    await send('A', write('green'), 500);
    await send('B', READ, 5000);
    await faulty.reveal();
    expect(faulty.finding.harmed).toEqual({ cuts: 0, crashes: 0, neither: 0, slowLinks: 1 });
  });

  test('blames an error on a link that loses everything', async () => {
    const { faulty, studentIn, send } = await open('single-copy', 2);
    await faulty.give(slow({ loss: 1_000_000 }));
    await send('B', write('blue'), 12_000);
    await faulty.reveal();
    expect(faulty.viewOf(studentIn('B')).truths).toMatchObject([{ isUnservedBySlowLink: true }]);
  });

  test('still goes through its phases if it is also cut and healed', async () => {
    const { faulty, send } = await open('last-write-wins', 2);
    await faulty.give(slow({ delay: 200 }), cutBetween('A', 'B'));
    expect(faulty.round.phase).toBe('paint');
    expect(await faulty.tryMove('reveal')).toMatchObject({ reason: 'round-not-played' });
    await send('A', write('blue'));
    await send('B', READ);
    await faulty.reveal();
    expect(faulty.finding.harmed).toMatchObject({ cuts: 1, slowLinks: 0 });
  });
});

describe('a prediction for a partial cut', () => {
  async function ask(faulty: FaultyClass) {
    const question = suggestQuestion(NO_NARRATIVE, faulty.simulation, assess(faulty.simulation));
    expect(await faulty.room.cue({ kind: 'ask', question })).toMatchObject({ ok: true });
    await faulty.room.pass(300);
    return question;
  }
  const shownIn = (faulty: FaultyClass) => faulty.room.wall.latest['question'].question;

  test.each([
    ['etcd', 'A', 'B', 'All except B'],
    ['etcd', 'B', 'C', 'Every group'],
    ['last-write-wins', 'A', 'B', 'Every group'],
  ])('on %s with %s–%s cut, the writes decide it', async (system, from, to, answer) => {
    const { faulty, send } = await open(system);
    await faulty.give(cutBetween(from, to));
    const { text, choices } = await ask(faulty);
    expect(text).toContain(`The link ${from}–${to} is cut.`);
    await faulty.room.cue({ kind: 'close' });
    for (const group of ['A', 'B', 'C']) await send(group, write(group), 3000);
    await faulty.give(HEAL);
    await faulty.room.until(() => shownIn(faulty).is === 'graded', 10_000);
    expect(choices[shownIn(faulty).right.indexOf(1)].text).toBe(answer);
  });

  test('marks nobody if a group has not written', async () => {
    const { faulty, send } = await open('last-write-wins');
    await faulty.give(cutBetween('A', 'B'));
    await ask(faulty);
    await send('A', write('blue'));
    await faulty.give(HEAL);
    await faulty.room.until(() => shownIn(faulty).is === 'graded', 10_000);
    expect(shownIn(faulty).why).toBe('Nobody on B or C wrote during the partition.');
  });

  test('a vote that was about another cut does not cover the wall', async () => {
    const { faulty } = await open('etcd');
    await ask(faulty);
    await faulty.give(cutBetween('A', 'B'));
    await faulty.room.until(() => shownIn(faulty).is === 'graded', 10_000);
    const views = { question: shownIn(faulty), lesson: null, merge: null, hasChallenge: false };
    expect(foregroundOf(views, { role: 'screen', isLookingBack: false, isPartitioned: true })).toBe(
      'cluster',
    );
    expect((await ask(faulty)).topic).toEqual({ kind: 'served', groups: ['A', 'B', 'C'] });
  });
});

describe('a system that keeps both guarantees says why', () => {
  async function compare(from: string, to: string) {
    const { faulty, send } = await open('etcd');
    await faulty.give(cutBetween(from, to));
    for (const group of ['A', 'B', 'C']) await send(group, write(group));
    for (const group of ['A', 'B', 'C']) await send(group, READ);
    await faulty.room.pass(6000);
    await faulty.reveal();
    await faulty.move('compare');
    await faulty.room.until(() => faulty.round.content.verdicts !== null);
    return faulty.round.content.verdicts;
  }

  test('last write wins, when the last writer is in the third group', async () => {
    const verdicts = await compare('A', 'B');
    expect(verdicts[0]).not.toHaveProperty('escape');
    expect(guaranteeLines(verdicts[1]).map(({ title, evidence }) => `${title}. ${evidence}`)[0]).toBe(
      'Kept consistency. It answered like a single copy. No request depended on a write from across the cut.',
    );
    expect(resultHeadline('compare', verdicts).detail).toContain('not a guarantee');
  });

  test('etcd, when its leader is in the third group', async () => {
    const [etcd] = await compare('B', 'C');
    expect(verdictHeadline(etcd).detail).toBe('No request was cut off from the leader, n1.');
  });
});

test('a read of more likes than were sent is not called up to date', async () => {
  const { faulty, studentIn, send } = await open('riak', 2, 'feed');
  await faulty.give(cutBetween('A', 'B', { flap: { down: 2000, up: 300 } }));
  for (let like = 0; like < 10; like++) await send('AB'[like % 2], { kind: 'like', key: 'likes' }, 700);
  await faulty.give(HEAL);
  await faulty.room.pass(30_000);
  await send('A', { kind: 'read', key: 'likes' });
  await faulty.reveal();
  const read = faulty.requests.at(-1);
  expect(read.result.value).toBeGreaterThan(10);
  const truth = faulty.viewOf(studentIn('A')).truths.find(({ id }) => id === read.id);
  expect(truthText(read, truth)).toBe('The answer was wrong: a request had been applied more than once.');
});
