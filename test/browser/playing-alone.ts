import type { FrameLocator, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { expectNow } from '../support/browser-now.ts';
import { stepSoloClock } from '../support/solo-clock.ts';

/** Somebody who plays a live round alone, and does what the guide says. */
export class Visitor {
  readonly page: Page;
  readonly reached: (name: string) => Promise<unknown>;
  readonly phone: FrameLocator;
  readonly wall: FrameLocator;
  readonly guide: Locator;

  /** `reached` is called at each screen that is worth checking. */
  constructor(page: Page, reached: (name: string) => Promise<unknown> = () => Promise.resolve()) {
    this.page = page;
    this.reached = reached;
    this.phone = page.frameLocator('iframe[title="My node"]');
    this.wall = page.frameLocator('iframe[title=Overview]');
    this.guide = page.getByRole('region', { name: 'What to do next' });
  }

  /** Lets the class's time pass faster until something appears. */
  async until(target: Locator): Promise<void> {
    const isThere = async () => (await target.count()) > 0 || stepSoloClock(this.page).then(() => false);
    await expect.poll(isThere, { interval: 150 }).toBe(true);
  }

  async isPrompted(text: string, name: string): Promise<void> {
    await this.until(this.guide.getByText(text));
    await this.reached(name);
  }

  /** Reads a result to its end first, even one that arrives a moment after its prompt. */
  async press(name: string, clickCount = 2): Promise<void> {
    const readOn = this.guide.getByRole('button', { name: 'Read on' });
    const scroll = () =>
      readOn.evaluateAll(([button]: HTMLElement[]) => (button?.click(), button === undefined));
    await this.page.addLocatorHandler(readOn, () => expect.poll(scroll).toBe(true));
    await this.guide.getByRole('button', { name }).click({ clickCount });
    await this.page.removeLocatorHandler(readOn);
  }

  /** Steps through the slow motion that `opener` offers while the class's time passes, and returns its last headline. */
  async watchSlowMotion(screen: FrameLocator, opener: FrameLocator | Locator = screen): Promise<string> {
    await opener.getByRole('button', { name: 'Slow motion' }).last().click();
    const dialog = screen.getByRole('dialog', { name: 'Slow motion' });
    const steps = Number(/of (\d)/.exec(await dialog.getByText(/^Step 1 of/).innerText())[1]);
    // On a narrow screen, the story hides the guide.
    const status = this.page.getByLabel('What to do next').getByTestId('prompt');
    const prompt = await status.textContent();
    for (let step = 1; step < steps; step++) {
      await stepSoloClock(this.page);
      await dialog.getByRole('button', { name: 'Next' }).click();
      await dialog.getByText(`Step ${step + 1} of`).waitFor();
    }
    const headline = await dialog.getByRole('heading', { level: 3 }).innerText();
    await dialog.getByRole('button', { name: 'Done' }).click();
    await dialog.waitFor({ state: 'detached' });
    await expectNow(status.textContent()).toBe(prompt);
    return headline;
  }

  /** Predicts wrongly in the second round only. */
  async play(): Promise<void> {
    await this.warmUp();
    await this.loseTheQuorum();
    await this.splitBrain();
    await this.merge();
  }

  async playReads(): Promise<void> {
    const ask = (name: string) => this.phone.getByRole('button', { name }).click();
    await this.isPrompted('an auction’s price', 'reads welcome');
    await this.press('Start the auction');
    await this.isPrompted('Try both buttons', 'reads warm-up');
    await ask('Ask my own copy');
    await ask('Ask a majority');
    await this.isPrompted('Your own copy answers at once', 'reads warmed up');
    await this.press('Next: predict');
    await this.phone.getByText('Own copy: an old price').click();
    await this.press('Cut the network');
    await this.isPrompted('Now ask a majority', 'reads cut');
    await ask('Ask a majority');
    await this.isPrompted('Now ask your own copy', 'reads error');
    await ask('Ask my own copy');
    await this.isPrompted('Heal the partition', 'reads partition');
    await this.press('Heal the network');
    await this.isPrompted('Which of your answers were true?', 'reads healed');
    await this.press('Reveal');
    await this.isPrompted('a read is not served, or may be stale', 'reads reveal');
  }

  /** Chooses CP for prices only. */
  async playShop(): Promise<void> {
    const tap = (name: string) => this.phone.getByRole('button', { name }).click();
    await this.isPrompted('servers of an online shop', 'shop welcome');
    await this.press('Design the shop');
    for (const risk of ['see no price', 'appear late', 'sold twice', 'spent twice']) await tap(risk);
    await this.isPrompted('will run your design', 'shop designed');
    await this.press('Open the shop');
    await tap('5 stars');
    await this.isPrompted('Now cut the network', 'shop warmed up');
    await this.press('Cut the network');
    await this.isPrompted('Run all four errands', 'shop cut');
    for (const errand of ['Check the price', '4 stars', 'Headphones', 'Buy songs']) await tap(errand);
    await this.isPrompted('Heal the partition', 'shop partition');
    await this.press('Heal the network');
    await this.isPrompted('Was what the shop told you true?', 'shop healed');
    await this.press('Reveal');
    await this.isPrompted('availability for some features, and consistency for others', 'shop receipt');
    await this.press('Compare designs');
    await this.isPrompted('The costs decide', 'shop comparison');
    await this.press('Change the cost');
    await this.isPrompted('Choose CP or AP per feature', 'shop finished');
  }

  /** The last task's first plan misses its goal. */
  async playRegions(): Promise<void> {
    await this.isPrompted('You choose the cuts', 'regions welcome');
    await this.press('Start task 1');
    await this.playTask('single cut', [0]);
    await this.press('Start task 2');
    await this.playTask('fewest cuts', [0, 1, 2]);
    await this.press('Start task 3');
    await this.playTask('two leaders', [2]);
    await this.press('Try again');
    await this.playTask('two leaders', [0, 1]);
    await this.press('Compare both systems');
    await this.isPrompted('only one leader can confirm', 'regions comparison');
  }

  /** `links`: their places among the phone's buttons. */
  async playTask(goal: string, links: readonly number[]): Promise<void> {
    await this.until(this.phone.getByRole('heading', { name: goal }));
    await this.isPrompted('Make a plan', `${goal} plan`);
    for (const link of links) await this.phone.locator('[data-small-map] button').nth(link).click();
    await this.until(this.phone.getByText('Your plan is in'));
    await this.until(this.guide.getByRole('button', { name: new RegExp(`^Cut([^–]*–){${links.length}}.$`) }));
    await this.press('Cut ');
    await this.isPrompted('Bots are painting', `${goal} cut`);
    await this.isPrompted('Heal the partition', `${goal} partition`);
    await this.press('Heal the network');
    await this.isPrompted('What became of each region’s strokes?', `${goal} healed`);
    await this.press('Reveal');
    await this.until(this.phone.getByText('You only watched.'));
    await this.press('Check my plan');
    await this.until(this.phone.getByRole('heading', { name: 'Your plan' }));
    await this.reached(`${goal} checked`);
  }

  async warmUp(): Promise<void> {
    await this.isPrompted('one of 12 servers', 'welcome');
    await this.press('Start painting');
    await this.isPrompted('Tap a dotted cell', 'warm-up');
    await this.phone.getByRole('button', { name: 'Pick for me' }).click();
    await this.isPrompted('That was a write', 'warmed up');
    await this.press('Next: predict');
  }

  async predictAndPaint(round: number, prediction: string): Promise<void> {
    await this.isPrompted('Choose your prediction', `prediction ${round}`);
    await this.phone.getByText(prediction).click();
    await this.press('Cut the network');
    await this.isPrompted('Paint a few cells of this new picture', `cut ${round}`);
    for (let stroke = 0; stroke < 2; stroke++)
      await this.phone.getByRole('button', { name: 'free to paint' }).last().click();
  }

  async healAndReveal(round: number, result: string | RegExp): Promise<void> {
    await this.isPrompted(
      round === 1 ? 'This is a network partition' : 'Heal the partition',
      `partition ${round}`,
    );
    await this.press('Heal the network');
    await this.isPrompted('What became of your strokes?', `healed ${round}`);
    await this.press('Reveal');
    await this.until(this.phone.getByRole('heading', { name: result }));
  }

  async loseTheQuorum(): Promise<void> {
    await this.predictAndPaint(1, 'Somebody waits or is not served');
    await this.healAndReveal(1, /refused|unanswered/);
    await this.isPrompted('gave up availability', 'reveal 1');
    await this.press('Next round');
  }

  async splitBrain(): Promise<void> {
    await this.predictAndPaint(2, 'One of you is told at once that it’s taken');
    await this.healAndReveal(2, 'You lost');
    await this.isPrompted('gave up consistency', 'reveal 2');
    await this.press('Next round');
  }

  async merge(): Promise<void> {
    await this.predictAndPaint(3, 'Both get it, and both keep it');
    await this.healAndReveal(3, 'Somebody else owns');
    await this.isPrompted('somebody has to choose', 'reveal 3');
    await this.press('Merge with your rival');
    await this.isPrompted('Choose who keeps the cell', 'rival');
    await this.phone.getByRole('button', { name: 'I keep it' }).click();
    await this.isPrompted('Let a rule settle', 'agreed');
    await this.press('Choose a rule');
    await this.isPrompted('Pick a rule', 'rules');
    await this.phone.getByText('The last painter').click();
    await this.press('Apply the rule');
    await this.isPrompted('The copies agree again', 'merged');
    await this.press('Compare three systems');
    await this.isPrompted('The CAP theorem', 'comparison');
  }
}
