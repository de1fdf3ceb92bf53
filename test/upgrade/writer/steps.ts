// Steps that several scenarios share.

import { cueMove, FAST, healAndReveal, paint, paintOnBothSides, waitForRound } from '../canvas-client.ts';
import { CUT, type Instructor, type Student } from '../client.ts';
import { cutLinks, paintInEachRegion, sendPlan } from '../regions-client.ts';

export const FIRST_ROUND = { system: 'etcd', workload: 'canvas', nodes: 12, seed: 1, overflow: 'share' };
/** Each side uses its whole budget of five strokes, and four cells are painted on both sides. */
const CELLS_OF_A = [1, 2, 3, 4, 10];
const CELLS_OF_B = [1, 2, 3, 4, 20];

export async function vote(students: Student[], votes: number[]) {
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

async function warmUpAndPredict(instructor: Instructor, students: Student[]) {
  await instructor.commandAll(FAST);
  await students[0].send('identify', { studentId: '0012345' });
  await cueMove(instructor, 'clear');
  await instructor.letTimePass(5000);
  await paint(students[0], [8, 9]);
  await cueMove(instructor, 'predict');
}

async function voteAndCut(instructor: Instructor, students: Student[]) {
  await vote(students, [1, 2, 3, 0, 2, 3]);
  await instructor.commandAll(FAST);
  await instructor.commandAll(CUT);
  await instructor.letTimePass(4000);
}

export async function playRound(instructor: Instructor, students: Student[]) {
  await voteAndCut(instructor, students);
  await paintOnBothSides(instructor, students, CELLS_OF_A, CELLS_OF_B);
  await healAndReveal(instructor);
  await instructor.waitFor('question', ({ question }) => question?.is === 'graded');
}

/** Without bots, so that the figures follow from the students' strokes. */
export async function playFirstRound(instructor: Instructor, students: Student[]) {
  await cueMove(instructor, 'remove-bots');
  await warmUpAndPredict(instructor, students);
  await playRound(instructor, students);
}

/** Opens a set-up's first task, and plays the first student's plan without bots. */
export async function playPlan(instructor: Instructor, students: Student[], setup: string, cuts: string[]) {
  await instructor.cue({ kind: 'ready-setup', setup });
  const { task } = await waitForRound(instructor, ({ regions }) => regions?.setup === setup);
  await instructor.commandAll(FAST);
  await cueMove(instructor, 'remove-bots');
  if (task === undefined) await cueMove(instructor, 'next-task');
  const round = await waitForRound(instructor, ({ regions }) => regions.leaders.flat().length > 0);
  await sendPlan(students[0], round.task.id, cuts);
  await sendPlan(students[1], round.task.id, ['BC']);
  await cutLinks(instructor, cuts);
  await paintInEachRegion(instructor, students);
}
