// npm run screenshots: takes the pictures in docs/images from the built product.
import type { Page } from 'playwright-core';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import type { LessonId } from '#shared/lessons/records.ts';
import { LAPTOP, PhotoSession, saveImage, SETTLE_MS, WALL } from './support/photo-session.ts';
import { isOver } from './support/storyboard/give-lesson.ts';
import { SimulatedClass } from './support/storyboard/simulated-class.ts';

const FIRST_LESSON = '37-nobody-has-both';
/** Long enough for the bots to paint a part of the picture. */
const PAINTING_MS = 8000;

const session = await PhotoSession.start('stills');
const { server } = session;
const { clock } = server;
try {
  await saveTeaching();
  await saveLiveRound();
  await savePlayingAlone();
  await saveBoxOffice();
  await savePlayer();
  await saveEditor();
} finally {
  await session.close();
}

/** The start page, and the first class's lesson during its prediction. */
async function saveTeaching(): Promise<void> {
  saveImage('start-page', await session.shoot(await session.open('/', LAPTOP)));
  const lesson = await openLesson(FIRST_LESSON);
  const phone = await session.joinOnPhone(lesson.room.code, 'Student A');
  await lesson.admit(29);
  while (!isPredicting(lesson)) await playSlide(lesson, [phone], /^(Write|Read)/);
  await lesson.vote((student) => student % 3);
  saveImage('presenter-view', await session.shoot(await session.open(lesson.room.consoleUrl, LAPTOP)));
  const wall = await session.open(lesson.room.screenUrl, WALL);
  saveImage('vote', await session.sideBySide([await session.shoot(wall), await session.shoot(phone)]));
  await lesson.end();
  lesson.disconnect();
}

/** The lesson's exercise comes first, and is a question too. */
function isPredicting({ view: { slide } }: SimulatedClass): boolean {
  return slide.content.kind === 'question' && slide.content.question.text === english[FIRST_LESSON].question;
}

/** The console of the live class while it paints, with the cable that can be cut. */
async function saveLiveRound(): Promise<void> {
  const teacher = await session.open('/lessons', LAPTOP);
  await session.press(teacher, 'The CAP theorem: Teach');
  await clock.during('the console', teacher.waitForURL(/console/));
  const phone = await session.joinOnPhone(
    new URL(teacher.url()).pathname.split('/').at(-1) ?? '',
    'Student A',
  );
  await session.press(teacher, 'Start painting');
  await clock.pass(PAINTING_MS);
  saveImage('live-round', await session.shoot(teacher));
  await Promise.all([teacher.close(), phone.close()]);
}

/** A step of the same lesson, with its explanation. */
async function savePlayingAlone(): Promise<void> {
  const page = await session.open(`/solo.html#play&lesson=${FIRST_LESSON}`, LAPTOP);
  await session.press(page, 'Start');
  const task = page.getByRole('region', { name: 'Your turn' }).getByRole('button', { disabled: false });
  const next = page.getByRole('button', { name: 'Next', exact: true, disabled: false });
  // This class runs in the page, on the real clock.
  while (!(await next.isVisible())) {
    if (await task.first().isVisible()) await task.first().click();
    await page.waitForTimeout(SETTLE_MS);
  }
  saveImage('playing-alone', await session.shoot(page));
  await page.close();
}

/** Two phones during the first round, beside the wall after it. */
async function saveBoxOffice(): Promise<void> {
  const lesson = await openLesson('31-box-office');
  const first = await session.joinOnPhone(lesson.room.code, 'Student A');
  await lesson.admit(3);
  const phones = [first, await session.joinOnPhone(lesson.room.code, 'Student B')];
  await playSlide(lesson, phones, /^Sell/);
  await lesson.move('next');
  const cards: Buffer[] = [];
  for (const phone of phones) {
    await clock.during('a customer', phone.getByRole('button', { name: 'Refuse' }).waitFor());
    cards.push(await session.shoot(phone));
  }
  await finishSlide(lesson, phones, /^Sell/);
  await playSlide(lesson, phones, /^Sell/);
  saveImage(
    'box-office',
    await session.sideBySide([
      await session.shoot(await session.open(lesson.room.screenUrl, WALL)),
      ...cards,
    ]),
  );
  lesson.disconnect();
}

/** The sample class, in the middle of a partition. */
async function savePlayer(): Promise<void> {
  const player = await session.open('/replay/sample', LAPTOP);
  await session.press(player, 'Split brain');
  await session.press(player, 'Change the past');
  await clock.during('the cluster', player.getByRole('button', { name: 'Heal now' }).waitFor());
  saveImage('player', await session.shoot(player));
}

/** The election of a lesson that was written for five nodes and now has seven, with its outdated words highlighted. */
async function saveEditor(): Promise<void> {
  const editor = await session.open('/editor/01-who-may-write', LAPTOP);
  await editor.getByRole('radio', { name: 'The experiment' }).check();
  await editor.getByLabel('Nodes', { exact: true }).selectOption({ label: '7' });
  await editor.getByRole('button', { name: 'Nothing: not served' }).click();
  await editor.getByText('slides to reread').waitFor();
  await editor.getByRole('radio', { name: 'Slides' }).check();
  await editor.getByRole('button', { name: /^5 / }).click();
  await editor.getByText('The leader was').waitFor();
  saveImage('editor', await session.shoot(editor));
}

function openLesson(id: LessonId): Promise<SimulatedClass> {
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
