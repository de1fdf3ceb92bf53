import { beforeAll, describe, expect, test } from 'vitest';
import { realClock } from '#server/base/clock.ts';
import { scoreTranscript } from '#server/jobs/tasks/score-transcript.ts';
import { packTranscript } from '#shared/challenges/class/pack-transcript.ts';
import { roundSchedule } from '#shared/challenges/class/round-schedule.ts';
import type { ChallengeRound, RoundSetup } from '#shared/challenges/class/round.ts';
import { readTranscript, type Transcript } from '#shared/challenges/class/transcript.ts';
import { TASKS } from '#shared/challenges/tasks.ts';
import { packJson, unpackJson } from '#shared/packing/packed-json.ts';
import { request } from '../support/api.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, connectScreen, join, newRef, type BrowserLine } from '../support/browser-line.ts';
import { sweepEvery } from '../support/sweep.ts';
import { solution, testHere } from './solutions.ts';

const SETUP: RoundSetup = { challenge: 'available', cutOff: ['n4', 'n5'] };
const ROUND: ChallengeRound = { ...SETUP, seed: 1 };
const GOSSIP = solution('available-gossip').source;

const eventually = (read: () => unknown) => expect.poll(read, { timeout: 30_000 });

async function transcriptOf(round: ChallengeRound, source: string): Promise<string> {
  const { examples } = await testHere({ challenge: round.challenge, source, only: roundSchedule(round) });
  return packTranscript(examples[0]!.recording)!;
}

async function scoreOf(round: ChallengeRound, source: string) {
  return scoreTranscript({ round, transcript: await transcriptOf(round, source) });
}

describe('a round of 23 requests', () => {
  // Each side misses the other's update, and a minority gets one update and two reads per node.
  test.each(
    sweepEvery(
      2,
      [
        ['available-gossip', [], 23, 0],
        ['available-gossip', ['n4', 'n5'], 23, 3 + 2 + 5],
        ['counter-gossip', ['n4', 'n5'], 23, 3 + 5],
        ['set-gossip', ['n1'], 23, 4 + 5],
        ['majority-abd', [], 23, 0],
        ['majority-abd', ['n2'], 23 - 3, 0],
        ['majority-raft', ['n1', 'n2'], 23 - 5, 0],
      ] as const,
      1,
    ),
  )('%s with %j cut off answers %i, with %i stale reads', async (name, cutOff, answered, staleReads) => {
    const { challenge, source } = solution(name);
    expect(await scoreOf({ challenge, cutOff, seed: 1 } as ChallengeRound, source)).toEqual({
      answered,
      staleReads,
    });
  });

  test.each([
    ['both', '1000'],
    ['both', 'null'],
    ['counter', '1000'],
    ['set', 'Array.from({ length: 100 }, (_, i) => i)'],
  ] as const)('%s: always reading %s is never fresh', async (challenge, value) => {
    const source = `node.on('write', () => {}); node.on('add', () => {}); node.on('read', () => ({ value: ${value} }));`;
    expect(await scoreOf({ ...ROUND, challenge }, source)).toEqual({ answered: 23, staleReads: 20 });
  });

  test('a program with too many messages keeps its score, and sends no notes', async () => {
    const chatter = `node.on('noise', () => console.error('private'));
setInterval(() => node.send(node.peers[0], { type: 'noise', id: crypto.randomUUID() }), 50);`;
    const transcript = await transcriptOf(ROUND, GOSSIP + chatter);
    const { isAbridged, recording } = readTranscript(ROUND, transcript);
    expect(isAbridged).toBe(true);
    expect(JSON.stringify(recording)).toContain('noise');
    expect(JSON.stringify(unpackJson(transcript, Infinity))).not.toContain('private');
    expect(scoreTranscript({ round: ROUND, transcript })).toEqual(await scoreOf(ROUND, GOSSIP));
  });
});

describe('a transcript is refused', () => {
  let items: Transcript['items'];
  beforeAll(async () => {
    ({ items } = (unpackJson(await transcriptOf(ROUND, GOSSIP), Infinity) as { value: Transcript }).value);
  });
  const many = (count: number, line: string) =>
    Array(count).fill([0, 'n1', { lines: Array(200).fill(line) }]);

  test.each([
    ['without a step', () => items.toSpliced(items.indexOf(null), 1), /25 steps/],
    ['in reverse', () => items.toReversed(), /out of order/],
    ['with an output after the end', () => [...items, [1e12, 'n1', { lines: [] }]], /out of order/],
    ['with a sixth node', () => [[0, 'n6', { lines: [] }], ...items], /not a list/],
    ['with notes', () => [[0, 'n1', { lines: [], notes: ['a'] }], ...items], /not a list/],
    ['with too many lines', () => [...many(60, ''), ...items], /too many/],
    ['if it unpacks to megabytes', () => [...many(2, 'x'.repeat(8000)), ...items], /too large/],
  ])('%s', (_, change, problem) => {
    const transcript = packJson({ isAbridged: false, items: change() });
    expect(scoreTranscript({ round: ROUND, transcript })).toEqual({
      problem: expect.stringMatching(problem),
    });
  });
});

describe('in class', () => {
  const latest = (line: BrowserLine, event: string) =>
    line.heard.findLast((one) => one.event === event)?.payload;

  async function startChallenge(clock = realClock) {
    const app = await startApp({ clock });
    const room = await openClass(app.url, { system: 'last-write-wins', nodes: 3 });
    const teacher = await connectInstructor(app.url, room.code, room.secret);
    const cue = (cue: object) => teacher.raw('cue', { ref: newRef(), cue });
    await cue({ kind: 'challenge', setup: SETUP });
    const plot = () => latest(teacher, 'challenge-plot').plot;
    const round: ChallengeRound = plot().round;
    const ana = await join(app.url, room.code, 'Anastasia');
    const path = `/api/classrooms/${room.code}/challenge`;
    const send = async (transcript: string) =>
      (await request(app.url, `POST ${path}`, ana.token, { seed: round.seed, transcript })).status;
    return { ...app, room, cue, plot, round, ana, path, send };
  }

  test('a student has one nameless point, and a chosen run outlasts its replacement', async () => {
    const { url, cue, plot, round, ana, path, send } = await startChallenge();
    const transcript = await transcriptOf(round, TASKS.available.starter);
    expect(await send(transcript)).toBe(200);
    await eventually(() => plot().points).toEqual([{ answered: 23, staleReads: 7, run: expect.any(String) }]);
    const [{ run }] = plot().points;
    await cue({ kind: 'challenge-run', run, step: 2 });
    await cue({ kind: 'challenge', setup: SETUP });
    await send(await transcriptOf(round, ''));
    await eventually(plot).toMatchObject({
      points: [{ answered: 0 }],
      playback: { point: { run }, step: 2 },
    });
    expect((await request(url, `GET ${path}?run=${run}`)).body).toEqual({ transcript });

    await ana.line.request('leave', {});
    await eventually(() => plot().points).toEqual([]);
    expect(await send(transcript)).toBe(403);
  });

  test('damaged, oversized, outdated and too frequent runs are refused', async () => {
    const { cue, round, send } = await startChallenge({ ...realClock, now: () => 0 });
    const transcript = await transcriptOf(round, '');
    expect([await send('damaged'), await send('A'.repeat(70_000)), await send(transcript)]).toEqual([
      400, 413, 200,
    ]);
    await cue({ kind: 'challenge', setup: { ...SETUP, cutOff: ['n1'] } });
    const statuses = await Promise.all(Array.from({ length: 4 }, () => send(transcript)));
    expect(statuses.sort()).toEqual([400, 400, 400, 429]);
  });

  test('a poll covers the challenge, whose points remain', async () => {
    const { cue, plot, round, send } = await startChallenge();
    await send(await transcriptOf(round, ''));
    await cue({ kind: 'ask', question: { text: 'Which?', choices: [{ text: 'This' }, { text: 'That' }] } });
    expect(plot()).toBeNull();
    await cue({ kind: 'dismiss' });
    expect(plot().points).toHaveLength(1);
  });

  test('the round outlasts a restart, and ends when a lesson starts', async () => {
    const { stop, folder, room, round } = await startChallenge();
    await stop();
    const { url } = await startApp({ folder });
    const wall = await connectScreen(url, room.code);
    const ben = await join(url, room.code, 'Ben');
    await eventually(() => latest(ben.line, 'challenge')).toEqual({ result: { round, score: null } });
    const lesson = { lesson: '01-who-may-write', ref: newRef() };
    await request(url, `POST /api/classrooms/${room.code}/lesson`, room.secret, lesson);
    await eventually(() => latest(ben.line, 'challenge')).toEqual({ result: null });
    await eventually(() => latest(wall, 'challenge-plot')).toEqual({ plot: null });
  });
});
