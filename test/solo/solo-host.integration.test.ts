import { expect, test } from 'vitest';
import { platform } from '#server/platform/browser.ts';
import { platform as native } from '#server/platform/node.ts';
import { readRecording } from '#shared/recording/read.ts';
import { CARD_TIMEOUT_MS } from '#shared/teaching/progress/next-action.ts';
import { SoloTab } from './solo-tab.ts';

const LESSON = { lesson: '01-who-may-write' };

test('a reload in the middle of a scene resumes at the same card, with the vote', async () => {
  const first = await SoloTab.open(LESSON);
  await first.play(1, () => first.slide.section === 'run' && first.cards.length > 0);

  const second = await SoloTab.open(LESSON, first.chunks);
  await second.until(() => second.cards.length > 0);
  expect(second.keys).toEqual(first.keys);
  expect([second.slide.index, second.cards]).toEqual([first.slide.index, first.cards]);

  await second.play(0);
  expect((await second.questions()).map(({ mine }) => mine)).toEqual([[1], [0]]);
  const { classroom } = JSON.parse(await second.get(`/api/classrooms/${second.keys.code}`));
  expect(readRecording(await second.get(`/api/recordings/${classroom}`)).damage).toBeNull();
  expect(second.errors).toEqual([]);
});

test('no bot decides for a student who returns the next day, even with slow storage', async () => {
  const boxOffice = { lesson: '31-box-office' };
  const first = await SoloTab.open(boxOffice, [], { isRehearsal: true });
  await first.play(0, () => first.decisions.every((id) => id !== undefined));
  await first.clock.pass(5000);

  const date = first.clock.wall() + 24 * 3_600_000;
  const second = await SoloTab.open(boxOffice, first.chunks, { date, writeMs: 100 });
  await second.clock.pass(5000);
  expect(second.decisions).toEqual(first.decisions);
  expect(second.errors).toEqual([]);
});

test('a card waits for as long as the student needs', async () => {
  const tab = await SoloTab.open(LESSON);
  await tab.play(0, () => tab.cards.length > 0);
  const { cards } = tab;
  await tab.clock.pass(2 * CARD_TIMEOUT_MS);
  expect(tab.cards).toEqual(cards);
});

test('a class whose opening was interrupted is opened again', async () => {
  const first = await SoloTab.open(LESSON);
  const second = await SoloTab.open(
    LESSON,
    first.chunks.filter(({ file }) => file !== 'keys'),
  );
  expect(second.keys.code).not.toBe(first.keys.code);
  expect(second.slide.content).toMatchObject({ kind: 'lobby', students: first.phones.length });
});

test('an invalid lesson is refused with the reason, and nothing is stored', async () => {
  const tab = await SoloTab.open({ lesson: 'no-such-lesson' });
  expect(tab.failure).toMatchObject({ isRefused: true, message: expect.stringContaining('no-such-lesson') });
  expect(tab.chunks).toEqual([]);
});

test('the browser hashes, compares and draws as Node does', () => {
  const [ours, theirs] = [platform, native].map(({ createSha256 }) => {
    const hash = createSha256();
    for (const text of ['grüße ', '🙂']) hash.update(text);
    return [...hash.digest()];
  });
  expect(ours).toEqual(theirs);
  const same = (a: number[], b: number[]) => platform.timingSafeEqual(Uint8Array.from(a), Uint8Array.from(b));
  expect([same([1, 2], [1, 2]), same([1, 2], [1, 3]), same([0, 2], [1, 2])]).toEqual([true, false, false]);
  expect(new Set(Array.from({ length: 300 }, () => platform.randomInt(3)))).toEqual(new Set([0, 1, 2]));
  expect(platform.randomInt(2 ** 32)).toBeLessThan(2 ** 32);
});
