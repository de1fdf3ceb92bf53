import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { testProgram } from '../../support/challenge-page.ts';
import { launchBrowser } from '../../support/chromium.ts';
import { Instructor, openRoom } from '../client.ts';
import { HomeworkPage } from '../homework-page.ts';
import { button, closeAndReadStorage, field, open } from './browser.ts';
import type { Release } from './release.ts';

const HOMEWORK = '/solo.html?homework#open=05-both-said-yes';
const CHOICES = [
  { text: 'Never', when: { split: false } },
  { text: 'Certainly', when: { split: true } },
];

/** Joins a new class, sends a request and votes. The first class also gets the name and ID, which the form remembers. */
async function attend(page: Page, url: string, answer: string, isFirst: boolean) {
  const room = await openRoom(url, { system: 'last-write-wins', nodes: 3 });
  const instructor = new Instructor(url, room);
  await page.goto(`${url}/j/${room.code}`);
  if (isFirst) {
    await field(page, 'Your name').fill('Zoë');
    await page.getByText('Add a student ID').click();
    await field(page, 'Student ID or email').fill('s4711');
  }
  await button(page, 'Join').click();
  await page.getByRole('button', { name: /^Read/ }).first().click();
  await instructor.cue({ kind: 'ask', question: { text: 'Will there be two leaders?', choices: CHOICES } });
  await page.getByRole('button', { name: answer }).click();
  await instructor.waitFor('question', ({ question }) => question?.answered.count === 1);
  return { room, instructor };
}

/** One student's browser with homework, a program, an ended class and a running one, and the server's data folder. */
export async function writeStudentBrowser(release: Release): Promise<void> {
  const data = release.scratchFolder();
  const { url, stop } = await release.startServer({ DATA_DIR: data });
  const browser = await launchBrowser();
  try {
    const page = await open(browser, url + HOMEWORK);
    const homework = new HomeworkPage(page);
    await homework.playUntil(() => homework.task.isVisible());
    const slide = await homework.slide.getAttribute('data-slide');
    // The page stores its progress in the background.
    await sleep(1000);

    await page.goto(`${url}/challenge/single`);
    const program = readFileSync(new URL('../../challenges/programs/single-map.js', import.meta.url), 'utf8');
    await testProgram(page, `// Zoë’s node\n${program}`);

    const ended = await attend(page, url, 'Never', true);
    await ended.instructor.cue({ kind: 'reveal' });
    await ended.instructor.commandAll({ kind: 'end' });
    await page
      .getByText(/This class(room)? has ended/)
      .first()
      .waitFor();
    const running = await attend(page, url, 'Certainly', false);

    release.save('browser/student.json', {
      date: Date.now(),
      ended: ended.room,
      running: running.room,
      homework: { link: HOMEWORK, slide },
      sessionStorage: await page.evaluate('({ ...sessionStorage })'),
      storage: await closeAndReadStorage(page.context()),
    });
    for (const { instructor } of [ended, running]) instructor.close();
  } finally {
    await browser.close();
    await stop('SIGTERM');
  }
  release.saveDataFolder('browser/data', data);
}
