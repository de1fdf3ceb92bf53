// npm run animation: films a round of the live class on the teacher's screen and a phone, as the README's animated PNG.
import type { Locator, Page } from 'playwright-core';
import UPNG from 'upng-js';
import { FilmedPointer } from './support/filmed-pointer.ts';
import { LAPTOP, PhotoSession, saveImage, SETTLE_MS, WALL } from './support/photo-session.ts';

/** Cells that the other side's stencil has too, and then the tip of the roof. */
const STROKES = [
  'Row 4, column 3',
  'Row 4, column 4',
  'Row 4, column 5',
  'Row 3, column 4',
  'Row 5, column 4',
  'Row 1, column 4',
];
/** The film is a time lapse: a frame covers STEP_MS of the class. */
const [FRAME_MS, STEP_MS] = [160, 500];
/** Long enough for the bots to paint a part of the picture. */
const WARM_UP_MS = 8000;
/** Long enough to read a headline. */
const HOLD_MS = 3000;
/** Long enough to see a link just before and after a tap. */
const TAP_MS = 900;
/** The pointer's distance from a button in successive frames, in pixels. */
const APPROACH = [220, 120, 50, 15] as const;
const COLOURS = 256;
const BYTES_MAX = 2_000_000;

type Frame = { readonly screens: readonly Buffer[]; readonly ms: number };

const session = await PhotoSession.start();
const { clock } = session.server;
try {
  const animation = await encode(await filmRound());
  if (animation.length > BYTES_MAX)
    throw new Error(
      `The animation has ${animation.length} bytes, more than ${BYTES_MAX}: film fewer frames.`,
    );
  saveImage('live-class', animation);
} finally {
  await session.close();
}

async function filmRound(): Promise<Frame[]> {
  const teacher = await session.open('/lessons', LAPTOP);
  await session.press(teacher, 'Other rounds and systems');
  await session.press(teacher, 'Split brain');
  await clock.during('the console', teacher.waitForURL(/console/));
  const code = new URL(teacher.url()).pathname.split('/').at(-1) ?? '';
  const phone = await session.joinOnPhone(code, 'Student A');
  await session.press(teacher, 'Present on this screen');
  await teacher.setViewportSize(WALL);
  const screens = [teacher, phone];
  await session.press(teacher, 'Start painting');
  await clock.pass(WARM_UP_MS);

  // Viewers that don't animate show only this frame: one shared picture, and the link with its scissors.
  const frames = [await hold(screens)];
  frames.push(...(await filmTap(screens, teacher.getByRole('button', { name: 'Press to cut' }))));
  frames.push(...(await film(screens, 2)));
  // The clock is stopped, so that no bot takes these cells first.
  for (const cell of STROKES) await phone.getByRole('button', { name: cell }).click();
  frames.push(...(await film(screens, 22)), await hold(screens));
  frames.push(...(await filmTap(screens, teacher.getByRole('button', { name: 'Press to heal' }))));
  frames.push(...(await film(screens, 7)));
  await session.press(teacher, 'Reveal');
  return [...frames, await hold(screens)];
}

/** A pointer moves to the button and presses it, while the class stands still. */
async function filmTap(pages: readonly Page[], button: Locator): Promise<Frame[]> {
  const pointer = await FilmedPointer.aimAt(button);
  const frames: Frame[] = [];
  for (const distance of APPROACH) {
    await pointer.show(distance);
    frames.push(await capture(pages, FRAME_MS));
  }
  await pointer.showPress();
  frames.push(await capture(pages, TAP_MS));
  await clock.during('the tap', button.click());
  await clock.pass(STEP_MS);
  await pointer.show(APPROACH[1]);
  frames.push(await capture(pages, TAP_MS));
  await pointer.remove();
  return frames;
}

async function film(pages: readonly Page[], count: number): Promise<Frame[]> {
  const frames: Frame[] = [];
  while (frames.length < count) {
    await clock.pass(STEP_MS);
    frames.push(await capture(pages, FRAME_MS));
  }
  return frames;
}

async function capture(pages: readonly Page[], ms: number): Promise<Frame> {
  return { screens: await Promise.all(pages.map((page) => page.screenshot())), ms };
}

async function hold(pages: readonly Page[]): Promise<Frame> {
  await clock.pass(SETTLE_MS);
  return { screens: await Promise.all(pages.map((page) => session.shoot(page))), ms: HOLD_MS };
}

async function encode(frames: readonly Frame[]): Promise<Buffer> {
  const images: UPNG.Image[] = [];
  for (const { screens } of frames)
    images.push(UPNG.decode(new Uint8Array(await session.sideBySide(screens)).buffer));
  const { width = 0, height = 0 } = images[0] ?? {};
  const pixels = images.flatMap((image) => UPNG.toRGBA8(image));
  const delays = frames.map(({ ms }) => ms);
  return Buffer.from(UPNG.encode(pixels, width, height, COLOURS, delays));
}
