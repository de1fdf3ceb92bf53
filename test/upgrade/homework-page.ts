import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';

const TIMEOUT_MS = 150_000;

/** Just wide enough to show the wall and a phone side by side. */
export const SMALL_LAPTOP = { viewport: { width: 900, height: 640 }, reducedMotion: 'reduce' } as const;

/** A student's homework in a browser. */
export class HomeworkPage {
  constructor(readonly page: Page) {}

  get wall() {
    return this.page.getByRole('region', { name: 'Wall' });
  }

  /** The card, decision or question that the lesson is waiting for. */
  get task() {
    const phone = this.page.locator('iframe.waited-for:visible').first().contentFrame();
    return phone
      .getByRole('region', { name: 'Your turn' })
      .or(phone.getByRole('main', { name: 'Your decision' }))
      .or(phone.locator('section[aria-labelledby=question]'));
  }

  /** Plays until a phone has a task on the slide with this caption. */
  playUntilTask(caption: string): Promise<void> {
    const slide = this.wall.filter({ hasText: caption });
    return this.#playUntil(async () => (await slide.isVisible()) && this.task.isVisible());
  }

  /** Plays to the end, and leaves the lesson for the list of results. */
  async finish(): Promise<void> {
    const finish = this.page.getByRole('button', { name: 'Finish', exact: true });
    await this.#playUntil(() => finish.isVisible());
    await finish.click();
  }

  async saveResultFile(): Promise<string> {
    const download = this.page.waitForEvent('download');
    await this.page.getByRole('button', { name: 'Save result file' }).click();
    return (await download).path();
  }

  /** Takes the first option of every task, and presses Next between them. */
  async #playUntil(isDone: () => Promise<boolean>): Promise<void> {
    const next = this.page.locator('footer').getByRole('button', { name: 'Next', disabled: false });
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      // Looked up before `isDone`, so that a task which arrives between the two is left open.
      const target = (await this.task.isVisible()) ? this.task.getByRole('button').first() : next;
      if (await isDone()) return;
      if (performance.now() > deadline) throw new Error(`stuck at: ${await this.page.innerText('body')}`);
      // The page may move on between looking and clicking.
      if (await target.isVisible()) await target.click({ timeout: 1000 }).catch(() => undefined);
      await sleep(200);
    }
  }
}
