import { describe, expect, test } from 'vitest';
import { newRef, VirtualClass } from './virtual-class.ts';

const FORM = { system: 'last-write-wins', nodes: 3 };

const simulationOf = (room: VirtualClass) => room.classroom.act.first.cluster.sequencer.simulation;
const presenceOf = (room: VirtualClass) => simulationOf(room).class.seats['n1']?.is;
const command = (room: VirtualClass, given) =>
  room.settle(room.teacher.send('everywhere', { ref: newRef(), command: given }));

function isRunning(room: VirtualClass): boolean {
  const { up, paused } = simulationOf(room).world.node('n1');
  return up && !paused;
}

/** Each makes the store fail, and returns what ends that. */
const OUTAGES = {
  'refuses writes': ({ medium }: VirtualClass) => {
    medium.isFull = true;
    return () => (medium.isFull = false);
  },
  stalls: ({ medium }: VirtualClass) => {
    let resume;
    medium.stall = new Promise((resolve) => (resume = resolve));
    return () => {
      medium.stall = null;
      resume();
    };
  },
};

describe.each(Object.keys(OUTAGES))('while the store %s', (kind) => {
  async function during(room: VirtualClass, task: () => Promise<unknown>): Promise<void> {
    const end = OUTAGES[kind](room);
    await task();
    end();
    await room.pass(1100);
  }

  test.each(['keep', 'pause', 'crash'])(
    'a student who returns is present afterwards (%s)',
    async (onLoss) => {
      const room = await VirtualClass.open({ form: FORM }, 1);
      const student = room.at('n1');
      await command(room, { kind: 'policy', onLoss });
      student.disconnect();
      await room.pass(11_000);
      expect([presenceOf(room), isRunning(room)]).toEqual(['away', onLoss === 'keep']);
      await during(room, async () => {
        await room.pass(2500);
        student.connect(room.classroom);
        await room.pass(500);
      });
      expect([presenceOf(room), isRunning(room)]).toEqual(['here', true]);
    },
  );

  test('a student who drops and returns is present afterwards', async () => {
    const room = await VirtualClass.open({ form: FORM }, 1);
    const student = room.at('n1');
    student.disconnect();
    await room.pass(4950);
    await during(room, async () => {
      await room.pass(2000);
      student.connect(room.classroom);
    });
    expect(presenceOf(room)).toBe('here');
  });

  test('a student who drops is away afterwards, and the policy stops their node once', async () => {
    const room = await VirtualClass.open({ form: FORM }, 2);
    await command(room, { kind: 'policy', onLoss: 'pause' });
    await during(room, async () => {
      room.at('n1').disconnect();
      await room.pass(11_000);
    });
    expect([presenceOf(room), isRunning(room)]).toEqual(['away', false]);
    await command(room, { kind: 'resume', node: 'n1' });
    room.reload(room.students[1]);
    await room.pass(3000);
    expect(isRunning(room)).toBe(true);
  });
});

test('a join that the recording refuses leaves nobody behind in the list of people', async () => {
  const room = await VirtualClass.open({ form: FORM }, 0);
  const { medium, classroom } = room;
  // The store fails right after it has taken the list of people.
  medium.sides.set = function (id, text) {
    medium.isFull = true;
    delete medium.sides.set;
    return medium.sides.set(id, text);
  };
  await expect(room.join()).rejects.toThrow('the disk is full');
  expect(classroom.stored.roster.size).toBe(1);
  medium.isFull = false;
  await room.pass(1100);
  expect(classroom.stored.roster.size).toBe(0);
});

test('the results of an act are stored once the store takes them', async () => {
  const room = await VirtualClass.open({ form: FORM }, 1);
  const { medium, classroom } = room;
  medium.recordings.set = function (id, text) {
    medium.isFull = text.includes('"kind":"end"');
    return Map.prototype.set.call(this, id, text);
  };
  await command(room, { kind: 'end' });
  await room.pass(2000);
  expect(classroom.stored.history.current.results).toBeNull();
  medium.isFull = false;
  await room.pass(1100);
  expect(classroom.stored.history.current.results).toMatchObject([{ system: 'last-write-wins' }]);
});
