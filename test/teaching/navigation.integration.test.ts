import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXAMPLE, POLL, STAGED, write } from './example.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const command = (room: VirtualClass, given) =>
  room.settle(room.teacher.send('everywhere', { ref: newRef(), command: given }));

async function afterVoting() {
  const room = await VirtualClass.open(STAGED, 2);
  await room.playTo('predict');
  for (const [i, student] of room.students.entries()) await room.vote(student, i);
  return room;
}

test.each([
  ['Put away', [{ kind: 'dismiss' }]],
  ['Show answers', [{ kind: 'close' }, { kind: 'reveal' }]],
  ['a poll', [{ kind: 'ask', question: POLL }]],
  ['a poll that is put away', [{ kind: 'ask', question: POLL }, { kind: 'dismiss' }]],
  ['Vote again', [{ kind: 'close' }, { kind: 'again' }]],
])('the lesson grades its own question after %s, before and after the fault', async (_, cues) => {
  for (const section of ['predict', 'run']) {
    const room = await afterVoting();
    await room.playTo(section);
    for (const cue of cues) await room.cue(cue);
    await room.playTo('result');
    expect(room.students.map(({ question }) => [question.text, question.isRight])).toEqual([
      [STAGED.words.question, false],
      [STAGED.words.question, true],
    ]);
  }
});

test('a vote continues after a poll has covered it', async () => {
  const room = await afterVoting();
  await room.cue({ kind: 'ask', question: POLL });
  expect([room.wall.slide.hasPoll, room.students[0].question.text]).toEqual([true, POLL.text]);
  await room.cue({ kind: 'dismiss' });
  expect(room.students[0].question).toMatchObject({ number: 1, is: 'open', mine: 0 });
});

test('both votes and the closing question are graded', async () => {
  const room = await afterVoting();
  await room.press('vote-again');
  await room.vote(room.students[0], 1);
  await room.playTo('apply');
  await room.vote(room.students[0], 0);
  await room.playTo('summary');
  expect(room.wall.slide.content).toMatchObject({
    prediction: [{ right: 1 }, { right: 2 }],
    apply: [{ right: 1, voters: 1 }],
  });
  expect(room.students[0].activity.score).toEqual({ right: 2, of: 2 });
});

test('a press that arrives twice moves once, and a nearly empty vote is flagged', async () => {
  const room = await VirtualClass.open(STAGED, 3);
  await room.playTo('setup');
  await Promise.all([room.press('next'), room.press('next')]);
  expect(room.wall.slide.content.question.isOpen).toBe(true);
  expect(room.teacher.notes.next).toMatchObject({ closesSparseVote: true });
  for (const student of room.students.slice(1)) await room.vote(student, 0);
  await room.pass(300);
  expect(room.teacher.notes.next).toMatchObject({ closesSparseVote: false });
  await Promise.all([room.press('restart'), room.press('restart')]);
  expect(room.teacher.notes.act).toBe(2);
});

test('Back shows each slide as it was, and changes nothing', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  const seen = [];
  for (let i = 0; i < 6; i++) {
    await room.press('next');
    await room.until(() => room.teacher.notes.next.does === 'slide');
    seen.push(room.wall.slide.content);
  }
  const commands = room.commands();
  for (const { kind, caption, outcome, scene } of seen.toReversed().slice(1)) {
    await room.press('back');
    expect(room.wall.slide.isReview).toBe(true);
    const { content } = room.wall.slide;
    expect([content.kind, content.caption, content.outcome, content.scene]).toEqual([
      kind,
      caption,
      outcome,
      scene,
    ]);
  }
  await room.playTo('result');
  expect(room.commands()).toEqual(commands);
});

test('restart, free play and another lesson work on every slide, even while a card waits', async () => {
  for (let slide = 0; slide < 11; slide++) {
    const room = await VirtualClass.open(STAGED, 1);
    for (let i = 0; i < slide; i++) {
      await room.until(() => room.teacher.notes.next.does === 'slide');
      await room.press('next');
    }
    const [student] = room.students;
    student.obeys = false;
    await room.pass(600);
    await room.press(slide % 2 === 0 ? 'restart' : 'free-play');
    expect([student.question, student.activity?.card ?? null, room.wall.slide?.index]).toEqual([
      null,
      null,
      slide % 2 === 0 ? 0 : undefined,
    ]);
    expect(room.classroom.act.first.cluster.sequencer.simulation.class.pacePerMille).toBe(1000);
    expect(await room.give(EXAMPLE)).toEqual({ ok: true });
    expect(room.wall.slide).toMatchObject({ index: 0, count: 9 });
  }
});

test('a locked classroom stays locked in the next lesson, and a sleeping phone does not crash its node there', async () => {
  const room = await VirtualClass.open({ form: { system: 'last-write-wins', nodes: 3 } }, 1);
  await command(room, { kind: 'lock', locked: true });
  await command(room, { kind: 'policy', onLoss: 'crash' });
  await room.give(EXAMPLE);
  await expect(room.join()).rejects.toThrow('the classroom is locked');
  expect(room.classroom.act.first.cluster.sequencer.simulation.class.onLoss).toBe('keep');
});

test('Next releases clusters that the instructor has paused', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  await room.press('next');
  await command(room, { kind: 'hold', held: true });
  await room.until(() => room.teacher.notes.next.does === 'resume', 1000);
  await room.press('next');
  await room.playTo('result');
});

test('free play opens after the result, at the instructor’s pace', async () => {
  const room = await VirtualClass.open(STAGED, 1);
  await command(room, { kind: 'pace', perMille: 500 });
  await room.playTo('result');
  const [student] = room.students;
  expect(student.activity).toMatchObject({ allowsFreePlay: true, isPaused: false });
  await student.send('operate', { ref: newRef(), request: write('blue') });
  await room.pass(2000);
  const { now, class: state } = room.classroom.act.first.cluster.sequencer.simulation;
  expect([state.pacePerMille, now > STAGED.script.until + 900]).toEqual([500, true]);
});

test('what a console is sent grows no faster than the lesson', async () => {
  const file = JSON.parse(readFileSync(new URL('../lessons/files/big-load.json', import.meta.url), 'utf8'));
  const bytes = [];
  for (const every of [160, 16]) {
    const room = await VirtualClass.open(
      { ...file, script: { ...file.script, load: { ...file.script.load, every } } },
      1,
    );
    await room.playTo('result');
    expect(room.wall.slide.content.rightChoice).toBe(1);
    bytes.push(room.teacher.bytes);
  }
  expect(bytes[1]).toBeLessThan(3 * bytes[0]);
});
