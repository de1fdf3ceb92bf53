// npm run animation: films part of a lesson on the real wall, as the animated PNG at the top of the README.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import UPNG from 'upng-js';
import { english } from '../shared/lessons/english/index.ts';
import { LESSONS } from '../shared/lessons/index.ts';
import { Camera } from './support/storyboard/camera.ts';
import { giveLesson } from './support/storyboard/give-lesson.ts';
import { startServer } from './support/storyboard/server.ts';
import { BROWSER, find } from './test-tools.mjs';

const LESSON = '01-who-may-write';
const SLIDES = ['blue', 'election', 'orange', 'heal'];
const STUDENTS = 5;
const OUTPUT = 'docs/images/stage.png';
const FRAME_MS = 100;
/** Long enough to read a slide's outcome. */
const HOLD_MS = 2500;
const COLOURS = 256;
const BYTES_MAX = 2_000_000;

type TimedFrame = { readonly png: Buffer; readonly ms: number };

const root = path.dirname(import.meta.dirname);
const animation = encode(await filmSlides());
if (animation.length > BYTES_MAX)
  throw new Error(`The animation has ${animation.length} bytes, more than ${BYTES_MAX}: film fewer slides.`);
writeFileSync(path.join(root, OUTPUT), animation);
console.log(`${OUTPUT}: ${animation.length} bytes`);

async function filmSlides(): Promise<TimedFrame[]> {
  const browser = process.env[BROWSER.variable] ?? find(BROWSER, process);
  if (browser === undefined) throw new Error(`Install ${BROWSER.title}, or set ${BROWSER.variable}.`);
  const file = { ...LESSONS.find(({ id }) => id === LESSON), words: english[LESSON] };
  const server = await startServer(root);
  let camera: Camera | undefined;
  try {
    camera = await Camera.start(browser, {
      hasMotion: true,
      isDark: false,
      isPhone: false,
      blanksCaptions: false,
    });
    const frames: TimedFrame[] = [];
    for await (const { slide, id } of giveLesson(server, camera, file, STUDENTS)) {
      if (!SLIDES.includes(id)) continue;
      await camera.catchUp(slide);
      for (const { png } of await camera.film(FRAME_MS)) frames.push({ png, ms: FRAME_MS });
      frames.push({ png: await camera.shoot(), ms: HOLD_MS });
    }
    return frames;
  } finally {
    await camera?.close();
    await server.stop();
  }
}

function encode(frames: readonly TimedFrame[]): Buffer {
  // The loop starts at the first slide's outcome, because viewers that don't animate show only the first frame.
  const start = frames.findIndex(({ ms }) => ms === HOLD_MS);
  const looped = [...frames.slice(start), ...frames.slice(0, start)];
  const images = looped.map(({ png }) => UPNG.decode(new Uint8Array(png).buffer));
  const [first] = images;
  if (first === undefined) throw new Error(`${LESSON} has none of the slides ${SLIDES.join(', ')}.`);
  const pixels = images.flatMap((image) => UPNG.toRGBA8(image));
  return Buffer.from(
    UPNG.encode(
      pixels,
      first.width,
      first.height,
      COLOURS,
      looped.map(({ ms }) => ms),
    ),
  );
}
