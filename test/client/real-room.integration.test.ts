import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { openConnection, type Connection } from '#client/src/net/connection.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { sendWithRetry } from '#client/src/net/send-with-retry.ts';
import { randomAt, randomBelow } from '#shared/base/random.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { STUDENT_EVENTS } from '#shared/wire/student.ts';
import { sweepSeeds } from '../support/sweep.ts';
import ActivityButtons from './ActivityButtons.svelte';
import type { SlowLine } from './slow-network.ts';
import { SlowRoom, STEP_MS } from './slow-room.ts';

const SEEDS = sweepSeeds(20, 2);
const NAMES = ['Sam', 'Sam', 'sam', 'Kim', 'Kim', 'Ana', 'Ben', 'Eva'];
/** The students with whom the class opens. */
const IDLE_STUDENTS = 2;

const ROUND = ['Show the votes', 'Cut the network', 'Heal the network', 'Reveal'];
const STEPS = [
  ...['Start painting', 'Next: predict', ...ROUND],
  ...['Next: Split brain', ...ROUND],
  ...['Next: Merging a conflict', ...ROUND],
];

/** A seeded whole number below `count`. */
type Draw = (count: number) => number;

/** Reads the large button, waits for the class, and taps a moment after a last look. */
class Teacher {
  readonly device: Awaited<ReturnType<SlowRoom['openConsole']>>;
  readonly draw: Draw;
  /** The label that each press was meant for, by its number. A later press may repeat an unanswered one's request ID. */
  readonly intents = new Map<number, string>();
  readonly #buttons: HTMLElement;
  #label = '';
  #lookAt = 0;
  #tap: { at: number; label: string } | null = null;

  constructor(device: Awaited<ReturnType<SlowRoom['openConsole']>>, draw: Draw) {
    this.device = device;
    this.draw = draw;
    device.line.delayMs = () => draw(400);
    this.#buttons = render(ActivityButtons, { connected: device.connected }).container;
  }

  act(now: number): void {
    const button = [...this.#buttons.querySelectorAll('button')].at(-1);
    const label = button.textContent.trim();
    if (label !== this.#label) [this.#label, this.#lookAt] = [label, now + 6000 + this.draw(600)];
    if (this.#tap === null && now >= this.#lookAt && STEPS.includes(label)) {
      this.#tap = { at: now + this.draw(800), label };
      this.#lookAt = now + 3000;
    }
    if (this.#tap === null || now < this.#tap.at) return;
    const intent = this.#tap.label;
    this.#tap = null;
    const { line } = this.device;
    if (this.draw(5) === 0) line.stall(this.draw(14_000));
    line.onSend = ({ seen }) => this.intents.has(seen?.press) || this.intents.set(seen?.press, intent);
    button.click();
  }
}

/** Votes, changes their mind and paints, by whatever their phone shows. */
class Student {
  readonly draw: Draw;
  /** The cells that the phone listed at each reveal, by picture. */
  readonly results = new Map<number, number[]>();
  readonly line: SlowLine;
  readonly #connection: Connection;
  #question = null;
  #painting = null;

  constructor(room: SlowRoom, draw: Draw) {
    this.draw = draw;
    const hello = { wire: WIRE_VERSION, role: 'student', token: null, resume: null } as const;
    this.#connection = openConnection(room.tab.keys.code, STUDENT_EVENTS, () => hello);
    this.line = room.network.lines.at(-1);
    this.#connection.on('question', ({ question }) => (this.#question = question));
    this.#connection.on('painting', ({ painting }) => {
      this.#painting = painting;
      const cells = painting.results?.map(({ cell }) => cell);
      if (cells !== undefined) this.results.set(painting.picture.number, sorted(cells));
    });
  }

  static async join(room: SlowRoom, name: string, draw: Draw): Promise<Student> {
    const student = new Student(room, draw);
    await room.pass(STEP_MS);
    expect(await room.settle(student.#send('join', { ref: newRequestId(), name }))).toMatchObject({
      ok: true,
    });
    await room.settle(student.#send('confirm', {}));
    return student;
  }

  act(): void {
    const { draw } = this;
    if (draw(250) === 0) this.line.stall(draw(12_000));
    if (draw(15) > 0) return;
    const [question, painting] = [this.#question, this.#painting];
    if (question?.is === 'open')
      void this.#send('answer', { question: question.number, choice: draw(question.choices.length) });
    // Everybody paints in one row, so that each round has a conflict to offer in slow motion.
    else if (painting?.phase === 'paint')
      void this.#send('paint', { picture: painting.picture.number, cell: draw(painting.picture.size) });
  }

  /** The payloads that the server acknowledged, in order. */
  accepted(event: string) {
    return this.line.exchanges.flatMap((one) => (one.event === event && one.answer.ok ? [one.payload] : []));
  }

  #send(event, payload) {
    return sendWithRetry(() => this.#connection.request(event, payload), {
      shouldGiveUp: ({ code }) => code !== 'no-answer',
    });
  }
}

const sorted = (numbers: Iterable<number>): number[] => [...numbers].sort((a, b) => a - b);

/** What the wall, whose connection is never late, has been told. */
function watchWall({ wallConnection }: SlowRoom) {
  const wall = { faults: [], phases: [], tallies: new Map<number, number[]>() };
  wallConnection.on('entries', ({ entries }) => {
    for (const { ref, command } of entries) if (ref?.startsWith('teacher-')) wall.faults.push(command.kind);
  });
  wallConnection.on('canvas', ({ act, canvas }) => {
    if (wall.phases.at(-1) !== `${act} ${canvas.phase}`) wall.phases.push(`${act} ${canvas.phase}`);
  });
  wallConnection.on('question', ({ question }) => {
    if (question?.counts) wall.tallies.set(question.number, question.counts[0]);
  });
  return wall;
}

test.each(SEEDS)(
  'seed %i: with two late consoles, stalling phones and namesakes, everything counts once',
  async (seed) => {
    let draws = 0;
    const draw: Draw = (count) => randomBelow(randomAt(seed, draws++), count);
    const room = await SlowRoom.open({
      ...setupForm(setupOf('quorum-loss'), NAMES.length + IDLE_STUDENTS),
      seed,
    });
    const wall = watchWall(room);
    const students: Student[] = [];
    for (const name of NAMES) students.push(await Student.join(room, name, draw));
    const teachers = [
      new Teacher(await room.openConsole(), draw),
      new Teacher(await room.openConsole(), draw),
    ];

    const steps = new Map<string, string>();
    while (wall.phases.at(-1) !== '3 reveal') {
      expect(room.tab.clock.now(), `stuck after ${[...steps.values()].at(-1)}`).toBeLessThan(400_000);
      for (const person of [...teachers, ...students]) person.act(room.tab.clock.now());
      await room.pass(STEP_MS);
      for (const { device, intents } of teachers)
        for (const { payload, answer } of device.line.exchanges)
          if (answer.ok && payload.ref !== undefined) steps.set(payload.ref, intents.get(payload.seen.press));
    }
    // Whatever is still held back arrives now.
    await room.pass(30_000);

    expect([...steps.values()]).toEqual(STEPS);
    expect(wall.faults).toEqual(['cut', 'heal', 'cut', 'heal', 'cut', 'heal']);
    const phases = [1, 2, 3].flatMap((act) =>
      ['predict', 'paint', 'catch-up', 'reveal'].map((one) => `${act} ${one}`),
    );
    expect(wall.phases).toEqual(['1 lobby', '1 warm-up', ...phases]);
    const answers = teachers.flatMap(({ device }) => device.line.exchanges.map(({ answer }) => answer));
    expect(answers.filter(({ reason }) => reason === 'stale-press').length).toBeGreaterThan(3);

    expect(room.wall.classroom.students).toBe(NAMES.length + IDLE_STUDENTS);
    expect(wall.tallies.size).toBe(3);
    for (const [number, tally] of wall.tallies) {
      const votes = students.flatMap(
        (student) => student.accepted('answer').findLast(({ question }) => question === number)?.choice ?? [],
      );
      expect(votes.length).toBeGreaterThan(2);
      expect(tally).toEqual(tally.map((_, choice) => votes.filter((vote) => vote === choice).length));
    }
    expect(students.flatMap((student) => student.accepted('paint')).length).toBeGreaterThan(NAMES.length);
    for (const student of students) {
      expect(student.results.size).toBe(3);
      for (const [number, cells] of student.results) {
        const strokes = student.accepted('paint').filter(({ picture }) => picture === number);
        expect(cells).toEqual(sorted(new Set(strokes.map(({ cell }) => cell))));
      }
    }
    expect(room.tab.errors).toEqual([]);
  },
);
