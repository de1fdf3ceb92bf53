import { expect, test } from 'vitest';
import { FrameCompressor } from '#server/sockets/frame-compressor.ts';
import { asShared } from '#shared/engine/sharing/shared-simulation.ts';
import { readRecording } from '#shared/recording/read.ts';
import { Replay } from '#shared/recording/replay.ts';
import { frameDecompressor } from '#shared/wire/compressed-frames.ts';
import { newRef, VirtualClass } from './virtual-class.ts';

const LESSON = '01-who-may-write';
const [OWN, SHARED] = [10, 6];
const STUDENTS = 5 * (OWN + SHARED);

const simulationsOf = (room) => room.classroom.act.clusters.map(({ sequencer }) => sequencer.simulation);
const countShared = (room) =>
  simulationsOf(room).filter((simulation) => asShared(simulation) !== null).length;

/** Ends the class, replays each recording alone as a reader does, and compares it with the live cluster. */
async function expectRecordingsToReplay(room): Promise<void> {
  await room.settle(room.teacher.send('everywhere', { ref: newRef(), command: { kind: 'end' } }));
  for (const live of simulationsOf(room)) {
    const { recording, damage } = readRecording(room.medium.recordings.get(live.header.id));
    const replay = new Replay(recording);
    expect(replay.play(live.now).digest(), live.header.id).toBe(live.digest());
    expect([damage, replay.disagreement]).toEqual([null, null]);
    expect(recording.checkpoints.length).toBeGreaterThan(0);
  }
}

/** Collects the inputs that a phone decodes from its compressed frames, and the lists that the server sent. */
function receiveFrames({ connection }) {
  const [compressor, decompress, { send }] = [new FrameCompressor(), frameDecompressor(), connection];
  const received = { inputs: [], lists: [] };
  connection.send = (event, payload) => {
    if (event === 'frame') {
      received.inputs.push(...JSON.parse(decompress(JSON.parse(compressor.compress(payload).json))).inputs);
      received.lists.push(payload.inputs);
    }
    send(event, payload);
  };
  return received;
}

test('a lecture’s later clusters share a run, and it stays within its messages, appends and syncs', async () => {
  const room = await VirtualClass.open(LESSON, STUDENTS);
  const countMessages = () =>
    room.students.flatMap(({ counts }) => Object.values(counts)).reduce((a, b) => a + b);
  const before = { ...room.medium.counts, messages: countMessages() };
  const phones = Array.from({ length: SHARED }, (_, i) => receiveFrames(room.at('n1', OWN + 1 + i)));
  const own = receiveFrames(room.at('n1', 1));
  await room.playTo('result');
  await room.pass(500);

  expect(countShared(room)).toBe(SHARED);
  // After the result, time runs freely, so the last frames differ.
  const beginningOf = ({ inputs }) => JSON.stringify(inputs.slice(0, own.inputs.length - 200));
  expect(own.inputs.length).toBeGreaterThan(2000);
  expect(new Set([own, ...phones].map(beginningOf)).size).toBe(1);
  const lists = phones.flatMap((phone) => phone.lists);
  expect(new Set(lists).size).toBeLessThan(lists.length / 2);
  const perCluster = (name) => (room.medium.counts[name] - before[name]) / (OWN + SHARED);
  expect(perCluster('appends')).toBeLessThan(36);
  expect(perCluster('syncs')).toBeLessThan(19);
  expect((countMessages() - before.messages) / STUDENTS).toBeLessThan(160);
  await expectRecordingsToReplay(room);
});

test('a kill at every step loses nothing, and a stray request takes only its own cluster out of the run', async () => {
  const room = await VirtualClass.open(LESSON, STUDENTS);
  const worlds = () => simulationsOf(room).map(({ world }) => world.digest());
  await room.press('next');
  const stray = { ref: newRef(), request: { kind: 'write', key: 'colour', value: 'pink' } };
  expect(await room.settle(room.at('n5', OWN + 2).send('operate', stray))).toMatchObject({ ok: true });
  while (room.teacher.slide.section !== 'result') {
    await room.pass(300);
    const seen = simulationsOf(room).map(({ now }) => now);
    await room.restart('kill');
    simulationsOf(room).forEach(({ now }, i) => expect(now).toBeGreaterThanOrEqual(seen[i]));
    expect(countShared(room)).toBe(SHARED - 1);
    await room.until(() => room.teacher.notes.next.does === 'slide');
    const digests = worlds();
    expect(digests.filter((digest) => digest !== digests[0])).toEqual([digests[OWN + 1]]);
    await room.press('next');
  }
  await expectRecordingsToReplay(room);
  expect(room.errors).toEqual([]);
});
