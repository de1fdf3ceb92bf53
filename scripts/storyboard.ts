import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import type { Browser } from 'playwright-core';
import * as v from 'valibot';
import { textOfFile } from '#shared/base/file-text.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';
import { Camera } from './support/storyboard/camera.ts';
import { buildPages, buildPhonePage } from './support/storyboard/pages.ts';
import { PHONE_SIZES, PhoneCamera } from './support/storyboard/phone-camera.ts';
import type { Row } from './support/storyboard/report.ts';
import { savePhones } from './support/storyboard/save-phones.ts';
import { saveStoryboard, type Job, type StoryboardOptions } from './support/storyboard/save-storyboard.ts';
import { startServer, type Server } from './support/storyboard/server.ts';
import { startBrowser } from './support/storyboard/tabs.ts';
import { BROWSER, find } from './test-tools.ts';

const STUDENTS_MAX = 120;
const WALL_STUDENTS = 10;
/** Enough for a right and a wrong vote. Every further cluster takes time, and shows nothing new. */
const PHONE_STUDENTS = 4;
const USAGE = `Usage: npm run storyboard -- [LESSON…] [OPTION…]

Gives lessons to simulated students, and reports each slide's words, its smallest text,
anything that is clipped or overlaps, any request that is not on its node's side of a partition,
any node that moves without cause, any phone that differs from the wall,
and the minutes in which the students' nodes run.
A LESSON is the number in a built-in lesson's ID, or a lesson file. Default: all built-in lessons.

  --out DIR         save DIR/NAME/NN-KIND.png, and sheets of six: DIR/NAME.png, DIR/NAME.2.png …
  --filmstrip       also save the motion of each slide as DIR/NAME/NN-KIND-film.png
  --slides 3,7-9    only these slides; the lobby is 0
  --after-round     built-in lessons as the core course gives them, after its live rounds
  --language de     in this language; a lesson without that translation stays as it is
  --blank-captions  hide captions, outcomes and headlines
  --phone           390×664 instead of 1280×720
  --student-phones  check a student's phone instead of the wall, for every node, at 390×664 and 320×568;
                    --out saves them, and sheets of ten, in DIR/NAME-phones
  --dark            the dark theme
  --students 10     the size of the class; with --student-phones ${PHONE_STUDENTS}, or one for each node`;

type Options = StoryboardOptions & { readonly jobs: readonly Job[]; readonly checksPhones: boolean };

process.exitCode = await main();

async function main(): Promise<number> {
  let options: Options | null;
  try {
    options = await readOptions();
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
  const isTranslated = options.language !== undefined;
  const build = options.checksPhones ? buildPhonePage : buildPages;
  const root = await build(path.dirname(import.meta.dirname), isTranslated);
  const server = await startServer(root);
  let browser: Browser | undefined;
  const rows: Row[] = [];
  let failures = 0;
  try {
    browser = await startBrowser(chromium);
    const check = await prepareCheck(server, browser, root, options);
    for (const job of options.jobs) {
      try {
        rows.push(...(await check(job)));
      } catch (error) {
        console.error(`${job.name}: ${messageOf(error)}`);
        failures++;
      }
    }
  } finally {
    await browser?.close();
    await server.stop();
  }
  console.log(
    `Slides with problems: ${rows.filter(({ hasProblems }) => hasProblems).length} of ${rows.length}`,
  );
  return failures === 0 ? 0 : 1;
}

/** Opens the pages, and returns what checks one lesson on them. */
async function prepareCheck(
  server: Server,
  browser: Browser,
  root: string,
  options: Options,
): Promise<(job: Job) => Promise<Row[]>> {
  if (options.checksPhones) {
    const cameras = await Promise.all(
      PHONE_SIZES.map((size) => PhoneCamera.open(browser, root, size, options)),
    );
    return (job) => savePhones(server, cameras, job, options);
  }
  const camera = await Camera.open(browser, options);
  return (job) => saveStoryboard(server, camera, job, options);
}

/** Null for `--help`. */
async function readOptions(): Promise<Options | null> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      students: { type: 'string' },
      dark: { type: 'boolean', default: false },
      phone: { type: 'boolean', default: false },
      'student-phones': { type: 'boolean', default: false },
      filmstrip: { type: 'boolean', default: false },
      'blank-captions': { type: 'boolean', default: false },
      'after-round': { type: 'boolean', default: false },
      language: { type: 'string' },
      slides: { type: 'string' },
      out: { type: 'string' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return null;
  if (values.filmstrip && values.out === undefined) throw new Error('--filmstrip needs --out.');
  const checksPhones = values['student-phones'];
  if (checksPhones && (values.phone || values.filmstrip))
    throw new Error('--phone and --filmstrip are for the wall, so they cannot go with --student-phones.');
  const students = Number(values.students ?? (checksPhones ? PHONE_STUDENTS : WALL_STUDENTS));
  if (!Number.isInteger(students) || students < 1 || students > STUDENTS_MAX) {
    throw new Error(`--students must be a whole number from 1 to ${STUDENTS_MAX}.`);
  }
  const { language } = values;
  if (language !== undefined && !v.is(LanguageTag, language))
    throw new Error('--language must be a language tag, such as de, pt-BR or zh-Hans.');
  const names =
    positionals.length > 0 ? positionals : LESSONS.map(({ id }) => String(Number.parseInt(id, 10)));
  return {
    jobs: await Promise.all(names.map((name) => jobOf(name, values['after-round'], language))),
    checksPhones,
    language,
    students,
    isDark: values.dark,
    isPhone: values.phone,
    hasMotion: values.filmstrip,
    blanksCaptions: values['blank-captions'],
    slides: values.slides?.split(',').map(rangeOf) ?? [[0, Infinity]],
    out: values.out === undefined ? null : userPath(values.out),
  };
}

function rangeOf(text: string): [number, number] {
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  if (from === undefined || Number(from) > Number(to))
    throw new Error(`--slides takes numbers and ranges such as 3,7-9, not "${text}".`);
  return [Number(from), Number(to)];
}

async function jobOf(argument: string, isAfterRound: boolean, language: string | undefined): Promise<Job> {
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
  const file = { ...facts, words: english[facts.id] };
  const given = isAfterRound ? afterLiveRound(parseLesson(file)) : file;
  const builtIn = builtInLanguageFor(language);
  const lines = await builtIn?.loadLesson(facts.id);
  const translations = builtIn && lines && { translations: { [builtIn.tag]: lines } };
  return { name: facts.id, file: { ...given, ...translations } };
}

/** npm runs scripts in the project's folder, but people mean the one they are in. */
function userPath(given: string): string {
  return path.resolve(process.env['INIT_CWD'] ?? '.', given);
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
