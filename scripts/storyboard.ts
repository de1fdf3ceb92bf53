import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { textOfFile } from '../shared/base/file-text.ts';
import { english } from '../shared/lessons/english/index.ts';
import { LESSONS } from '../shared/lessons/index.ts';
import { Camera } from './support/storyboard/camera.ts';
import { giveLesson } from './support/storyboard/give-lesson.ts';
import { buildPages } from './support/storyboard/pages.ts';
import { startServer, type Server } from './support/storyboard/server.ts';
import { BROWSER, find } from './test-tools.mjs';

const STUDENTS_MAX = 120;
const USAGE = `Usage: npm run storyboard -- [LESSON…] [--students 30] [--dark] --out DIR

Gives lessons to simulated students and saves the wall at the end of every slide:
DIR/NAME/NN-KIND.png, and the contact sheet DIR/NAME.png.
A LESSON is a number from 1 to ${LESSONS.length} or a lesson file. Default: all built-in lessons.`;

type Job = { readonly name: string; readonly file: unknown };
type Options = {
  readonly jobs: readonly Job[];
  readonly students: number;
  readonly isDark: boolean;
  readonly out: string;
};

process.exitCode = await main();

async function main(): Promise<number> {
  let options: Options | null;
  try {
    options = readOptions();
  } catch (error) {
    console.error(`${messageOf(error)}\n\n${USAGE}`);
    return 2;
  }
  if (options === null) {
    console.log(USAGE);
    return 0;
  }
  const chromium = process.env[BROWSER.variable] ?? find(BROWSER, process);
  if (chromium === undefined) {
    console.error(`Missing: ${BROWSER.title}. Install it, or set ${BROWSER.variable} to its path.`);
    return 1;
  }
  const server = await startServer(await buildPages(path.dirname(import.meta.dirname)));
  let camera: Camera | undefined;
  let failures = 0;
  try {
    camera = await Camera.start(chromium, options.isDark);
    for (const job of options.jobs) {
      await saveStoryboard(server, camera, job, options).catch((error: unknown) => {
        console.error(`${job.name}: ${messageOf(error)}`);
        failures++;
      });
    }
  } finally {
    await camera?.close();
    await server.stop();
  }
  return failures === 0 ? 0 : 1;
}

/** Null for `--help`. */
function readOptions(): Options | null {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      students: { type: 'string', default: '30' },
      dark: { type: 'boolean', default: false },
      out: { type: 'string' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return null;
  if (values.out === undefined) throw new Error('--out is missing.');
  const students = Number(values.students);
  if (!Number.isInteger(students) || students < 1 || students > STUDENTS_MAX) {
    throw new Error(`--students must be a whole number from 1 to ${STUDENTS_MAX}.`);
  }
  const names =
    positionals.length > 0 ? positionals : LESSONS.map(({ id }) => String(Number.parseInt(id, 10)));
  return { jobs: names.map(jobOf), students, isDark: values.dark, out: userPath(values.out) };
}

function jobOf(argument: string): Job {
  if (!/^\d+$/.test(argument)) {
    try {
      return {
        name: path.parse(argument).name,
        file: JSON.parse(textOfFile(readFileSync(userPath(argument)))) as unknown,
      };
    } catch (error) {
      throw new Error(`Couldn't read ${argument}: ${messageOf(error)}`, { cause: error });
    }
  }
  const facts = LESSONS.find(({ id }) => Number.parseInt(id, 10) === Number(argument));
  if (facts === undefined) throw new Error(`There is no lesson ${argument}.`);
  return { name: facts.id, file: { ...facts, words: english[facts.id] } };
}

/** npm runs scripts in the project's folder, but people mean the one they are in. */
function userPath(given: string): string {
  return path.resolve(process.env['INIT_CWD'] ?? '.', given);
}

async function saveStoryboard(server: Server, camera: Camera, job: Job, options: Options): Promise<void> {
  const folder = path.join(options.out, job.name);
  mkdirSync(folder, { recursive: true });
  // An earlier version of the lesson may have had more slides.
  for (const file of readdirSync(folder)) {
    if (/^\d\d-[a-z]+\.png$/.test(file)) rmSync(path.join(folder, file));
  }
  const pictures: Buffer[] = [];
  for await (const { slide, png } of giveLesson(server, camera, job.file, options.students)) {
    writeFileSync(
      path.join(folder, `${String(slide.index).padStart(2, '0')}-${slide.content.kind}.png`),
      png,
    );
    pictures.push(png);
  }
  writeFileSync(`${folder}.png`, await camera.contactSheet(pictures));
  console.log(`${folder}.png (${pictures.length} slides)`);
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
