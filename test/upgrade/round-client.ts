import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { FAST } from './canvas-client.ts';
import { CUT, HEAL, type Instructor, type Student } from './client.ts';

/* Rounds on other boards than the canvas, as 0.7.0 defined them. Like `client.ts`, it imports no product code. */

const REVEAL_ATTEMPTS = 600;

/** Waits until the round on a board is in a phase, and returns the event. */
export const waitForPhase = (instructor: Instructor, board: string, phase: string) =>
  instructor.waitFor('round', ({ round }) => round.board === board && round.phase === phase);

/** Waits until a student's view of a board matches, and returns its content. */
export async function waitForOwn(
  student: Student,
  board: string,
  matches: (content, phase: string) => unknown,
) {
  const isMatch = ({ round }) => round.board === board && Boolean(matches(round.content, round.phase));
  return (await student.waitFor('own-round', isMatch)).round.content;
}

async function cueFor(instructor: Instructor, move: string) {
  const { act, round } = await instructor.waitFor('round');
  return { kind: 'round', act, round: round.number, move };
}

export async function moveRound(instructor: Instructor, move: string): Promise<void> {
  await instructor.cue(await cueFor(instructor, move));
}

/** Starts a ready set-up without bots, at ten times the speed. */
export async function startBoard(instructor: Instructor, setup: string): Promise<void> {
  await instructor.cue({ kind: 'ready-setup', setup });
  await instructor.waitFor('round', ({ round }) => round.board === setup);
  await instructor.commandAll(FAST);
  await moveRound(instructor, 'remove-bots');
}

/** Sends a request as soon as the student's round is in a phase. */
export async function requestIn(
  student: Student,
  phase: string,
  request: (content) => object,
): Promise<void> {
  const { act, round } = await student.waitFor('own-round', (own) => own.round.phase === phase);
  await student.send('round-request', { act, round: round.number, request: request(round.content) });
}

/** Cuts after the first election, and waits until the majority has a leader. */
export async function cutBoard(instructor: Instructor, board: string): Promise<void> {
  await instructor.letTimePass(6000);
  await instructor.commandAll(CUT);
  await waitForPhase(instructor, board, 'paint');
  await instructor.letTimePass(10_000);
}

export async function healAndRevealBoard(instructor: Instructor, board: string): Promise<void> {
  await instructor.letTimePass(15_000);
  await instructor.commandAll(HEAL);
  await waitForPhase(instructor, board, 'catch-up');
  await revealBoard(instructor);
}

/** The reveal is refused while the copies are catching up, so it is repeated. */
async function revealBoard(instructor: Instructor): Promise<void> {
  const cue = await cueFor(instructor, 'reveal');
  for (let attempt = 1; ; attempt++) {
    const reply = await instructor.socket.emitWithAck('cue', { ref: randomUUID(), cue });
    if (reply.ok) return;
    if (attempt === REVEAL_ATTEMPTS) throw new Error(`reveal: ${reply.message}`);
    await sleep(200);
  }
}

export const readBoth = async (student: Student): Promise<void> => {
  for (const choice of ['own', 'majority'])
    await requestIn(student, 'paint', () => ({ kind: 'read', stage: 'cut', choice, number: 1 }));
};

export const runErrand = (student: Student, order: object): Promise<void> =>
  requestIn(student, 'paint', ({ trip }) => ({ kind: 'errand', trip: trip.number, order, attempt: 1 }));
