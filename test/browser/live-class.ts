import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { randomBelow, randomAt } from '#shared/base/random.ts';
import { stencilCells, stencilOf } from '#shared/boards/canvas/stencils.ts';
import { PHONE, type BrowserClass } from '../support/browser.ts';
import { join, type Seated } from '../support/browser-line.ts';
import type { SteppedStage } from '../support/browser-stepped.ts';
import type { ControlGroup } from '../support/dashboard.ts';
import { inPseudoLanguage, pseudo } from '../support/pseudo-language.ts';
import { Teacher } from '../support/teacher.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const WALL = { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' } as const;

const CATCH_UP_MS = 8000;

type Options = {
  /** Including the one whose phone is a page. */
  readonly students: number;
  readonly phone: BrowserContextOptions;
  readonly isPseudoLanguage?: boolean;
  /** The ID of the round that the class opens with. */
  readonly round?: string;
};

/** A live class from the start page: the console, the wall and one phone are pages, and the other students sockets. */
export class LiveClass {
  stage: SteppedStage;
  opened: BrowserClass;
  teacher: Teacher;
  console: Page;
  wall: Page;
  phone: Page;
  students: Seated[];
  #isPseudoLanguage = false;
  #draws = 0;

  static async open(stage: SteppedStage, options: Options): Promise<LiveClass> {
    const live = new LiveClass();
    await live.#open(stage, options);
    return live;
  }

  /** What the other students' phones are told about the round. */
  get round() {
    return this.students[0].line.all('painting').at(-1).painting;
  }

  /** Matches this English text in the class's language. */
  text(english: string, exact = false): string | RegExp {
    return this.#isPseudoLanguage ? pseudo(english, { exact }) : english;
  }

  button(page: Page, name: string): Locator {
    return page.getByRole('button', { name: this.text(name), exact: !this.#isPseudoLanguage }).last();
  }

  heading(page: Page, name: string): Promise<void> {
    return page.getByRole('heading', { name: this.text(name) }).waitFor();
  }

  shows(page: Page, text: string): Promise<void> {
    return page.getByText(this.text(text)).first().waitFor();
  }

  /** The student taps something that sends a request. */
  tap(target: Locator): Promise<void> {
    return this.stage.clock.request(() => target.tap());
  }

  /** The teacher presses a button on the console. */
  async press(name: string): Promise<void> {
    await this.button(this.console, name).click();
  }

  /** Heals, and gives the copies time to catch up. */
  async heal(gesture = () => this.press('Heal the network')): Promise<void> {
    await this.stage.clock.request(gesture);
    await this.stage.clock.pass(CATCH_UP_MS);
  }

  /** Presses a button behind “All controls”, and leaves them closed. `then` answers a dialog that it opens. */
  async pressInAllControls(group: ControlGroup, name: string, then?: () => Promise<void>): Promise<void> {
    await this.press('All controls');
    await this.console.getByRole('tab', { name: this.text(group) }).click();
    await this.press(name);
    await then?.();
    await this.press('All controls');
  }

  /** A second console of the class, which presents on its own screen. */
  async openOneScreen(): Promise<Page> {
    const storageState = await this.console.context().storageState();
    const address = new URL(this.console.url()).pathname;
    const page = await this.opened.page(this.#isPseudoLanguage ? inPseudoLanguage(address) : address, {
      ...LAPTOP,
      storageState,
    });
    await this.button(page, 'Present on this screen').click();
    return page;
  }

  /** The other students answer the open question with these choices in turn. */
  async othersVote(...choices: number[]): Promise<void> {
    const questionOf = ({ line }: Seated) => line.all('question').at(-1)?.question;
    await expect.poll(() => this.students.every((one) => questionOf(one)?.is === 'open')).toBe(true);
    const vote = (student: Seated, i: number) =>
      student.line.request('answer', {
        question: questionOf(student).number,
        choice: choices[i % choices.length],
      });
    await this.stage.clock.together(() => Promise.all(this.students.map(vote)));
  }

  /** The other students finish their stencils at random, as far as their strokes go. B begins with `wanted`. */
  async othersPaint(wanted: readonly number[]): Promise<void> {
    const { picture, budget } = this.round;
    const left = Object.fromEntries(
      ['A', 'B', 'C'].map((group) => [
        group,
        stencilCells(stencilOf(group), picture.size).filter((cell) => !wanted.includes(cell)),
      ]),
    );
    const first = { A: [], B: [...wanted], C: [] };
    const paintOnce = async () => {
      for (const { line } of this.students) {
        const { group } = line.all('class').at(-1);
        const cells = first[group].length > 0 ? first[group] : left[group];
        const [cell] = cells.splice(randomBelow(randomAt(3, this.#draws++), Math.max(1, cells.length)), 1);
        if (cell !== undefined)
          expect(await line.request('paint', { picture: picture.number, cell })).toEqual({ ok: true });
      }
    };
    for (let stroke = 0; stroke < budget; stroke++) await this.stage.clock.together(paintOnce);
  }

  async #open(
    stage: SteppedStage,
    { students, phone, isPseudoLanguage = false, round = 'live-class' }: Options,
  ): Promise<void> {
    const opened = await stage.open({ system: 'single-copy', nodes: 2 });
    [this.stage, this.opened, this.#isPseudoLanguage] = [stage, opened, isPseudoLanguage];
    const open = (address: string, context: BrowserContextOptions) =>
      opened.page(isPseudoLanguage ? inPseudoLanguage(address) : address, context);
    this.console = await open(`/lesson/${round}`, LAPTOP);
    this.teacher = await Teacher.at(this.console);
    await this.console.getByRole('button', { name: this.text('Teach') }).click();
    await this.shows(this.console, 'Join this class');
    const code = /console\/([^#/?]+)/.exec(this.console.url())[1];
    // The first to join is in A, the minority.
    this.phone = await open(`/j/${code}`, { ...PHONE, hasTouch: true, ...phone });
    await this.phone.getByLabel(this.text('Your name')).fill('Student 0');
    await this.button(this.phone, 'Join').click();
    await this.heading(this.phone, 'Get ready to paint');
    this.students = await stage.clock.together(() =>
      Promise.all(
        Array.from({ length: students - 1 }, (_, i) => join(opened.origin, code, `Student ${i + 1}`)),
      ),
    );
    this.wall = await open(`/screen/${code}`, WALL);
  }
}
