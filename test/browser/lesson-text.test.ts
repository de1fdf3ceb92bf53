import type { Page } from 'playwright-core';
import { beforeEach, expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { withArabic } from '../support/arabic-lesson.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const UNTRANSLATED = /^words\.(?:choices\[0\]|explains|term\.definition)$/;

const lesson = withArabic('05-both-said-yes', UNTRANSLATED);

/** Collects the text that is marked with another language or direction than its letters have. */
class Audit {
  /** By text: where it was first seen. */
  readonly mismarked: Record<string, string> = {};
  readonly arabicPages = new Set<string>();

  async look(name: string, page: Page): Promise<void> {
    const { mismarked, hasArabic } = await page.evaluate(findMismarked);
    for (const text of mismarked) this.mismarked[text] ??= name;
    if (hasArabic) this.arabicPages.add(name);
  }
}

/** Runs in the page. It includes what only screen readers get, such as announcements. */
function findMismarked(): { mismarked: string[]; hasArabic: boolean } {
  const scripts = [
    { letters: /\p{Script=Arabic}/u, writing: 'ar rtl' },
    { letters: /\b[A-Za-z]{3,}\b/, writing: 'en ltr' },
  ];
  const mismarked = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode() !== null) {
    const { parentElement: element, textContent: text } = walker.currentNode;
    if (element.closest('script, style, noscript, option') !== null) continue;
    const writing = `${element.closest('[lang]').getAttribute('lang')} ${getComputedStyle(element).direction}`;
    if (scripts.some((script) => script.letters.test(text) && script.writing !== writing))
      mismarked.push(`${writing} in ${element.localName}.${element.classList[0] ?? ''}: ${text.trim()}`);
  }
  return { mismarked, hasArabic: scripts[0].letters.test(document.body.textContent) };
}

const stage = new SteppedStage();
beforeEach(() => stage.keepNarration());

test.each([
  ['a prediction', lesson],
  ['an exercise and named nodes', withArabic('36-could-one-copy', UNTRANSLATED)],
])(
  'in class and in the story, an Arabic lesson with %s has its direction, and English keeps its own',
  async (_, taught) => {
    const opened = await stage.open({ lesson: taught, language: 'ar' });
    const phone = await opened.student('Ada');
    const wall = await opened.wall();
    const console = await opened.page(opened.room.consoleUrl, { viewport: { width: 1366, height: 768 } });
    const teacher = await teach(stage, opened);
    const audit = new Audit();

    for (;;) {
      await stage.clock.until('the end of the slide', () => teacher.view().notes.next.does !== 'wait');
      const { slide, notes } = teacher.view();
      await wall.locator(`[data-slide="${slide.index}"]`).waitFor();
      const choice = phone.locator('section ol button:enabled').last();
      if (await choice.isVisible()) await stage.clock.request(() => choice.click());
      for (const [name, page] of Object.entries({ wall, phone, console })) await audit.look(name, page);
      if (notes.next.does === 'end') break;
      await teacher.next();
    }
    await teacher.everywhere({ kind: 'end' });
    await wall.getByRole('heading', { name: /learned/ }).waitFor();
    await audit.look('ending', wall);
    await phone.getByRole('list', { name: 'Chapters' }).waitFor();
    await audit.look('story', phone);

    expect(audit.mismarked).toEqual({});
    expect([...audit.arabicPages]).toEqual(['wall', 'phone', 'console', 'ending', 'story']);
  },
);

test('so it has in homework, in print and in an embedded slide', async () => {
  const open = async (parameters: string): Promise<Page> => {
    const page = await stage.newPage({ viewport: { width: 390, height: 664 } });
    const fragment = fileFragment(lesson).replace('#', `#lang=ar&${parameters}&`);
    await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html${fragment}`);
    return page;
  };
  const audit = new Audit();

  const deck = await open('slides');
  await deck.getByLabel('Lecture notes').check();
  await deck.locator('[data-page-number]').first().waitFor();
  await audit.look('print', deck);

  const embed = await open('slide=question');
  await embed.getByRole('heading', { level: 2 }).first().waitFor();
  await audit.look('embed', embed);

  const homework = await open('play');
  const player = new HomeworkPage(homework);
  await player.playUntil(async () => {
    await audit.look('homework', homework);
    return homework.locator('main[data-kind=summary]').isVisible();
  });

  expect(audit.mismarked).toEqual({});
  expect([...audit.arabicPages]).toEqual(['print', 'embed', 'homework']);
});
