// npm run animation: films a round of the live class on the real wall and a phone, as the README's animated PNG.
import type { Page } from 'playwright-core';
import UPNG from 'upng-js';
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
/** Long enough to read a headline. */
const HOLD_MS = 3000;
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
  const teacher = await session.open('/', LAPTOP);
  await session.press(teacher, 'Other rounds and systems');
  await session.press(teacher, 'Split brain');
  await clock.during('the console', teacher.waitForURL(/console/));
  const code = new URL(teacher.url()).pathname.split('/').at(-1) ?? '';
  const phone = await session.joinOnPhone(code, 'Student A');
  const wall = await session.open(`/screen/${code}`, WALL);
  const screens = [wall, phone];
  await session.press(teacher, 'Start painting');
  await clock.pass(SETTLE_MS);
  await session.press(teacher, 'Next: predict');
  await clock.pass(SETTLE_MS);

  await session.press(teacher, 'Show the votes');
  await session.press(teacher, 'Cut the network');
  const painting = await film(screens, 2);
  // The clock is stopped, so that no bot takes these cells first.
  for (const cell of STROKES) await phone.getByRole('button', { name: cell }).click();
  painting.push(...(await film(screens, 22)));
  const split = await hold(screens);
  await session.press(teacher, 'Heal the network');
  const healing = await film(screens, 7);
  await session.press(teacher, 'Reveal');
  // The loop starts at the split, because viewers that don't animate show only the first frame.
  return [split, ...healing, await hold(screens), ...painting];
}

async function film(pages: readonly Page[], count: number): Promise<Frame[]> {
  const frames: Frame[] = [];
  while (frames.length < count) {
    await clock.pass(STEP_MS);
    frames.push({ screens: await Promise.all(pages.map((page) => page.screenshot())), ms: FRAME_MS });
  }
  return frames;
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
