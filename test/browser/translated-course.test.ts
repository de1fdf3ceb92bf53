import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { beforeEach, expect, test } from 'vitest';
import { randomAt } from '#shared/base/random.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { CORE_CLASSES, OPENING_ROUNDS } from '#shared/lessons/courses.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';
import { join, newRef, type Seated } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import type { BrowserClass } from '../support/browser.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { readPageText } from '../support/page-text.ts';
import { sweepRow } from '../support/sweep.ts';
import { TranslatedText } from '../support/translated-text.ts';

const stage = new SteppedStage();
beforeEach(() => stage.keepNarration());

const LANGUAGES = ['es', 'zh-Hans', 'de'];
const CLASSMATES = ['Kim', 'Noor', 'Luis'];
const PEOPLE = ['Ada', 'Ben', 'Cleo', ...CLASSMATES, 'Seth Gilbert', 'Nancy Lynch'];
const SYSTEMS = [
  'Quorum Call',
  ...'etcd Raft Cassandra Dynamo Riak Kubernetes OR-Set HBase CouchDB Google Spanner'.split(' '),
];
/** Settings as their systems spell them, abbreviations, units and keys, which Chinese textbooks keep as well. */
const SYMBOLS = 'ALL ONE linearizable serializable ACID AP CA CAP CP CRDT Gossip ID ms Shift Tab'.split(' ');
const LITERAL_ERRORS = 'samp, code';
/** A sentence for screen readers has no markup around the error that it ends with. */
const SPOKEN_ERRORS = ['context deadline exceeded'];
/** Longer than an election, and than a request waits for its answer. */
const TIMEOUT_MS = 11_000;
/** A folder in which every checked screen is saved as a picture. */
const SCREENSHOTS = process.env.SCREENSHOTS;

type Teacher = Awaited<ReturnType<typeof teach>>;
type Course = { readonly room: BrowserClass; readonly teacher: Teacher; readonly classmates: Seated[] };

/** What differs between a class with pages and the English class of sockets that it is compared with. */
type Audience = {
  startLesson(id: string, isFirst: boolean): Promise<void>;
  /** The lesson is waiting for cards or decisions. */
  takeTurn(): Promise<void>;
  look(state: string): Promise<void>;
};

/** The console, the wall and Ada's phone. */
class Screens implements Audience {
  readonly language: string;
  readonly text: TranslatedText;
  readonly teacher: Teacher;
  readonly pages: Record<'console' | 'wall' | 'phone', Page>;
  /** By text: where it was first seen. */
  readonly english = new Map<string, string>();
  readonly overflow = new Map<string, string>();

  private constructor(
    language: string,
    text: TranslatedText,
    teacher: Teacher,
    pages: Record<'console' | 'wall' | 'phone', Page>,
  ) {
    this.language = language;
    this.text = text;
    this.teacher = teacher;
    this.pages = pages;
  }

  static async open({ room, teacher }: Course, language: string): Promise<Screens> {
    const text = new TranslatedText(language, [...PEOPLE, ...SYSTEMS, ...SYMBOLS, ...SPOKEN_ERRORS]);
    await teacher.cue({ kind: 'language', language });
    const phone = await room.page(room.room.joinUrl, {
      viewport: { width: 320, height: 568 },
      locale: language,
    });
    await phone.getByLabel(text.message('text/join:name')).fill('Ada');
    await press(phone, text.message('text/join:join'));
    await phone.getByRole('heading', { level: 1, name: 'Ada' }).waitFor();
    const console = await room.page(room.room.consoleUrl.replace('#', `?lang=${language}#`), {
      viewport: { width: 1366, height: 768 },
    });
    return new Screens(language, text, teacher, { console, wall: await room.wall(), phone });
  }

  async startLesson(id: string, isFirst: boolean): Promise<void> {
    const { text, pages } = this;
    const title = builtInLanguageFor(this.language).lessonTitles[id];
    if (isFirst) {
      await press(pages.console, text.message('pages/console/frame:menu.open'));
      await press(pages.console, text.message('pages/console/panels/plan:catalogue'));
      const action = text.message('features/lesson-picker:start');
      await press(pages.console, text.message('features/lesson-picker:action', { title, action }));
    } else {
      await press(pages.console, text.message('pages/console/panels/plan:nextLesson', { title }));
    }
    for (const page of Object.values(pages)) await page.getByText(title).first().waitFor();
    await pages.console.getByRole('heading', { level: 1, name: title }).waitFor();
  }

  async takeTurn(): Promise<void> {
    if (!this.teacher.view().notes.waitingFor.some(({ name }) => name === 'Ada')) return;
    const card = this.pages.phone.getByRole('region', { name: this.text.message('pages/student:yourTurn') });
    await card.waitFor();
    await this.look('card');
    await stage.clock.request(() => card.getByRole('button').click());
  }

  async look(state: string): Promise<void> {
    const slide = this.teacher.view()?.slide;
    const place = slide ? `${slide.lesson.id} ${String(slide.index).padStart(2, '0')} ${state}` : state;
    if (slide) await this.pages.wall.locator(`[data-slide="${slide.index}"]`).waitFor();
    const inspections = Object.entries(this.pages).map(async ([name, page]) => {
      await page.waitForFunction(isDrawn, {
        language: this.language,
        loading: this.text.message('text:loading'),
      });
      const { texts, overflow } = await readPageText(page, LITERAL_ERRORS);
      for (const text of texts)
        if (!this.english.has(text) && this.text.isEnglish(text)) this.english.set(text, `${name}, ${place}`);
      // The storyboard checks the layout of slides.
      if (name === 'phone') for (const text of overflow) this.overflow.set(text, place);
      if (SCREENSHOTS === undefined) return;
      await mkdir(SCREENSHOTS, { recursive: true });
      await page.screenshot({ path: path.join(SCREENSHOTS, `${this.language} ${name} ${place}.png`) });
    });
    await Promise.all(inspections);
  }
}

/** Runs in the page. */
function isDrawn({ language, loading }: { language: string; loading: string }): boolean {
  return document.documentElement.lang === language && !document.body.innerText.split('\n').includes(loading);
}

function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click();
}

/** Ada is a socket, and a program starts the lessons. */
async function withoutScreens({ room: { origin, room } }: Course): Promise<Audience> {
  await join(origin, room.code, 'Ada');
  return {
    async startLesson(lesson) {
      const response = await fetch(`${origin}/api/classrooms/${room.code}/lesson`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${room.secret}` },
        body: JSON.stringify({ lesson, ref: newRef(), afterLiveRound: true }),
      });
      expect(response.ok).toBe(true);
    },
    takeTurn: () => Promise.resolve(),
    look: () => Promise.resolve(),
  };
}

async function playRound(
  { teacher }: Course,
  { board }: { board: string },
  audience: Audience,
): Promise<void> {
  const latest = (event: 'canvas' | 'round') => teacher.line.all(event).at(-1);
  const move = (name: string) =>
    teacher.cue(
      board === 'canvas'
        ? { kind: 'canvas', move: name, picture: latest('canvas').canvas.picture.number }
        : { kind: 'round', move: name, act: latest('round').act, round: latest('round').round.number },
    );
  const steps = {
    'warm-up': () => move(board === 'canvas' ? 'clear' : 'warm-up'),
    cut: () => teacher.command(CUT),
    heal: () => teacher.command(HEAL),
  };
  await audience.look(`${board} lobby`);
  for (const [name, step] of Object.entries(steps)) {
    await step();
    await stage.clock.pass(name === 'heal' ? TIMEOUT_MS : TIMEOUT_MS / 2);
    await audience.look(`${board} ${name}`);
  }
  await stage.clock.until('the replays', () => {
    const { canReveal = true, isReplaying = false } = latest('round')?.round?.content ?? {};
    return canReveal && !isReplaying;
  });
  await move('reveal');
  await audience.look(`${board} reveal`);
}

/** Each classmate's answer depends only on the slide. */
async function vote({ teacher, classmates }: Course): Promise<void> {
  const { index, content } = teacher.view().slide;
  if (content.kind !== 'question' || !content.question.isOpen || content.question.kind === 'goal') return;
  const { range, choices } = content.question;
  const answer = ({ line }: Seated, place: number) => {
    const sizes = line.all('activity').at(-1).activity.exercise?.sizes ?? [choices.length];
    const choice = (range?.min ?? 0) + (randomAt(index, place) % sizes.reduce((all, size) => all * size));
    return line.request('answer', { question: line.all('question').at(-1).question.number, choice });
  };
  await stage.clock.together(() => Promise.all(classmates.map(answer)));
}

async function playLesson(course: Course, audience: Audience): Promise<void> {
  const { teacher } = course;
  for (;;) {
    await stage.clock.until('the end of the slide', () => teacher.view().notes.next.does !== 'wait');
    if (teacher.isWaiting()) await audience.takeTurn();
    await vote(course);
    await audience.look(teacher.view().notes.next.does);
    if (teacher.view().notes.next.does === 'end') return;
    await teacher.next();
  }
}

async function playClass<A extends Audience>(index: number, seat: (course: Course) => Promise<A>) {
  const round = OPENING_ROUNDS[index];
  const room = await stage.open(setupForm(setupOf(round.setup), 0));
  const { code, secret } = room.room;
  const course = { room, teacher: await teach(stage, room), classmates: [] };
  const audience = await seat(course);
  for (const name of CLASSMATES) course.classmates.push(await join(room.origin, code, name));
  await playRound(course, round, audience);
  for (const [place, lesson] of CORE_CLASSES[index].entries()) {
    // The class has played only the first round of the live class, so the others would be next.
    if (place > 0) await course.teacher.cue({ kind: 'plan-row', move: 'leave-out-earlier', item: lesson });
    await audience.startLesson(lesson, place === 0);
    await stage.clock.until(lesson, () => course.teacher.view()?.slide?.lesson.id === lesson);
    await playLesson(course, audience);
  }
  const headers = { authorization: `Bearer ${secret}` };
  const response = await fetch(`${room.origin}/api/classrooms/${code}/gradebook`, { headers });
  const { questions, students } = await response.json();
  await course.teacher.everywhere({ kind: 'end' });
  return { audience, gradebook: { questions, students } };
}

const classes = CORE_CLASSES.flatMap((_, index) =>
  sweepRow(LANGUAGES, index).map((language) => ({ number: index + 1, language })),
);

test.each(classes)(
  'class $number in $language shows no English, and earns the marks of an English class',
  async ({ number, language }) => {
    const inEnglish = await playClass(number - 1, withoutScreens);
    const { audience, gradebook } = await playClass(number - 1, (course) => Screens.open(course, language));
    expect.soft(Object.fromEntries(audience.english)).toEqual({});
    expect.soft(Object.fromEntries(audience.overflow)).toEqual({});
    expect(gradebook).toEqual(inEnglish.gradebook);
    const marks = gradebook.students.flatMap((student) => student.marks.map((mark) => mark?.final));
    expect(marks).toEqual(expect.arrayContaining([true, false]));
  },
);
