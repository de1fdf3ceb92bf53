import { expect, onTestFinished, test, vi } from 'vitest';
import { Snapshot } from '#server/classrooms/views/snapshot.ts';
import { Feeds } from '#server/clusters/seats/feeds.ts';
import { FrameCompressor } from '#server/sockets/frame-compressor.ts';
import { randomAt } from '#shared/base/random.ts';
import { cellKey, strokeValue } from '#shared/boards/canvas/picture.ts';
import { sampleOf } from '#shared/boards/canvas/results.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { FakeClock } from '../support/clock.ts';
import { CUT, request } from '../support/guided-run.ts';
import { newRef } from '../teaching/virtual-class.ts';
import { PaintingClass } from './painting-class.ts';

const STUDENTS = 1000;
const PICTURE = { number: 2, size: 48 };
const [TICK_MS, STROKES_PER_TICK, SECONDS] = [50, 5, 4];
/** Socket.IO's and WebSocket's own bytes around a frame. */
const ENVELOPE = 8;

/** A partitioned hall of 1,000, in which every twentieth student is connected. */
async function openHall(system: string) {
  const nodes = Array.from({ length: STUDENTS + 5 }, (_, i) => `n${i + 1}`);
  const groups = {
    A: [...nodes.slice(0, 2), ...nodes.slice(5, 405)],
    B: [...nodes.slice(2, 5), ...nodes.slice(405)],
  };
  const script = { system, knobs: { hubs: 5 }, workload: 'canvas', seed: 1, nodes, groups };
  const simulation = createSimulation(compileScript({ ...script, until: 1, steps: [] }).header);
  const give = (command) =>
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  simulation.advance(3000);
  give(CUT);
  simulation.advance(8000);

  const clock = new FakeClock();
  const deps = { simulation, run: 'r'.repeat(22), heard: new Map(), clock };
  const feeds = new Feeds({ ...deps, classSize: () => STUDENTS, summaryOf: () => null });
  const phones = nodes.slice(5).flatMap((node, i) => {
    if (i % 20 !== 0) return [];
    const [phone, compressor] = [{ bytes: 0, frames: 0, reports: 0 }, new FrameCompressor()];
    const send = (event, frame) => {
      if (event !== 'frame') return;
      phone.bytes += ENVELOPE + Buffer.byteLength(`["frame",${compressor.compress(frame).json}]`);
      phone.frames++;
      phone.reports += Number(frame.report);
    };
    feeds.open(`p${i}`, node, clock.now()).attach({ congested: false, send }, null, clock.now());
    return [phone];
  });

  let strokes = 0;
  async function tick(): Promise<void> {
    for (let i = 0; i < STROKES_PER_TICK; i++) {
      const student = randomAt(1, ++strokes) % STUDENTS;
      const value = strokeValue(student < 400 ? 'A' : 'B', `p${student}`);
      give(request(nodes[5 + student], 'reserve', cellKey(PICTURE, (strokes * 997) % 48 ** 2), value));
      simulation.advance(simulation.now + TICK_MS / STROKES_PER_TICK);
    }
    await clock.pass(TICK_MS);
    feeds.flush();
  }
  return { simulation, groups, phones, tick };
}

const sum = (numbers: number[]) => numbers.reduce((total, number) => total + number, 0);

test.each(['etcd', 'last-write-wins', 'vector-clock'])(
  'while 1,000 students paint 100 strokes a second on %s, a phone gets under 3 kB/s in few frames',
  async (system) => {
    const { simulation, groups, phones, tick } = await openHall(system);
    const { sent } = simulation.world.counts;
    const framesByTick: number[] = [];
    for (let ms = 0; ms < 1000 * SECONDS; ms += TICK_MS) {
      await tick();
      framesByTick.push(sum(phones.map(({ frames }) => frames)) - sum(framesByTick));
    }

    expect((simulation.world.counts.sent - sent) / SECONDS).toBeLessThan(15_000);
    const bytesPerSecond = phones.map(({ bytes }) => bytes / SECONDS);
    expect(Math.max(...bytesPerSecond)).toBeLessThan(3000);
    // B's strokes alone take this much.
    expect(bytesPerSecond.at(-1)).toBeGreaterThan(500);
    expect(sum(framesByTick) / SECONDS / phones.length).toBeLessThan(1.5);
    expect(Math.max(...framesByTick)).toBeLessThan(phones.length / 4);
    expect(sum(phones.map(({ reports }) => reports))).toBeLessThan(phones.length / 4);
    expect(sampleOf(simulation, groups.B, PICTURE)).toEqual(['n3', 'n4', 'n5']);
  },
  60_000,
);

test('a stroke rebuilds only its painter’s view, and reaches the wall with the next tick', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  const { room } = painting;
  const views = vi.spyOn(Snapshot.prototype, 'studentView');
  onTestFinished(() => views.mockRestore());
  for (const cell of [0, 1, 2]) {
    const { entries } = room.wall.counts;
    await painting.paint(painting.on('A')[0], cell);
    await room.pass(TICK_MS);
    expect(room.wall.counts['entries']).toBeGreaterThan(entries);
  }
  await room.pass(1000);
  expect(views).toHaveBeenCalledTimes(3);
});

test('once the result stands, the reveal builds no more views', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  // Replicas describe a smaller table afresh each time.
  for (const student of painting.room.students)
    for (let i = 0; i < painting.round.budget; i++)
      await painting.paint(student, 8 * painting.room.students.indexOf(student) + i);
  await painting.healAndReveal();
  await painting.room.pass(2000);
  const views = vi.spyOn(Snapshot.prototype, 'studentView');
  onTestFinished(() => views.mockRestore());
  await painting.room.pass(2000);
  expect(views).not.toHaveBeenCalled();
});

test('a reveal that takes long to publish lets other work in, and is acknowledged when every phone has it', async () => {
  const painting = await PaintingClass.open('last-write-wins', 101, 5);
  const { room } = painting;
  await painting.move('predict');
  await painting.command(CUT);
  await painting.heal();
  const countRevealed = () =>
    room.students.filter(({ latest }) => latest['painting'].painting.phase === 'reveal').length;
  const [now, studentView] = [room.clock.now.bind(room.clock), Snapshot.prototype.studentView];
  const counts = new Set<number>();
  let spentMs = 0;
  room.clock.now = () => now() + spentMs;
  const views = vi.spyOn(Snapshot.prototype, 'studentView').mockImplementation(function (...viewer) {
    spentMs += 20;
    room.clock.after(0, () => counts.add(countRevealed()));
    return studentView.apply(this, viewer);
  });
  onTestFinished(() => views.mockRestore());
  const cue = { kind: 'canvas', move: 'reveal', picture: painting.round.picture.number };
  const atAcknowledgement = await room.settle(
    room.teacher.send('cue', { ref: newRef(), cue }).then(countRevealed),
  );
  expect(atAcknowledgement).toBe(room.students.length);
  expect([...counts].filter((count) => count > 0 && count < room.students.length)).not.toEqual([]);
});
