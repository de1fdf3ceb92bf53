import type { FrameLocator, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

type Console = Page | FrameLocator;

export type ControlGroup = 'Faults' | 'Time' | 'People' | 'Analysis';

const DRAWER_OF = {
  Cut: ['Faults', 'More faults'],
  Node: ['Faults', 'More faults'],
  Advanced: ['Faults', 'More faults'],
  Students: ['People', 'Student list'],
  Judge: ['Analysis', 'Check this run'],
  Requests: ['Analysis', 'Check this run'],
} as const;

/** Opens the console's second level, unless it is open. `name` is the button's label in the page's language. */
export async function showAllControls(page: Console, name: string | RegExp = 'All controls'): Promise<void> {
  const button = page.getByRole('button', { name }).and(page.locator('[aria-expanded]'));
  await button.waitFor();
  if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
}

/** Opens “All controls”, and chooses one of its groups. */
export async function showControlGroup(page: Console, group: ControlGroup): Promise<void> {
  const tab = page.getByRole('tab', { name: group, exact: true });
  await tab
    .or(page.getByRole('button', { name: 'All controls' }))
    .first()
    .waitFor();
  // Played alone, the console always shows its controls.
  if (!(await tab.isVisible())) await showAllControls(page);
  await tab.click();
}

const CONTROLS =
  ':is(button, a[href], input, select, textarea, summary):not([data-stage] *, [data-wall] *, [data-questions] *)';
const CONTROL_LIMITS = [
  // The large button, Back, Overview, All controls and the menu, and three others.
  { part: 'console', selector: `${CONTROLS}:not([data-map] *)`, limit: 8 },
  // Other faults, and the links between three groups.
  { part: 'map', selector: `[data-map] ${CONTROLS}`, limit: 4 },
];

/** Limits the controls on the console's first level. Gestures on the picture and students' questions are not counted. */
export async function expectFewControls(page: Page, screen = ''): Promise<void> {
  for (const { part, selector, limit } of CONTROL_LIMITS) {
    const names = await page.locator(selector).filter({ visible: true }).allInnerTexts();
    expect(names.length, `${screen} (${part}): ${names.join(', ')}`).toBeLessThanOrEqual(limit);
  }
}

/** A console that presents on its own screen has the wall's text, and beside it only the labels of its controls. */
export async function expectSameAsWall(oneScreen: Page, wall: Page, screen = ''): Promise<void> {
  // A cluster's picture labels as many messages as its box has room for, so its description stands for its text.
  const textOf = (page: Page) =>
    page
      .locator('[data-wall]')
      .evaluate((root: HTMLElement) =>
        [...root.querySelectorAll<HTMLElement>('[data-stage] .picture[role=img]')].reduce(
          (text, picture) => text.replace(picture.innerText.trim(), () => picture.ariaLabel),
          root.innerText,
        ),
      )
      // The buttons leave one screen less height, so its lines may break elsewhere.
      .then((text) => text.replace(/\s+/g, ' '));
  const difference = async () => {
    const [own, walls] = await Promise.all([textOf(oneScreen), textOf(wall)]);
    return own === walls && own !== '' ? null : { own, walls };
  };
  await expect.poll(difference, { message: screen, timeout: 15_000 }).toBeNull();
  const prose = () =>
    oneScreen
      .locator('body :not([data-wall] *, button, button *, label, .unseen, .unseen *, dialog, dialog *)')
      .filter({ visible: true })
      .evaluateAll((elements) =>
        elements.flatMap(({ childNodes }) =>
          [...childNodes].flatMap((node) => (node instanceof Text && node.data.trim()) || []),
        ),
      );
  // A page that has fallen behind reconnects, and says so for a few seconds.
  await expect.poll(prose, { message: screen, timeout: 15_000 }).toEqual([]);
}

/** Every word and number on the wall must be in the console's picture, at least as often. */
export async function expectWallOnConsole(page: Page, wall: Page, screen = ''): Promise<void> {
  const wordsOf = (shown: Page) =>
    shown.locator('[data-wall]').evaluate((root: HTMLElement) => {
      // Only a wall on a page of its own has a switch for sound, and a heading for screen readers.
      const own = [...root.querySelectorAll<HTMLElement>('kbd, h1.unseen')];
      const words = root.innerText.split(/\s+/);
      for (const word of own.flatMap(({ innerText }) => innerText.split(/\s+/)))
        if (words.includes(word)) words.splice(words.indexOf(word), 1);
      return words.filter((word) => word !== '');
    });
  const missing = async () => {
    const [own, walls] = await Promise.all([wordsOf(page), wordsOf(wall)]);
    if (walls.length === 0) return ['(the wall is blank)'];
    return walls.filter((word) => !own.includes(word) || own.splice(own.indexOf(word), 1).length === 0);
  };
  await expect.poll(missing, { message: screen, timeout: 15_000 }).toEqual([]);
}

export function largeButton(page: Console): Locator {
  return page
    .getByRole('group', { name: /^(Lesson|Round) controls$/ })
    .getByRole('button')
    .last();
}

export function notesOf(page: Console): Locator {
  return page.getByRole('region', { name: 'Your notes' });
}

/** Opens one of the students' questions in the notes, and tries it. */
export async function tryWhatIf(page: Console, question: string): Promise<void> {
  await notesOf(page).getByText(question).click();
  await page.getByRole('button', { name: `Try it: ${question}` }).click();
}

/** Opens a tab of one of the console's drawers, and returns its panel. */
export async function openTab(page: Console, tab: keyof typeof DRAWER_OF): Promise<Locator> {
  const [group, name] = DRAWER_OF[tab];
  const drawer = page.getByRole('button', { name, exact: true });
  await drawer
    .or(page.getByRole('tab', { name: group, exact: true }))
    .or(page.getByRole('button', { name: 'All controls' }))
    .first()
    .waitFor();
  // The console of a class that has ended has only one level.
  if (!(await drawer.isVisible())) await showControlGroup(page, group);
  await drawer.waitFor();
  if ((await drawer.getAttribute('aria-expanded')) === 'false') await drawer.click();
  await page.getByRole('tab', { name: tab, exact: true }).click();
  return page.getByRole('tabpanel', { name: tab });
}

/** Presses a button or follows a link in the console's menu. */
export async function fromMenu(page: Console, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  const menu = page.getByRole('dialog', { name: 'Menu' });
  const exactly = { name, exact: true };
  await menu.getByRole('button', exactly).or(menu.getByRole('link', exactly)).click();
}

/** Follows the link with which the class's settings lead back to the console. */
export async function askToEndClass(page: Page): Promise<void> {
  const url = new URL(page.url());
  url.searchParams.set('end', '');
  await page.goto(url.href);
}

export async function endClass(page: Console): Promise<void> {
  // A class that is played alone has its console in a frame, and no settings.
  await ('goto' in page ? askToEndClass(page) : fromMenu(page, 'End class'));
  await page.getByRole('button', { name: 'End the class' }).click();
}

/** Cuts two groups apart with the console's button, and waits until the console shows it. */
export async function cutNetwork(page: Console): Promise<void> {
  await page.getByRole('button', { name: 'Cut the network' }).click();
  await page.getByRole('button', { name: 'Heal the network' }).waitFor();
}

export async function healNetwork(page: Console): Promise<void> {
  await page.getByRole('button', { name: 'Heal the network' }).click();
  await page.getByRole('button', { name: 'Heal the network' }).waitFor({ state: 'detached' });
}
