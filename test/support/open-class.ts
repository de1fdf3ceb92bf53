import { expect } from 'vitest';
import { LiveSimulation } from '#client/src/live/live-simulation.ts';
import { readEngine } from '#server/platform/load-engine.ts';
import type { Mirror } from '#shared/engine/api.ts';
import { readRecording } from '#shared/recording/read.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { unflatten } from '#shared/wire/frame.ts';
import { startApp, temporaryFolder, until } from './app.ts';
import { leaveOpen } from './left-open.ts';
import {
  connectInstructor,
  connectScreen,
  connectStudent,
  join,
  newRef,
  type BrowserLine,
} from './browser-line.ts';

/** Has a class of a former version go on with this server: students who were there, a new one, its console and its wall. */
export async function goOn(name: string): Promise<void> {
  const own = await temporaryFolder();
  const room = leaveOpen(name, own);
  const { url } = await startApp({ folder: own });
  const wall = await connectScreen(url, room.code);
  const teacher = await connectInstructor(url, room.code, room.secret);
  const given = await wall.next('recording');
  const known = room.students.map(async ({ token, name }) => {
    const line = await connectStudent(url, room.code, token, { run: 'another life', inputs: 9 });
    expect((await line.next('seat')).class.name).toBe(name);
    return { line };
  });
  const students = [...(await Promise.all(known)), await join(url, room.code, 'Barbara')];
  await Promise.all(students.map(({ line }) => takesPart(line, given.header.engine)));
  const command = { kind: 'isolate', node: 'n5' } as const;
  expect(await teacher.request('command', { ref: newRef(), command })).toMatchObject({ ok: true });

  // A wall replays the same, by a digest of the server's that came after all this.
  const from = wall.heard.length;
  // Somebody who comes has it told soon.
  await connectScreen(url, room.code);
  await wall.next('clock', ({ digest }) => digest !== null, from);
  const simulation = new LiveSimulation(given);
  for (const { event, payload } of wall.heard) {
    if (event === 'entries') simulation.add((payload as ServerPayload<'entries'>).entries);
    if (event === 'clock') {
      const { now, digest } = payload as ServerPayload<'clock'>;
      simulation.raiseCeiling(now, digest);
    }
  }
  simulation.advance(simulation.ceiling, () => false);
  expect(simulation.disagrees).toBe(false);

  const { recording } = readRecording(await (await fetch(`${url}/api/recordings/${room.id}`)).text());
  expect(recording?.header.engine).toBe(given.header.engine);
  expect(recording && verifyRecording(recording)).toBeNull();
}

/** A student reads something, is answered, and has the same node as the server. */
async function takesPart(line: BrowserLine, engine: number): Promise<void> {
  const request = { kind: 'read', key: 'colour' } as const;
  expect(await line.request('operate', { ref: newRef(), request })).toMatchObject({ ok: true });
  await until('the read is answered', async () => {
    return (await mirrorOf(line, engine)).operations.at(-1)?.class === 'ok';
  });
  await reportDigest(line, engine);
}

/**
 * The node as a phone has it that was open before the update: it has the engine inside, and passes over what is new.
 * `heard`: what has arrived by then.
 */
async function mirrorOf({ heard }: Pick<BrowserLine, 'heard'>, engine: number): Promise<Mirror> {
  const own = await readEngine(engine);
  const last = heard.findLastIndex(({ event }) => event === 'seat');
  const seat = heard[last]?.payload as ServerPayload<'seat'>;
  const node = own.mirror(seat, seat.mirror);
  for (const { event, payload } of heard.slice(last)) {
    if (event !== 'frame') continue;
    const frame = payload as ServerPayload<'frame'>;
    expect(frame.before).toBe(node.node.inputs);
    for (const input of unflatten(frame.inputs)) node.take(input);
    node.advance(frame.now);
  }
  return node;
}

/** Answers the server's next question for the digest of the node. */
async function reportDigest(line: BrowserLine, engine: number): Promise<void> {
  const from = line.heard.length;
  await line.next('frame', ({ report }) => report, from);
  const asked = line.heard.findIndex(
    ({ event, payload }, index) =>
      index >= from && event === 'frame' && (payload as ServerPayload<'frame'>).report,
  );
  const node = await mirrorOf({ heard: line.heard.slice(0, asked + 1) }, engine);
  const answer = await line.request('digest', { inputs: node.node.inputs, digest: node.digest() });
  expect(answer).toEqual({ ok: true, agrees: true });
}
