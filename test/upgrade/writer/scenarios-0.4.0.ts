import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { testProgram } from '../../support/challenge-page.ts';
import { launchBrowser } from '../../support/chromium.ts';
import { CUT, HEAL, studentIn, type Instructor, type Room, type Student } from '../client.ts';
import { GOSSIP } from './browser-0.4.0.ts';
import type { Scenario } from './classes.ts';

const STUDENT_IDS = ['0012345', 'grace@uni.example', 'Z-77/ü'];

async function vote(students: Student[], votes: number[]) {
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

/** Three students give an ID, and six get a mark for a poll. */
async function identifyAndMark(instructor: Instructor, students: Student[]) {
  for (const [i, studentId] of STUDENT_IDS.entries()) await students[i].send('identify', { studentId });
  const choices = [
    { text: 'No', when: { split: false } },
    { text: 'Yes', when: { split: true } },
  ];
  await instructor.cue({ kind: 'ask', question: { text: 'Are there two leaders?', choices } });
  await vote(students, [0, 1, 0, 0, 1, 0]);
  for (const kind of ['close', 'grade', 'dismiss']) await instructor.cue({ kind });
}

async function writeOnBothSides(instructor: Instructor, students: Student[], onA: object, onB: object) {
  await instructor.commandAll(CUT);
  await studentIn(students, 'A').operate(onA);
  await sleep(1000);
  await studentIn(students, 'B').operate(onB);
  await sleep(1000);
}

async function withPage<T>(address: string, use: (page: Page) => Promise<T>): Promise<T> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
    page.context().setDefaultTimeout(90_000);
    await page.goto(address);
    return await use(page);
  } finally {
    await browser.close();
  }
}

/** The dashboard composes the question. It also grades it, so it is closed again. */
function askSuggestedQuestion(url: string, { code, secret }: Room, text: string) {
  return withPage(`${url}/console/${code}#${secret}`, async (page) => {
    await page.getByText(text).waitFor();
    await page.getByRole('button', { name: 'Put to the vote' }).click();
    await page.getByRole('button', { name: 'Close the vote' }).waitFor();
  });
}

export const SCENARIOS: Record<string, Scenario> = {
  /** Four of seven students have proposed how to merge two carts. */
  'mid-merge': {
    form: { system: 'vector-clock', workload: 'cart', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students, _url, { id }) {
      await identifyAndMark(instructor, students);
      const add = (value: string) => ({ kind: 'add', key: 'cart', value });
      await writeOnBothSides(instructor, students, add('bread'), add('cheese'));
      await instructor.commandAll(HEAL);
      // The versions need time to meet.
      await sleep(4000);
      await instructor.cue({ kind: 'start-merge', cluster: id, key: 'cart' });
      for (const [i, keep] of [['bread'], ['bread', 'cheese'], ['bread'], []].entries())
        await students[i].send('propose', { merge: 1, keep });
    },
  },
  /** The prediction is graded, and four students have voted at the fork. */
  'mid-fork': {
    form: { lesson: '13-press-pay-again' },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await identifyAndMark(instructor, students);
      await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
      await instructor.advanceTo('question');
      await vote(students, [1, 0, 1, 2, 1, 1]);
      await instructor.advanceTo('question');
      await vote(students, [2, 2, 1, 2]);
    },
  },
  /** Three students have designed quorums, and one has attacked a classmate's. */
  'mid-exercise': {
    form: { lesson: '34-quorums-by-hand' },
    signal: 'SIGTERM',
    async play(instructor, students) {
      await identifyAndMark(instructor, students);
      await instructor.advanceTo('question');
      // Write to n2 and n5 and read 3; write to n1 to n4 and read 2; write to n1 and read 2.
      await vote(students, [87, 71, 1]);
      await instructor.advanceTo('question');
      // Read n4, n1 and n3.
      await students[2].vote(68);
    },
  },
  /** An eighth student's program is on the plot. The server does not store runs: pages upload them again. */
  'mid-challenge': {
    form: { system: 'last-write-wins', nodes: 8, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students, url, { code }) {
      await identifyAndMark(instructor, students);
      await instructor.cue({ kind: 'challenge', setup: { challenge: 'available', cutOff: ['n4', 'n5'] } });
      return withPage(`${url}/j/${code}`, async (page) => {
        await page.getByLabel('Your name').fill('Barbara');
        await page.getByRole('button', { name: 'Join', exact: true }).click();
        const request = page.waitForRequest(/\/challenge$/);
        await testProgram(page, GOSSIP);
        await instructor.waitFor('challenge-plot', ({ plot }) => plot.points.length === 1);
        return { upload: (await request).postDataJSON() };
      });
    },
  },
  /** Before the partition, four students have answered the guide's first question. */
  'who-can-write': {
    form: { system: 'last-write-wins', nodes: 7, seed: 1 },
    signal: 'SIGTERM',
    async play(instructor, students, url, room) {
      await identifyAndMark(instructor, students);
      await askSuggestedQuestion(url, room, 'Which writes will be confirmed?');
      await vote(students, [2, 0, 2, 3]);
    },
  },
  /** Both sides have written, and four students have answered the guide's second question. */
  'what-remains': {
    form: { system: 'last-write-wins', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      await identifyAndMark(instructor, students);
      const write = (value: string) => ({ kind: 'write', key: 'colour', value });
      await writeOnBothSides(instructor, students, write('red'), write('green'));
      await askSuggestedQuestion(url, room, 'After the heal, what will be stored');
      await vote(students, [1, 0, 1, 2]);
    },
  },
};
