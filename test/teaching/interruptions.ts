import { expect } from 'vitest';
import { VirtualClass } from './virtual-class.ts';

export const INTERRUPTIONS = {
  kill: (room: VirtualClass) => room.restart('kill'),
  stop: (room: VirtualClass) => room.restart('stop'),
  async stall(room: VirtualClass) {
    let resume;
    room.medium.stall = new Promise((resolve) => (resume = resolve));
    await room.pass(2500);
    room.medium.stall = null;
    resume();
  },
  async full(room: VirtualClass) {
    room.medium.isFull = true;
    await room.pass(2500);
    room.medium.isFull = false;
  },
};

/** Gives a lesson to its result. `interrupt` is called after every move and whenever a step has been recorded. */
export async function playInterrupted(
  lesson,
  students: number,
  interrupt: (room: VirtualClass) => Promise<void>,
) {
  const room = await VirtualClass.open(lesson, students);
  let seen = '';
  for (let ticks = 0; room.teacher.slide.section !== 'result'; ticks++) {
    expect(ticks).toBeLessThan(20_000);
    const steps = room.classroom.act.clusters.map(({ sequencer: { simulation } }) => {
      const { operations, faults, nodes } = simulation.world;
      // Of the load, every twentieth request is enough.
      return [
        Math.min(operations.length, 20 + Math.floor(operations.length / 20)),
        faults,
        nodes.map((id) => simulation.world.node(id).up && !simulation.world.node(id).paused),
      ];
    });
    const state = JSON.stringify([room.teacher.slide.index, steps]);
    if (state !== seen) await interrupt(room);
    seen = state;
    for (const [i, student] of room.students.entries()) {
      const { question } = student;
      if (question?.is === 'open' && question.mine === null)
        await room.vote(student, question.span?.min ?? i % 2);
      // A page tries again while its card is still offered.
      await room.settle(student.playCard().catch(() => undefined));
      if (student.turn?.open) await room.settle(student.playTurn().catch(() => undefined));
    }
    if (room.teacher.notes.next.does === 'slide') await room.press('next');
    else await room.pass(50);
  }
  await room.pass(300);
  const sorted = (entries) => entries.map(({ at, command }) => JSON.stringify([at, command])).toSorted();
  return {
    commands: room.commands().map(sorted),
    moves: room.classroom.act.clusters.map(({ sequencer }) => sequencer.simulation.world.moves),
    grades: room.students.map(({ activity }) => activity.result),
    votes: room.wall.slide.content.votes,
    pace: room.classroom.act.first.cluster.sequencer.simulation.class.pacePerMille,
  };
}
