import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import type { Browser, Page } from 'playwright-core';
import * as v from 'valibot';
import { build, preview, type PreviewServer } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { loaders } from '#scripts/support/loaders.ts';
import type { Inspection } from '#scripts/support/storyboard/report.ts';
import { english } from '#shared/lessons/english/index.ts';
import { whoMayWrite } from '#shared/lessons/01-who-may-write.ts';
import type { Scene } from '#shared/scene/scene.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { rehearse } from '#shared/teaching/rehearsal/rehearsal.ts';
import type { Slide } from '#shared/teaching/slide.ts';
import type { Ending } from '#shared/wire/ending.ts';
import {
  compareContent,
  JOIN,
  pollOf,
  questionOf,
  resultContent,
  runOf,
  sceneContent,
  slideOf,
  TERM,
} from '../client/slide-support.ts';
import { expectAccessible } from '../support/axe.ts';
import { launchBrowser, SHORT_LIVED_PAGES } from '../support/chromium.ts';
import { sweepEvery, sweepRow } from '../support/sweep.ts';

type Shown = { slide: Slide; poll?: ReturnType<typeof pollOf> } | { ending: Ending };

const SENTENCE = 'The two nodes on the left go on accepting writes, and these are thrown away later. ';
const text = (length: number) => SENTENCE.repeat(13).slice(0, length);
const times = <T>(count: number, make: (index: number) => T) =>
  Array.from({ length: count }, (_, i) => make(i));

const LESSON = '01-who-may-write';
const plan = planOf(v.parse(Lesson, { ...whoMayWrite, id: LESSON, minutes: 1, words: english[LESSON] }));
const lessonScenes = rehearse(plan).stills.map(({ scenes }) => scenes.get('main'));
const scene = lessonScenes[plan.questionSlide] as Scene;
const { votes } = resultContent();
const goal = { text: 'Make two nodes return different values.', reached: 2, clusters: 6 };
const range = { min: 0, max: 60, unit: 'seconds' };
const systems = times(19, (i) => runOf(`Database ${i + 1}`, [i % 2 === 0, i % 3 === 0]));
const summary = {
  kind: 'summary',
  takeaway: null,
  scene: null,
  prediction: votes,
  apply: votes.slice(1),
} as const;

const picture = { run: null, caption: null, outcome: null };

const learned = {
  title: 'Leaders and network partitions',
  answer: 'Only green succeeds: B has three of the five nodes.',
  takeaway: 'During a partition, only a side with a majority can elect a leader and accept writes.',
  term: 'Quorum',
  prediction: [...votes],
  apply: votes[1] ?? null,
};
const podium = [
  { right: 6, names: ['Ada'] },
  { right: 5, names: ['Ben', 'Chandra'] },
  { right: 4, names: times(9, (i) => `Student ${i + 1}`) },
];

const USUAL: Record<string, Shown> = {
  ending: { ending: { lessons: times(3, () => learned), podium } },
  evening: { ending: { lessons: times(8, () => learned), podium: null } },
  lobby: { slide: slideOf({ kind: 'lobby', students: 30, scene }) },
  waiting: {
    slide: slideOf(
      sceneContent({
        scene,
        run: 'Lease only',
        waiting: [{ who: 'n3', button: 'Save', clusters: 2 }],
        tally: { shown: 1, clusters: 6, finished: 4, same: 4 },
      }),
    ),
  },
  question: {
    slide: slideOf({ kind: 'question', question: questionOf({ round: 2 }), given: null, scene, goal: null }),
  },
  number: {
    slide: slideOf({
      kind: 'question',
      question: questionOf({ kind: 'number', range }),
      given: null,
      scene,
      goal: null,
    }),
  },
  goal: {
    slide: slideOf({
      kind: 'question',
      question: questionOf({ kind: 'goal', choices: [] }),
      given: null,
      scene,
      goal,
    }),
  },
  result: { slide: slideOf(resultContent({ scene })) },
  'result with a long error': {
    slide: slideOf(
      resultContent({
        scene,
        evidence: resultContent().evidence.map((line) => ({ ...line, error: line.error && text(200) })),
      }),
    ),
  },
  'result of two runs': {
    slide: slideOf(
      resultContent({
        scene,
        evidence: resultContent().evidence.map((line) => ({ ...line, run: line.who })),
      }),
    ),
  },
  cards: {
    slide: slideOf({
      ...compareContent(
        [runOf('Lease only', [false], scene), runOf('With tokens', [true], scene)],
        ['The edit'],
      ),
      term: TERM,
    }),
  },
  table: { slide: slideOf(compareContent(systems, ['The blue write', 'The green write'])) },
  summary: {
    slide: slideOf({
      ...summary,
      headline: 'Only the majority can write.',
      explanation: text(260),
      term: TERM,
    }),
  },
  poll: {
    slide: slideOf(sceneContent(), { hasPoll: true }),
    poll: pollOf({ is: 'graded', counts: [[2, 3]], right: [0, 1] }),
  },
};

/** Slides with one idea each, which must not shrink below the size for the last row. */
const SINGLE: Record<string, Shown> = {
  scene: {
    slide: slideOf(
      sceneContent({ scene, caption: text(90), outcome: text(90), longestText: 180, run: 'Lease only' }),
    ),
  },
  'longest scene': {
    slide: slideOf(sceneContent({ scene, caption: text(160), outcome: text(160), longestText: 320 })),
  },
  'longest reason': {
    slide: slideOf(resultContent({ beat: 'votes', scene, picture, headline: text(120), reason: text(160) })),
  },
  question: {
    slide: slideOf({ kind: 'question', question: questionOf(), given: text(60), scene, goal: null }),
  },
  votes: { slide: slideOf(resultContent({ beat: 'votes' })) },
  strip: { slide: slideOf(resultContent({ beat: 'votes', scene, picture })) },
  term: { slide: slideOf(resultContent({ beat: 'term' })) },
  table: { slide: slideOf(compareContent(systems.slice(0, 3), ['The blue write', 'The green write'])) },
  summary: { slide: slideOf({ ...summary, headline: '', explanation: '', takeaway: text(90), term: TERM }) },
};

const lesson = { id: 'long', title: text(120), minutes: 5 };
const term = { name: text(40), definition: text(160) };
const long = { text: text(300), choices: times(6, () => text(120)) };
const evidence = times(8, (i) => {
  return {
    run: text(120),
    who: text(40),
    action: text(40),
    outcome: 'fail',
    outcomeKind: 'failed',
    got: null,
    error: text(90 + i),
  } as const;
});
const longRun = (index: number, picture: Scene | null) => ({
  ...runOf(text(120), [], picture),
  cells: times(4, (check) => ({ holds: (index >> check) % 2 === 0, text: text(120) })),
});
const longComparison = { caption: text(160), outcome: text(160), term };
const longChecks = times(4, () => text(120));

/** Every text as long as the schemas allow. */
const LONGEST: Record<string, Shown> = {
  ending: {
    ending: {
      lessons: times(30, () => ({ ...learned, title: text(120), takeaway: text(160), term: text(40) })),
      podium: podium.map(({ right }) => ({ right, names: times(40, () => text(24)) })),
    },
  },
  lobby: {
    slide: slideOf({ kind: 'lobby', students: 120, scene }, { lesson }),
  },
  scene: {
    slide: slideOf(
      sceneContent({
        scene,
        caption: text(160),
        outcome: text(160),
        run: text(120),
        disturbance: 'replaced',
        tally: { shown: 1, clusters: 24, finished: 24, same: 23 },
        goal: { ...goal, text: text(300) },
      }),
      { lesson },
    ),
  },
  question: {
    slide: slideOf({ kind: 'question', question: questionOf(long), given: null, scene, goal: null }),
  },
  result: {
    slide: slideOf(
      resultContent({ headline: text(120), question: questionOf(long), evidence, scene, term, changed: 2 }),
    ),
  },
  strip: {
    slide: slideOf(
      resultContent({ beat: 'votes', headline: text(120), question: questionOf(long), scene, picture, term }),
    ),
  },
  answer: {
    slide: slideOf(
      resultContent({
        headline: text(120),
        question: questionOf(long),
        evidence: [],
        explanation: text(1000),
      }),
    ),
  },
  cards: {
    slide: slideOf({
      ...compareContent(
        times(3, (i) => longRun(i, scene)),
        longChecks,
      ),
      ...longComparison,
    }),
  },
  table: {
    slide: slideOf({
      ...compareContent(
        times(19, (i) => longRun(i, null)),
        longChecks,
      ),
      ...longComparison,
    }),
  },
  summary: { slide: slideOf({ ...summary, headline: text(120), explanation: text(1000), term }) },
  poll: { slide: slideOf(sceneContent(), { hasPoll: true }), poll: pollOf(long) },
  votes: {
    slide: slideOf(sceneContent(), { hasPoll: true }),
    poll: pollOf({ ...long, is: 'revealed', counts: [times(6, (i) => i), times(6, (i) => 6 - i)] }),
  },
  word: {
    slide: slideOf(sceneContent(), { hasPoll: true }),
    poll: pollOf({ text: 'W'.repeat(300), choices: ['W'.repeat(120), 'n2'] }),
  },
};

const outDir = mkdtempSync(path.join(tmpdir(), 'quorum-call-slides-'));
let server: PreviewServer;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  const root = path.join(import.meta.dirname, '../client/slides-page');
  const shared = {
    configFile: false,
    root,
    logLevel: 'error',
    build: { outDir, emptyOutDir: true, minify: false, reportCompressedSize: false },
  } as const;
  await build({
    ...shared,
    plugins: [svelte({ configFile: path.resolve(root, '../../../svelte.config.js') }), loaders()],
  });
  server = await preview({ ...shared, preview: { port: 0, host: '127.0.0.1' } });
  browser = await launchBrowser(SHORT_LIVED_PAGES);
  page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await page.goto(server.resolvedUrls?.local[0] ?? '');
});
afterAll(async () => {
  await browser.close();
  await server.close();
  rmSync(outDir, { recursive: true, force: true });
});

async function show(shown: Shown): Promise<void> {
  await page.evaluate(
    `show(${JSON.stringify({ ...JOIN, id: 'class', origin: 'http://class.test', ...shown })})`,
  );
}

/** The texts that are cut off, and the smallest font size. Pictures have tests of their own. */
function measure(): Promise<{ clipped: string[]; smallest: number }> {
  return page.evaluate(() => {
    const texts = [...document.querySelectorAll('h2, h3, p, li, th, td')].filter(
      (element) => element.closest('.picture') === null && element.textContent.trim() !== '',
    );
    const clipped = texts.filter((element) => {
      const own = element.getBoundingClientRect();
      const box = (element.closest('[data-fitted]') ?? document.body).getBoundingClientRect();
      return (
        own.bottom > Math.min(box.bottom, innerHeight) + 2 || own.right > Math.min(box.right, innerWidth) + 2
      );
    });
    return {
      clipped: clipped.map(({ textContent }) => textContent),
      smallest: Math.min(...texts.map((element) => parseFloat(getComputedStyle(element).fontSize))),
    };
  });
}

const WALLS = [
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
];

test.each(WALLS)('at $width×$height usual slides are legible, and the longest texts fit', async (size) => {
  const offset = WALLS.indexOf(size);
  await page.setViewportSize(size);
  for (const [name, shown] of sweepEvery(WALLS.length, Object.entries(USUAL), offset)) {
    await show(shown);
    const { clipped, smallest } = await measure();
    expect.soft(clipped, name).toEqual([]);
    expect.soft(smallest, name).toBeGreaterThanOrEqual(size.width / 70);
  }
  for (const [name, shown] of sweepEvery(WALLS.length, Object.entries(LONGEST), offset)) {
    await show(shown);
    const { clipped, smallest } = await measure();
    expect.soft(clipped, `longest ${name}`).toHaveLength(0);
    if (name === 'poll') expect.soft(smallest).toBeGreaterThanOrEqual(size.width / 70);
  }
});

test.each([
  [{ width: 390, height: 664 }, 13],
  [{ width: 1280, height: 720 }, 24],
])('at %o slides with one idea have no text under %i px', async (size, minimum) => {
  await page.setViewportSize(size);
  await page.addScriptTag({ path: 'scripts/support/storyboard/inspect-slide.js' });
  // As on the wall. The inspection then leaves out the header's line that says where the class is.
  await page.evaluate(() => document.body.setAttribute('data-slide', '1'));
  for (const [name, shown] of Object.entries(SINGLE)) {
    await show(shown);
    await page.evaluate(() => document.querySelector('[data-stage]')?.remove());
    const { texts, clipped, overlapping } = await page.evaluate<Inspection>('inspectSlide()');
    expect.soft([...clipped, ...overlapping], name).toEqual([]);
    expect.soft(Math.round(Math.min(...texts.map(({ size }) => size))), name).toBeGreaterThanOrEqual(minimum);
  }
});

test.each([
  [390, 14],
  [320, 12],
])('on a phone %i px wide, a cluster’s picture grows and keeps its text at %i px', async (width, minimum) => {
  // The window is tall, because the inspection counts what is scrolled out of view as clipped.
  await page.setViewportSize({ width, height: 1200 });
  await page.addScriptTag({ path: 'scripts/support/storyboard/inspect-slide.js' });
  for (const [index, one] of lessonScenes.entries()) {
    if (one === undefined || one.timeline !== undefined) continue;
    await page.evaluate(`showPicture(${JSON.stringify({ scene: one })})`);
    const { texts, clipped, overlapping } = await page.evaluate<Inspection>('inspectSlide()');
    expect.soft([...clipped, ...overlapping], `slide ${index}`).toEqual([]);
    const smallest = Math.min(...texts.map(({ size }) => size));
    expect.soft(smallest, `slide ${index}`).toBeGreaterThan(minimum - 0.05);
  }
});

test('the storyboard’s inspection finds text that is cut off or covered', async () => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await show(SINGLE['term']);
  await page.evaluate(() => {
    document.querySelector('h2').style.marginLeft = '-200px';
    document.querySelector<HTMLElement>('.why').style.marginTop = '-130px';
  });
  const { clipped, overlapping } = await page.evaluate<Inspection>('inspectSlide()');
  expect(clipped).toEqual(['"Quorum"']);
  expect(overlapping).not.toEqual([]);
});

test('the picture keeps its box whatever the header says, and while the class waits', async () => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const contents = [
    ...[null, 'Lost.', text(160)].map((outcome) => sceneContent({ scene, outcome })),
    sceneContent({ scene, caption: 'n1 reads.', hasOutcome: false }),
    sceneContent({ scene, caption: text(160), waiting: [{ who: 'n3', button: 'Save', clusters: 2 }] }),
  ];
  const boxes = [];
  for (const content of contents) {
    await show({ slide: slideOf(content) });
    boxes.push(await page.locator('.picture').first().boundingBox());
  }
  expect(boxes[0]?.height).toBeGreaterThan(520);
  expect(boxes).toEqual(contents.map(() => boxes[0]));
});

const AUDITED = [
  ...Object.values(USUAL),
  SINGLE['votes'],
  SINGLE['strip'],
  SINGLE['term'],
  LONGEST['scene'],
  LONGEST['question'],
];

test('axe finds nothing serious in either theme', async () => {
  for (const [index, shown] of AUDITED.entries()) {
    await show(shown);
    for (const theme of sweepRow(['light', 'dark'], index)) {
      await page.evaluate((name) => (document.documentElement.dataset['theme'] = name), theme);
      await expectAccessible(page);
    }
  }
});
