import { cueMove, FAST, waitForRound } from '../canvas-client.ts';
import { post, studentIn, type Instructor, type Student } from '../client.ts';
import { cutLinks, paintInEachRegion, revealTask, sendPlan } from '../regions-client.ts';
import { healAndRevealBoard, moveRound, requestIn, startBoard, waitForOwn } from '../round-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND } from './scenarios-0.5.0.ts';
import { SCENARIOS as SCENARIOS_0_7_0 } from './scenarios-0.7.0.ts';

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

export const SCENARIOS: Record<string, Scenario> = {
  /** After the first task of Three regions, the class has cut off the primary, and has painted under two leaders. */
  regions: {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await playPlan(instructor, students, 'regions', ['AB']);
      await revealTask(instructor);
      await playPlan(instructor, students, 'regions-failover', ['AB', 'AC']);
      return { date: Date.now() };
    },
  },
  /** Free play in three groups has been revealed. One link was cut, and both of its ends had written the same key. */
  'partial-partition': {
    form: { system: 'last-write-wins', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.cue({ kind: 'groups', count: 3 });
      for (const student of students) await student.waitFor('part', ({ act }) => act === 2);
      await instructor.commandAll(FAST);
      await cutLinks(instructor, ['AB']);
      await instructor.letTimePass(2000);
      for (const group of ['A', 'B'])
        await studentIn(students, group).operate({ kind: 'write', key: 'colour', value: group });
      await healAndRevealBoard(instructor, 'plain');
      const own = await waitForOwn(studentIn(students, 'A'), 'plain', ({ reasons }) => reasons);
      return { date: Date.now(), own };
    },
  },
  /** A student has chosen for two of the shop's four features. */
  'shop-draft': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await startBoard(instructor, 'shop');
      await moveRound(instructor, 'design');
      await requestIn(students[0], 'design', () => ({ kind: 'draft', draft: { price: 'ap', card: 'cp' } }));
      return { date: Date.now() };
    },
  },
  /** As in 0.7.0, but the rounds have findings, and the student has revoked an earlier link to her story. */
  'after-rounds': {
    ...SCENARIOS_0_7_0['after-rounds'],
    async play(instructor, students, url, room) {
      const [{ token }] = students;
      const { key } = await (await post(`${url}/api/classrooms/${room.code}/story-link`, {}, token)).json();
      const headers = { authorization: `Bearer ${key}` };
      await fetch(`${url}/api/classes/${room.id}/linked-story`, { method: 'DELETE', headers });
      const played = await SCENARIOS_0_7_0['after-rounds'].play(instructor, students, url, room);
      return { ...played, revokedKey: key };
    },
  },
};
