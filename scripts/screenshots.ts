// npm run screenshots: takes the pictures in docs/images from the built product.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { english } from '../shared/lessons/english/index.ts';
import { LESSONS } from '../shared/lessons/index.ts';
import { isOver } from './support/storyboard/give-lesson.ts';
import { startServer } from './support/storyboard/server.ts';
import { SimulatedClass } from './support/storyboard/simulated-class.ts';
import { BROWSER, find } from './test-tools.mjs';

const WALL = { width: 1280, height: 720 };
const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 720 };
/** Long enough for the server to publish its views and for text to be fitted. */
const SETTLE_MS = 1000;

const root = path.dirname(import.meta.dirname);
const executablePath = process.env[BROWSER.variable] ?? find(BROWSER, process);
if (executablePath === undefined) throw new Error(`Install ${BROWSER.title}, or set ${BROWSER.variable}.`);
const server = await startServer(root);
const { clock } = server;
const browser = await chromium.launch({ executablePath, args: ['--disable-background-networking'] });
try {
  await saveTeaching();
  await saveBoxOffice();
} finally {
  await browser.close();
  await server.stop();
}

/** The start page, and lesson 1 during its vote. */
async function saveTeaching(): Promise<void> {
  save('start-page', await shoot(await open('/', LAPTOP)));
  const lesson = await openLesson('01-who-may-write');
  const phone = await joinOnPhone(lesson, 'Student A');
  await lesson.admit(29);
  while (lesson.view.slide.content.kind !== 'question') await playSlide(lesson, [phone], /^(Write|Read)/);
  await lesson.vote((student) => student % 3);
  save('presenter-view', await shoot(await open(lesson.room.consoleUrl, LAPTOP)));
  const wall = await open(lesson.room.screenUrl, WALL);
  save('vote', await sideBySide([await shoot(wall), await shoot(phone)]));
  await lesson.end();
  lesson.disconnect();
}

/** Two phones during the first round, beside the wall after it. */
async function saveBoxOffice(): Promise<void> {
  const lesson = await openLesson('31-box-office');
  const first = await joinOnPhone(lesson, 'Student A');
  await lesson.admit(3);
  const phones = [first, await joinOnPhone(lesson, 'Student B')];
  await playSlide(lesson, phones, /^Sell/);
  await lesson.move('next');
  const cards: Buffer[] = [];
  for (const phone of phones) {
    await clock.during('a customer', phone.getByRole('button', { name: 'Refuse' }).waitFor());
    cards.push(await shoot(phone));
  }
  await finishSlide(lesson, phones, /^Sell/);
  await playSlide(lesson, phones, /^Sell/);
  save('box-office', await sideBySide([await shoot(await open(lesson.room.screenUrl, WALL)), ...cards]));
  lesson.disconnect();
}

function openLesson(id: string): Promise<SimulatedClass> {
  return SimulatedClass.open(server, { ...LESSONS.find((lesson) => lesson.id === id), words: english[id] });
}

async function playSlide(lesson: SimulatedClass, phones: readonly Page[], button: RegExp): Promise<void> {
  await lesson.move('next');
  await finishSlide(lesson, phones, button);
}

/** Presses that button whenever a phone offers it. */
async function finishSlide(lesson: SimulatedClass, phones: readonly Page[], name: RegExp): Promise<void> {
  do {
    await clock.pass(SETTLE_MS / 2);
    for (const phone of phones) {
      const button = phone.getByRole('button', { name, disabled: false });
      if (await button.isVisible()) await clock.during('a tap', button.click());
    }
  } while (!isOver(lesson));
}

async function open(address: string, viewport: typeof WALL): Promise<Page> {
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce', colorScheme: 'light' });
  await clock.during(address, page.goto(new URL(address, server.origin).href));
  await clock.during(address, page.getByRole('heading').first().waitFor());
  return page;
}

async function joinOnPhone(lesson: SimulatedClass, name: string): Promise<Page> {
  const page = await open(`/j/${lesson.room.code}`, PHONE);
  await clock.during('the name', page.getByLabel('Your name').fill(name));
  await clock.during('the join', page.getByRole('button', { name: 'Join', exact: true }).click());
  await clock.during('a seat', page.getByRole('button', { name: 'Menu', exact: true }).waitFor());
  return page;
}

async function shoot(page: Page): Promise<Buffer> {
  await clock.during('the page to settle', page.waitForTimeout(SETTLE_MS));
  return page.screenshot();
}

async function sideBySide(pictures: readonly Buffer[]): Promise<Buffer> {
  const page = await browser.newPage();
  const images = pictures.map(
    (png) => `<img style="border-radius:16px" src="data:image/png;base64,${png.toString('base64')}">`,
  );
  const row = 'display:flex;gap:16px;width:max-content;margin:0;padding:16px;background:#414b62';
  await page.setContent(`<!doctype html><body style="${row}">${images.join('')}`);
  return page.locator('body').screenshot();
}

function save(name: string, png: Buffer): void {
  writeFileSync(path.join(root, 'docs/images', `${name}.png`), png);
  console.log(`docs/images/${name}.png`);
}
