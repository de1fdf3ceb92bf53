import { cueMove, healAndReveal, paint, waitForPainting, waitForRound } from './canvas-client.ts';
import { studentIn, type Instructor, type Student } from './client.ts';

/* Three regions, as 0.8.0 defined it. Like `client.ts`, it imports no product code. */

export async function sendPlan(student: Student, task: string, cuts: string[]): Promise<void> {
  const { picture } = await waitForPainting(student, ({ regions }) => regions?.task?.id === task);
  await student.send('plan', { picture: picture.number, cuts });
}

/** Cuts links such as `AB`. */
export async function cutLinks(instructor: Instructor, links: string[]): Promise<void> {
  for (const [from, to] of links)
    await instructor.commandAll({ kind: 'cut', from: { group: from }, to: { group: to }, oneWay: false });
}

/** Once the nodes have reacted to the cuts, a student of each region paints one cell. */
export async function paintInEachRegion(instructor: Instructor, students: Student[]): Promise<void> {
  await waitForRound(instructor, ({ phase, task }) => phase === 'paint' && !task.isSettling);
  for (const [cell, region] of ['A', 'B', 'C'].entries()) await paint(studentIn(students, region), [cell]);
  await instructor.letTimePass(10_000);
}

/** Returns the round, with its finding and what each plan does. */
export async function revealTask(instructor: Instructor) {
  await healAndReveal(instructor);
  await cueMove(instructor, 'show-plans');
  return waitForRound(
    instructor,
    ({ regions, findings = {} }) => regions.outcomes !== null && Object.keys(findings).length > 0,
  );
}
