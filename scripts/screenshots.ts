// npm run screenshots: takes the pictures in docs/images from the built product.
import type { Page } from 'playwright-core';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { LAPTOP, PhotoSession, saveImage, SETTLE_MS, WALL } from './support/photo-session.ts';
import { isOver } from './support/storyboard/give-lesson.ts';
import { SimulatedClass } from './support/storyboard/simulated-class.ts';

const session = await PhotoSession.start('stills');
const { server } = session;
const { clock } = server;
try {
  await saveTeaching();
  await saveBoxOffice();
  await savePlayer();
} finally {
  await session.close();
}

/** The start page, and a lesson during its vote. */
async function saveTeaching(): Promise<void> {
  saveImage('start-page', await session.shoot(await session.open('/', LAPTOP)));
  const lesson = await openLesson('01-who-may-write');
  const phone = await session.joinOnPhone(lesson.room.code, 'Student A');
  await lesson.admit(29);
  while (lesson.view.slide.content.kind !== 'question') await playSlide(lesson, [phone], /^(Write|Read)/);
  await lesson.vote((student) => student % 3);
  saveImage('presenter-view', await session.shoot(await session.open(lesson.room.consoleUrl, LAPTOP)));
  const wall = await session.open(lesson.room.screenUrl, WALL);
  saveImage('vote', await session.sideBySide([await session.shoot(wall), await session.shoot(phone)]));
  await lesson.end();
  lesson.disconnect();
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
