// npm run animation: films a round of the live class on the teacher's screen and a phone, as the README's animated PNG.
import type { Locator, Page } from 'playwright-core';
import UPNG from 'upng-js';
import { Camera, type Frame } from './support/camera.ts';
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
/** Painting is a time lapse, and the heal is shown at its real speed. */
const TIME_LAPSE = { stepMs: 500, frameMs: 160 };
const FAST_TIME_LAPSE = { stepMs: 1000, frameMs: 160 };
const REAL_TIME = { stepMs: 100, frameMs: 100 };
/** Long enough for the bots to paint a part of the picture. */
const WARM_UP_MS = 8000;
const PARTITION_MS = 11_000;
/** Long enough for TCP to retransmit, and for the backlog to cross. */
const BACKLOG_MS = 3000;
/** Long enough for the reveal's own animation. */
const REVEAL_MS = 12_000;
const OFFER_MS_MAX = 60_000;
/** Long enough for a step of the slow motion to draw its messages. */
const SLOW_STEP_MS = 3000;
/** Long enough to read a headline. */
const HOLD_MS = 2400;
/** Long enough to see a link just before a tap. */
const TAP_MS = 700;
/** The pointer's distance from a button in successive frames, in pixels. */
const APPROACH = [220, 120, 50, 15];
const COLOURS = 256;
const BYTES_MAX = 2_000_000;

const session = await PhotoSession.start('film');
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
  await session.press(teacher, 'Start painting');
  const camera = await Camera.start(clock, [teacher, phone]);
  await camera.skip(WARM_UP_MS);

  // Viewers that don't animate show only this frame: one shared picture, and the link with its scissors.
  await camera.capture(HOLD_MS);
  await filmTap(camera, teacher.getByRole('button', { name: 'Press to cut' }));
  await teacher.getByRole('button', { name: 'Cut without a prediction' }).click();
  await camera.film(SETTLE_MS, TIME_LAPSE);
  // The clock is stopped, so that no bot takes these cells first.
  for (const cell of STROKES) await phone.getByRole('button', { name: cell }).click();
  await camera.film(PARTITION_MS, TIME_LAPSE);
  await camera.capture(HOLD_MS);

  await filmTap(camera, teacher.getByRole('button', { name: 'Press to heal' }));
  await camera.film(BACKLOG_MS, REAL_TIME);
  await pressOnceOffered(camera, teacher, 'Reveal');
  await waitUntilOffered(camera, teacher, 'Watch one in slow motion');
  await camera.film(REVEAL_MS, FAST_TIME_LAPSE);
  await camera.capture(HOLD_MS);
  await filmSlowMotion(camera, teacher);
  return camera.frames;
}

async function filmSlowMotion(camera: Camera, teacher: Page): Promise<void> {
  await pressOnceOffered(camera, teacher, 'Watch one in slow motion');
  const next = await waitUntilOffered(camera, teacher, 'Next step');
  for (;;) {
    await camera.film(SLOW_STEP_MS, TIME_LAPSE);
    await camera.capture(HOLD_MS);
    if (!(await next.isVisible())) return;
    await next.click();
  }
}

/** A pointer moves to the button and presses it, while the class is paused. */
async function filmTap(camera: Camera, button: Locator): Promise<void> {
  const pointer = await FilmedPointer.aimAt(button);
  for (const distance of APPROACH) {
    await pointer.show(distance);
    await camera.capture(TIME_LAPSE.frameMs);
  }
  await pointer.showPress();
  await camera.capture(TAP_MS);
  await button.click();
  await pointer.remove();
}

async function waitUntilOffered(camera: Camera, page: Page, name: string): Promise<Locator> {
  const button = page.getByRole('button', { name, exact: true, disabled: false });
  for (let waited = 0; !(await button.isVisible()); waited += REAL_TIME.stepMs) {
    if (waited > OFFER_MS_MAX) throw new Error(`The console did not offer “${name}”.`);
    await camera.skip(REAL_TIME.stepMs);
  }
  return button;
}

async function pressOnceOffered(camera: Camera, page: Page, name: string): Promise<void> {
  await (await waitUntilOffered(camera, page, name)).click();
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
