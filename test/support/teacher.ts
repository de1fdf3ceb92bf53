import { setTimeout } from 'node:timers/promises';
import type { CDPSession, Locator, Page } from 'playwright-core';

type Point = { readonly x: number; readonly y: number };
type Box = Point & { readonly width: number; readonly height: number };

const REST_MS = 150;
/** Chromium counts a quicker second tap as a double tap, whose second half the console ignores. */
const DOUBLE_TAP_MS = 600;

const centre = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

/** Uses the console with a mouse, or with a finger if the page has a touch screen, and counts presses and gestures. */
export class Teacher {
  presses = 0;
  #tappedAt = -Infinity;
  readonly #page: Page;
  readonly #touchScreen: CDPSession | null;

  private constructor(page: Page, touchScreen: CDPSession | null) {
    this.#page = page;
    this.#touchScreen = touchScreen;
  }

  static async at(page: Page): Promise<Teacher> {
    const hasTouch = await page.evaluate(() => navigator.maxTouchPoints > 0);
    return new Teacher(page, hasTouch ? await page.context().newCDPSession(page) : null);
  }

  node(id: string): Locator {
    return this.#page.getByRole('button', { name: new RegExp(`^${id}, `) });
  }

  /** The nodes of a group. */
  group(name: string): Locator {
    return this.#page.getByRole('button', { name: new RegExp(`^n\\d+, .*Group ${name}`) });
  }

  async press(target: Locator): Promise<void> {
    this.presses++;
    await target.click({ trial: true });
    if (this.#touchScreen === null) return target.click();
    await setTimeout(Math.max(0, this.#tappedAt + DOUBLE_TAP_MS - performance.now()));
    await target.tap();
    this.#tappedAt = performance.now();
  }

  /** A short, slightly slanted stroke down the gap between two groups that are side by side. */
  async swipeBetween(left: string, right: string): Promise<void> {
    const [before, after] = [await this.#boxes(this.group(left)), await this.#boxes(this.group(right))];
    const x =
      (Math.max(...before.map(({ x, width }) => x + width)) + Math.min(...after.map(({ x }) => x))) / 2;
    const y = before.reduce((sum, box) => sum + centre(box).y, 0) / before.length;
    await this.#stroke([-2, -1, 0, 1, 2].map((step) => ({ x: x + step, y: y + 40 * step })));
  }

  async circle(node: string): Promise<void> {
    const box = await this.#box(this.node(node));
    const { x, y } = centre(box);
    const corners = [-1, 1, 1, -1, -1].map((side, i) => ({
      x: x + side * (box.width / 2 + 30),
      y: y + (i === 2 || i === 3 ? 1 : -1) * (box.height / 2 + 30),
    }));
    await this.#stroke(corners);
  }

  async drag(node: string, onto: string): Promise<void> {
    const [from, to] = [centre(await this.#box(this.node(node))), centre(await this.#box(this.node(onto)))];
    await this.#stroke([from, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to]);
  }

  /** Taps a little beside the drawn partition. */
  async tapCut(): Promise<void> {
    const { x, y } = centre(await this.#box(this.#page.locator('[data-partition]').first()));
    this.presses++;
    await (this.#touchScreen === null
      ? this.#page.mouse.click(x + 8, y)
      : this.#page.touchscreen.tap(x + 8, y));
  }

  async #box(target: Locator): Promise<Box> {
    const [box] = await this.#boxes(target);
    if (box === undefined) throw new Error(`${String(target)} has gone`);
    return box;
  }

  /** Measures once the stage has been laid out. */
  async #boxes(targets: Locator): Promise<Box[]> {
    await this.#page.locator('[data-stage].ready').waitFor();
    await targets.first().waitFor();
    return targets.evaluateAll(async (elements) => {
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
      return elements.map((element) => element.getBoundingClientRect().toJSON() as Box);
    });
  }

  async #stroke(points: readonly Point[]): Promise<void> {
    this.presses++;
    const { mouse } = this.#page;
    const touch = this.#touchScreen;
    for (const [i, point] of points.entries()) {
      if (touch !== null) {
        await touch.send('Input.dispatchTouchEvent', {
          type: i === 0 ? 'touchStart' : 'touchMove',
          touchPoints: [point],
        });
      } else {
        await mouse.move(point.x, point.y);
        if (i === 0) await mouse.down();
      }
    }
    // Chromium takes a finger that leaves at speed for a fling, and swallows the tap that follows.
    if (touch !== null) await setTimeout(REST_MS);
    await (touch === null
      ? mouse.up()
      : touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }));
  }
}
