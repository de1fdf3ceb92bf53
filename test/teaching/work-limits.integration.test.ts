import { expect, test } from 'vitest';
import { dryRun } from '#client/src/features/lesson-picker/dry-run.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { SoloTab } from '../solo/solo-tab.ts';
import { request } from '../support/api.ts';
import { startApp } from '../support/app.ts';
import { COSTLY_FACT, HEAVY } from '../support/heavy-lessons.ts';
import { sweepSize } from '../support/sweep.ts';
import { setWorkLimit } from '../support/work-limit.ts';
import { CUT, EXAMPLE, STAGED, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const TOO_MUCH = 'needs more computation than the limit allows';
const withNodes = (nodes: number) => ({ ...EXAMPLE, script: { ...EXAMPLE.script, nodes } });
const { script, runs, choices } = HEAVY.costly;
const costlyAt = (index: number, change: object) => ({
  ...STAGED,
  script,
  runs: { ...runs, ...STAGED.runs },
  slides: STAGED.slides.with(index, { ...STAGED.slides[index], ...change }),
});
const send = (room: VirtualClass, node: string, request) =>
  room.settle(room.at(node).send('operate', { ref: newRef(), request }));

test.each([
  ['script.nodes', '1000 nodes are more than the limit of 300 (the setting MAX_NODES)', withNodes(1000)],
  ['choices[0]', TOO_MUCH, HEAVY.costly],
  ['slides[6]', TOO_MUCH, costlyAt(6, { when: choices[0] })],
  ['script', TOO_MUCH, HEAVY.lateDecision],
])('a server, a tab and the editor give the same refusal at %s', async (place, problem, lesson) => {
  setWorkLimit(sweepSize(LESSON_LIMITS.work, 1_000_000));
  const { url } = await startApp();
  const { status, body } = await request(url, 'POST /api/classrooms', null, { lesson });
  const { message } = body.error;
  expect([status, message]).toEqual([400, expect.stringContaining(`lesson.${place}: ${problem}`)]);
  expect((await SoloTab.open({ lesson })).failure).toMatchObject({ isRefused: true, message });
  const inEditor = dryRun(JSON.stringify(lesson)).problem;
  expect(`lesson.${inEditor.place}: ${inEditor.text}`).toBe(message);
});

test('MAX_NODES and CREATE_PER_HOUR are checked before a job starts', async () => {
  const startThread = () => expect.unreachable('nothing is played');
  const { url } = await startApp({ env: { MAX_NODES: '4', CREATE_PER_HOUR: '1' }, startThread });
  const open = async (body: object) => (await request(url, 'POST /api/classrooms', null, body)).body;
  expect((await open({ lesson: withNodes(5) })).error.message).toMatch('limit of 4 (the setting MAX_NODES)');
  await open({ system: 'single-copy', nodes: 2 });
  expect((await open({ lesson: EXAMPLE })).error.code).toBe('too-fast');
});

test('a poll that is too expensive to grade is refused, and the lesson continues', async () => {
  const room = await VirtualClass.open({ ...EXAMPLE, runs }, 3);
  await room.playTo('result');
  const nested = [1, 2, 3, 4, 5, 6].reduce<object>((fact) => ({ none: fact }), COSTLY_FACT);
  await room.cue({
    kind: 'ask',
    question: { text: 'Well?', choices: [{ text: 'Yes', when: nested }, { text: 'No' }] },
  });
  expect(await room.cue({ kind: 'grade' })).toMatchObject({
    ok: false,
    message: expect.stringContaining(TOO_MUCH),
  });
  await room.cue({ kind: 'dismiss' });
  await room.playTo('summary');
  expect(room.errors).toEqual([]);
});

test('a poll is graded on a comparison run that the lesson itself never judged', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('result');
  const choices = ['main', 'single'].map((run) => ({ text: run, when: { run, verdict: 'linearizable' } }));
  await room.cue({ kind: 'ask', question: { text: 'Which is linearizable?', choices } });
  await room.cue({ kind: 'grade' });
  expect(room.teacher.question.right).toEqual([0, 1]);
});

test('an outcome that needs the judge is checked in a cluster that has left the script', async () => {
  const slides = STAGED.slides.with(3, { ...STAGED.slides[3], until: 4000, when: { mishap: 'stale read' } });
  const room = await VirtualClass.open({ ...STAGED, slides }, 3);
  await room.playTo('run');
  await send(room, 'n3', { ...write('blue'), key: 'shape' });
  await room.press('next');
  await room.until(() => !room.wall.slide.content.isPlaying);
  await room.pass(500);
  expect(room.wall.slide.content).toMatchObject({ outcome: 'n1 gets a stale read.', disturbance: 'live' });
});

test('lost writes of a long history are counted by a job, for the wall and for the results', async () => {
  const form = { system: 'last-write-wins', nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] } };
  const room = await VirtualClass.open({ form }, 0);
  await room.cue({ kind: 'act', forms: [form, form], overflow: 'refuse' });
  const [cluster] = room.classroom.act.clusters;
  const command = (given) => room.settle(room.teacher.send('everywhere', { ref: newRef(), command: given }));
  await command(CUT);
  // n1's clock is ahead, so its earlier write wins over n2's later one.
  await command({ kind: 'skew', node: 'n1', offset: 600_000 });
  await room.settle(cluster.operate('n1', newRef(), write('red')));
  await room.pass(500);
  await room.settle(cluster.operate('n2', newRef(), write('green')));
  for (let i = 0; i < 500; i++)
    await room.settle(cluster.operate('n3', newRef(), { kind: 'read', key: 'colour' }));
  await command({ kind: 'heal', between: null });
  await room.until(() => room.wall.latest['classroom'].clusters[0].summary?.writes.lost === 1);
  await command({ kind: 'end' });
  await room.until(() => room.classroom.stored.history.current.results !== null);
  expect(room.classroom.stored.history.current.results).toMatchObject([{ writes: { ok: 2, lost: 1 } }]);
});
