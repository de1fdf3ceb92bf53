import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { HEAL, studentIn, type Instructor, type Student } from './client.ts';

/* The canvas through socket contract 4, as 0.5.0 and 0.6.0 defined it. Like `client.ts`, it imports no product code. */

export const FAST = { kind: 'pace', perMille: 10_000 };
const REVEAL_ATTEMPTS = 600;

/** Waits until the round matches, and returns it. */
export async function waitForRound(instructor: Instructor, matches = (_round) => true) {
  return (await instructor.waitFor('canvas', ({ canvas }) => canvas !== null && matches(canvas))).canvas;
}

/** Waits until a student's view of the round matches, and returns it. */
export async function waitForPainting(student: Student, matches = (_painting) => true) {
  return (await student.waitFor('painting', ({ painting }) => painting !== null && matches(painting)))
    .painting;
}

export async function cueMove(instructor: Instructor, move: string): Promise<void> {
  const { picture } = await waitForRound(instructor);
  await instructor.cue({ kind: 'canvas', move, picture: picture.number });
}

export async function paint(student: Student, cells: number[]): Promise<void> {
  const { picture } = await waitForPainting(student, ({ phase }) => phase === 'paint' || phase === 'warm-up');
  for (const cell of cells) await student.send('paint', { picture: picture.number, cell });
}

/** The first student of side A paints, and then the first of side B. */
export async function paintOnBothSides(
  instructor: Instructor,
  students: Student[],
  onA: number[],
  onB: number[],
) {
  await paint(studentIn(students, 'A'), onA);
  await instructor.letTimePass(2000);
  await paint(studentIn(students, 'B'), onB);
  await instructor.letTimePass(10_000);
}

/** The reveal is refused while the copies are catching up, so it is repeated. */
export async function healAndReveal(instructor: Instructor): Promise<void> {
  await instructor.commandAll(HEAL);
  const { picture } = await waitForRound(instructor, ({ phase }) => phase === 'catch-up');
  const cue = { kind: 'canvas', move: 'reveal', picture: picture.number };
  for (let attempt = 1; ; attempt++) {
    const reply = await instructor.socket.emitWithAck('cue', { ref: randomUUID(), cue });
    if (reply.ok) return;
    if (attempt === REVEAL_ATTEMPTS) throw new Error(`reveal: ${reply.message}`);
    await sleep(100);
  }
}

/** Starts the next round on another system, and waits for its prediction. */
export async function startRound(instructor: Instructor, system: string): Promise<void> {
  const forms = [{ system, workload: 'canvas', nodes: 12, seed: 1 }];
  await instructor.cue({ kind: 'act', forms, overflow: 'share' });
  await waitForRound(instructor, ({ phase }) => phase === 'predict');
}

/** Chooses a group's version of the cell that the student has been handed. Returns the cell. */
export async function mergeCell(student: Student, group: string): Promise<number> {
  const { picture, merge } = await waitForPainting(student, ({ merge }) => merge !== null);
  const keep = merge.versions.find((version: string) => version.startsWith(group));
  await student.send('merge-cell', { picture: picture.number, cell: merge.cell, keep });
  await waitForPainting(student, (next) => next.merge?.cell !== merge.cell);
  return merge.cell;
}

/** Chooses a group's version of the cell that the student disputes with a rival. Returns the cell. Since 0.6.0. */
export async function chooseInPair(student: Student, group: string): Promise<number> {
  const { picture, cellMerge } = await waitForPainting(student, ({ cellMerge }) => cellMerge?.pair);
  const { cell, rivals } = cellMerge.pair;
  const keep = rivals.find((rival) => rival.group === group).value;
  await student.send('merge-cell', { picture: picture.number, cell, keep });
  return cell;
}

export async function compare(instructor: Instructor) {
  await cueMove(instructor, 'compare');
  return (await waitForRound(instructor, ({ comparison }) => comparison !== null)).comparison;
}
