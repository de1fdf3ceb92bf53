import type { Locator, Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { type BrowserClass, openNode } from './browser.ts';
import { join } from './browser-line.ts';
import type { SteppedStage } from './browser-stepped.ts';
import { endClass, healNetwork, openTab } from './dashboard.ts';

const NAMES = ['Ada', 'Grace', 'Barbara', 'Radia', 'Frances'];

/** A class of five, every node a student's, ended with the test. Group A has n1 and n2, B the others. */
export class Lesson {
  readonly room: BrowserClass;
  readonly consolePage: Page;
  readonly wall: Page;
  readonly #phones: ReadonlyMap<string, Page>;

  private constructor(room: BrowserClass, consolePage: Page, wall: Page, phones: ReadonlyMap<string, Page>) {
    this.room = room;
    this.consolePage = consolePage;
    this.wall = wall;
    this.#phones = phones;
  }

  /** Only the students at `phoneNodes` get a page, because each costs seconds. The others are sockets. */
  static async start(stage: SteppedStage, system: string, phoneNodes: readonly string[]): Promise<Lesson> {
    const room = await stage.open({ system, nodes: NAMES.length, groups: 2, seed: 7 });
    onTestFinished(() => room.close());
    const students = await stage.clock.during(
      'the class to join',
      Promise.all(NAMES.map((name) => join(room.origin, room.room.code, name))),
    );
    const phones = students
      .filter(({ node }) => phoneNodes.includes(node))
      .map(async (student): Promise<[string, Page]> => [student.node, await room.moveToPhone(student)]);
    const [consolePage, wall, ...pages] = await Promise.all([room.console(), room.wall(), ...phones]);
    await consolePage.getByText(`${NAMES.length} of ${NAMES.length} here`).waitFor();
    return new Lesson(room, consolePage, wall, new Map(pages));
  }

  /** The phone of the student whose node this is. */
  at(node: string): Page {
    const page = this.#phones.get(node);
    if (page === undefined) throw new Error(`${node} has no phone`);
    return page;
  }

  get phones(): readonly Page[] {
    return [...this.#phones.values()];
  }

  /** Turns the pace down until people can follow within a timeout of the system, or up until it is over soon. */
  async pace(wanted: '1/5' | '10×'): Promise<void> {
    const group = (await openTab(this.consolePage, 'Advanced')).getByRole('group', { name: 'Pace' });
    const turn = group.getByRole('button', { name: wanted === '10×' ? 'Faster' : 'Slower' });
    for (;;) {
      const shown = await group.locator('output').innerText();
      if (shown === wanted) return;
      await turn.click();
      await group.getByText(shown, { exact: true }).waitFor({ state: 'detached' });
    }
  }

  /** Cuts the two groups apart in the picture. */
  async cut(): Promise<void> {
    await this.#tube('up').focus();
    await this.consolePage.keyboard.press('Enter');
    await this.#tube('cut').waitFor({ state: 'attached' });
  }

  async isolate(node: string): Promise<void> {
    await openTab(this.consolePage, 'Cut');
    const section = this.consolePage.locator('section', { hasText: 'Isolate one node' }).last();
    await section.getByLabel('Node').selectOption(node);
    await section.getByRole('button', { name: 'Isolate', exact: true }).click();
    await this.consolePage.getByText(`Isolated ${node}`).first().waitFor();
  }

  async heal(): Promise<void> {
    await healNetwork(this.consolePage);
    await openTab(this.consolePage, 'Cut');
    await this.consolePage.getByText('No faults').first().waitFor();
  }

  /** Waits until a fact of the inside of a node reads so, which only the console sees. */
  async inspect(node: string, fact: string, text: string): Promise<void> {
    const panel = await openTab(this.consolePage, 'Node');
    await panel.getByLabel('Node', { exact: true }).selectOption(node);
    await panel.locator(`dt:text-is("${fact}") + dd`).getByText(text, { exact: true }).waitFor();
  }

  /** Waits until the wall says so. */
  async wallSays(text: RegExp): Promise<void> {
    await this.wall.getByText(text).first().waitFor();
  }

  /** The judge's list for the ended class, in a browser of its own that has replayed it as the server did. */
  async judged(): Promise<Locator> {
    await endClass(this.consolePage);
    const page = await this.room.page(`/replay/${this.room.room.id}?tools`, {
      viewport: { width: 1440, height: 900 },
    });
    await page.getByText('All recorded digests match.').waitFor();
    await page.keyboard.press('End');
    await page.getByRole('radio', { name: 'Judge' }).check();
    return page.getByRole('region', { name: 'Judge' }).getByRole('listitem');
  }

  #tube(state: 'up' | 'cut'): Locator {
    return this.consolePage.getByRole('button', {
      name: new RegExp(`^Links between Group A and Group B: ${state}`),
    });
  }
}

/** The value that a student's node holds under a key, once it reads so. */
export async function holds(page: Page, text: string): Promise<void> {
  const data = page.getByRole('region', { name: 'Your copy' });
  await data.getByText(text, { exact: true }).first().waitFor();
}

/** Sets options of what the student does next. */
export async function choose(page: Page, set: (form: Locator) => Promise<unknown>): Promise<void> {
  await openNode(page);
  const form = page.getByRole('region', { name: 'Run an operation' });
  const toggle = form.getByRole('button', { name: 'Options' });
  await toggle.click();
  await set(form);
  await toggle.click();
}
