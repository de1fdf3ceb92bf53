import type { Locator, Page } from 'playwright-core';

const ARROW =
  '<path d="M8 8v58l15-13 10 23 11-5-10-22h20z" fill="#111827" stroke="#fff" stroke-width="4" stroke-linejoin="round"/>';
const RING = '<circle r="38" fill="#facc1540" stroke="#eab308" stroke-width="8"/>';

/** Scripts are type-checked without the DOM, so code for the page is text. */
const LAYER = "document.getElementById('filmed-pointer')";

/** A large mouse pointer that is drawn into a page, because screenshots leave out the real one. */
export class FilmedPointer {
  readonly #page: Page;

  static async aimAt(target: Locator): Promise<FilmedPointer> {
    const box = await target.boundingBox();
    if (box === null) throw new Error(`Cannot point at ${target.toString()}: it is not visible.`);
    await target.page().evaluate(`{
      document.body.insertAdjacentHTML('beforeend', '<svg id="filmed-pointer"></svg>');
      ${LAYER}.style.cssText = 'position:fixed;z-index:1000;overflow:visible;pointer-events:none';
      ${LAYER}.style.left = '${box.x + box.width / 2}px';
      ${LAYER}.style.top = '${box.y + box.height / 2}px';
    }`);
    return new FilmedPointer(target.page());
  }

  private constructor(page: Page) {
    this.#page = page;
  }

  /** `distance`: pixels below and to the right of the target. */
  async show(distance: number): Promise<void> {
    await this.#draw(`<g transform="translate(${distance} ${distance})">${ARROW}</g>`);
  }

  async showPress(): Promise<void> {
    await this.#draw(RING + ARROW);
  }

  async remove(): Promise<void> {
    await this.#page.evaluate(`${LAYER}.remove()`);
  }

  async #draw(shapes: string): Promise<void> {
    await this.#page.evaluate(`${LAYER}.innerHTML = ${JSON.stringify(shapes)}`);
  }
}
