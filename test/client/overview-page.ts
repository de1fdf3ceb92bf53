/* What a teacher does in the console's overview. */
import { fireEvent, render, screen, within } from '@testing-library/svelte';
import LazyOverview from '#client/src/pages/console/panels/overview/LazyOverview.svelte';
import '#client/src/pages/console/panels/overview/Overview.svelte';
import type { PlannedClass } from './planned-class.ts';

export class OverviewPage {
  readonly #planned: PlannedClass;

  constructor(planned: PlannedClass) {
    this.#planned = planned;
    render(LazyOverview, { classroom: planned.classroom });
  }

  get isOpen(): boolean {
    return screen.queryByRole('dialog', { name: 'Overview' }) !== null;
  }

  async open(): Promise<void> {
    this.#planned.classroom.overlay = 'overview';
    do await this.#planned.pass();
    while (!this.isOpen);
  }

  /** What a screen reader says of each tile of a meeting, without the one that ends it. */
  tiles(meeting: string | RegExp = 'This meeting'): string[] {
    const tiles = screen.getByRole('list', { name: meeting }).querySelectorAll('[data-tile]');
    return [...tiles]
      .map((tile) => tile.getAttribute('aria-label'))
      .filter((name) => !name.startsWith('End'));
  }

  /** The buttons of the open menu. */
  get moves(): string[] {
    return within(screen.getByRole('group'))
      .queryAllByRole('button')
      .map((button) => button.textContent.trim());
  }

  /** Opens the overview if it is closed, and presses these buttons in turn. */
  async press(...names: (string | RegExp)[]): Promise<void> {
    if (!this.isOpen) await this.open();
    for (const name of names) {
      await fireEvent.click(screen.getByRole('button', { name }));
      await this.#planned.settle(Promise.resolve());
    }
  }
}
